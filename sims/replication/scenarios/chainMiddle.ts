// Lesson: the middle server of a chain crashes while holding a write. The server before it resends the write to the
// server after it, because every server retains a write until the tail has that write (van Renesse and Schneider, §3).

import {
  clientRows,
  guaranteesHold,
  MS,
  operation,
  requestLatencyRow,
  write,
} from '../../../src/kit/index.ts'
import type { Scenario, Story } from '../system.ts'
import { completionWithValue, hasLoggedWrite, nothingLost, requestOf, topology, valueAt } from './cluster.ts'

const CRASH_US = 321_500
const HEAD_CRASH_US = 310_500

export const secondWrite = (story: Story) => operation(story, 'c1', 1)

/** Whether n2 crashes with a write that n3 does not have yet. */
function crashesHoldingWrite(story: Story): boolean {
  const row = story.intervention('crash')
  return (
    row !== null &&
    hasLoggedWrite(story, 'n2', row - 1, 'x', 7) &&
    !hasLoggedWrite(story, 'n3', row, 'x', 7) &&
    hasLoggedWrite(story, 'n1', row, 'x', 7)
  )
}

export const chainMiddle: Scenario = {
  id: 'replication/chain',
  sim: 'replication',
  title: 'Chain replication: what if a node in the middle crashes?',
  blurb: 'Writes flow from the head of the chain to the tail. The middle node crashes while holding one.',
  question: 'What happens to a write if n2 crashes before forwarding it?',
  learnt:
    'In chain replication, each node keeps a write until the tail confirms it, so a crash in the middle loses nothing.',
  minutes: 4,
  seed: '1',
  topology: topology(3, 1),
  settings: { protocol: 'chain', latencyMinUs: 10 * MS, latencyMaxUs: 10 * MS },
  rules: [],
  interventions: [
    write('x5', 150, 'c1', 'x', 5),
    write('x7', 300, 'c1', 'x', 7),
    { id: 'crash', atUs: CRASH_US, do: { kind: 'crash', node: 'n2' } },
  ],
  durationUs: 1_200 * MS,
  opensAt: (story) => story.intervention('x7'),
  press: { label: 'Write x=7', does: 'next' },
  beats: [
    {
      at: (story) => (story.settings.protocol === 'chain' ? requestOf(story, 'x7') : null),
      say: 'Chain replication: {node} sends {key}={value} to the head {server}. It commits when it reaches the tail.',
      about: '{node}>{server}: x=7',
    },
    {
      at: (story) =>
        story.settings.protocol === 'chain'
          ? story.first(
              'taken',
              ({ node, row, fields }) =>
                node === 'n1' &&
                fields.value === 7 &&
                story.node('n1', row, 'replica').memory?.configuration?.members[1] === 'n2',
            )
          : null,
      say: 'The head {node} appends the write to its log. The next replica in the chain is n2.',
      about: '{node}/log: x=7',
      show: 'log',
    },
    {
      at: (story) =>
        story.first(
          'appended',
          ({ node, row }) => node === 'n2' && hasLoggedWrite(story, 'n2', row, 'x', 7),
          300 * MS,
        ),
      say: '{node} receives the write and will forward it once it is on disk.',
      about: '{node}/log: x=7',
    },
    {
      at: (story) => (crashesHoldingWrite(story) ? story.intervention('crash') : null),
      say: 'n2 crashes before it can forward the write.',
      about: 'n2: crashed',
    },
    {
      at: (story) => story.first('keeps', ({ fields }) => !fields.members.includes('n2'), CRASH_US),
      say: 'The failover manager removes n2. The chain is now {members}.',
      about: 'm/chain: {members}',
    },
    {
      at: (story) =>
        story.first(
          'appended',
          ({ node, row, fields }) =>
            node === 'n3' && fields.from === 'n1' && hasLoggedWrite(story, 'n3', row, 'x', 7),
          CRASH_US,
        ),
      say: 'n1 still has the write and resends it to its new successor, {node}.',
      about: 'n1>{node}: x=7',
      why: 'Writes flow in one direction, so each node has everything that its successors have. The predecessor can always fill the gap.',
      show: 'log',
    },
    {
      at: (story) =>
        story.settings.protocol !== 'chain' || story.first('retries') === null || story.violations.length > 0
          ? null
          : completionWithValue(story, 'c1', 7, CRASH_US),
      say: '{node} retries with the same idempotency key. The write has reached the tail, so {server} can acknowledge {key}={value}.',
      about: '{server}>{node}: OK',
      why: 'The client cannot tell how far its first attempt got. The idempotency key lets the chain apply the write only once.',
    },
  ],
  predict: {
    at: (story) => (crashesHoldingWrite(story) ? story.intervention('crash') : null),
    question: 'n2 crashes between n1 and n3. n1 has x=7, n3 does not. Is x=7 lost?',
    options: [
      {
        text: 'Yes: it had not reached the tail',
        feedback: 'It is not committed yet, but it is not lost: n1 keeps it until the tail has it.',
      },
      {
        text: 'No: n1 sends it to n3',
        feedback: 'Each replica keeps what the tail has not confirmed, for exactly this case.',
      },
      {
        text: 'Only until n2 is back',
        feedback: 'The chain is reconfigured without n2, so nothing waits for it.',
      },
    ],
    answer: (story) =>
      valueAt(story, 'n3', 'x') === 7 && story.first('keeps', undefined, CRASH_US) !== null ? 1 : null,
  },
  contrast: {
    say: 'The same write, but the head crashes before forwarding it',
    change: {
      without: ['crash'],
      add: [{ id: 'head', atUs: HEAD_CRASH_US, do: { kind: 'crash', node: 'n1' } }],
    },
    claims: [
      guaranteesHold,
      { ...nothingLost, about: 'n3/log: x=7' },
      {
        text: 'n2 becomes the new head, but it never received x=7',
        about: ['m/head: n2', 'n2/log'],
        holds: (story) => story.first('promotes', undefined, HEAD_CRASH_US)?.fields.primary === 'n2',
      },
      {
        text: 'Only the retry saved this write',
        about: 'n3/log: x=7',
        holds: (story) =>
          secondWrite(story)?.outcome === 'ok' && (secondWrite(story)?.completedUs ?? 0) > 500 * MS,
      },
    ],
    tradeoff: {
      title: 'Either crash delays the write, but neither loses an acknowledged one.',
      sides: [{ name: 'Middle node crashes' }, { name: 'Head crashes' }],
      rows: [requestLatencyRow('Write latency during the crash', 'c1', 1), clientRows.lostWrites],
    },
  },
}
