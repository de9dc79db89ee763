// Lesson: reading from any node of a chain can return stale data. The tail is the first to know that a write is
// committed, and the other nodes learn of the commit as the acknowledgement travels back to the head.

import { clientRows, count, guaranteesHold, MS, operation, read, write } from '../../../src/kit/index.ts'
import type { Scenario, Story, StoryNote } from '../system.ts'
import { appliedValueAt, completionWithValue, hasLoggedWrite, requestOf, topology } from './cluster.ts'

export const lateRead = (story: Story) => operation(story, 'c2', 0)

/** Finds the stale read that the head of the chain serves even though the newer write is already in its log. */
function staleHeadRead(story: Story): StoryNote<'readHere'> | null {
  return story.first(
    'readHere',
    ({ node, row, fields }) =>
      node === 'n1' && fields.value === 5 && hasLoggedWrite(story, 'n1', row, 'x', 7),
  )
}

export const chainReads: Scenario = {
  id: 'replication/chain-reads',
  sim: 'replication',
  title: 'Chain replication: why read only at the tail?',
  blurb: 'The tail answers all reads, and the other replicas look idle. What if they answered reads too?',
  question: 'The head receives every write first. Can it safely serve reads?',
  learnt:
    'In chain replication, the tail is the first to know that a write is committed, so only reads from the tail are linearizable.',
  minutes: 3,
  after: 'replication/chain',
  seed: '1',
  topology: topology(3, 2),
  unusedNodes: ['m'],
  settings: { protocol: 'chain', reads: 'anywhere', latencyMinUs: 10 * MS, latencyMaxUs: 10 * MS },
  rules: [],
  interventions: [
    write('x5', 150, 'c1', 'x', 5),
    {
      id: 'slow-back',
      atUs: 280 * MS,
      do: { kind: 'latency', links: [['n3', 'n2']], latency: { kind: 'constant', us: 100 * MS } },
    },
    write('x7', 300, 'c1', 'x', 7),
    read('read', 360, 'c2', 'x', { to: 'n1' }),
  ],
  durationUs: 700 * MS,
  opensAt: (story) => story.intervention('x7'),
  press: { label: 'Write x=7', does: 'next' },
  beats: [
    {
      at: (story) => (story.settings.protocol === 'chain' ? requestOf(story, 'x7') : null),
      say: '{node} sends {key}={value} to the head of the chain, {server}. Messages from the tail back to n2 have become slow.',
      about: '{node}>{server}: x=7',
    },
    {
      at: (story) =>
        story.first(
          'atTail',
          ({ row }) => ['n1', 'n2', 'n3'].every((id) => hasLoggedWrite(story, id, row, 'x', 7)),
          300 * MS,
        ),
      say: 'The write has reached the tail {node}. All three replicas have it, so it is committed.',
      about: '{node}/applied: x=7',
      why: 'A write reaches the tail only through every other node. The tail is therefore the first to know that all have it.',
    },
    {
      at: (story) => completionWithValue(story, 'c1', 7),
      say: '{node} gets an OK from {server}.',
      about: '{server}>{node}: OK',
    },
    {
      at: staleHeadRead,
      say: '{client} reads {key} from the head, {node}, which does not know yet that x=7 is committed and returns {value}.',
      about: '{node}/applied: x=5',
      why: 'The head applies a write only when the acknowledgment has traveled back. It is the first to receive a write, and the last to apply it.',
    },
    {
      at: (story) => (staleHeadRead(story) === null ? null : story.first('staleRead')),
      say: '{client} gets the stale {reply} from the replica that received the write first.',
      about: 'n1>c2: 5',
    },
    {
      at: (story) =>
        staleHeadRead(story) === null
          ? null
          : story.first(
              'learnsDone',
              ({ node, row }) => node === 'n1' && appliedValueAt(story, 'n1', row, 'x') === 7,
              360 * MS,
            ),
      say: 'The tail’s acknowledgment reaches the head. Only now would {node} return 7.',
      about: '{node}/applied: x=7',
      show: 'sequence',
    },
  ],
  predict: {
    at: (story) => (staleHeadRead(story) === null ? null : requestOf(story, 'read')),
    question: 'n1 received x=7 first, and c1 got an OK. What does c2 read from n1?',
    options: [
      {
        text: '7: n1 had it first',
        feedback: 'n1 has the write but does not know that it is committed, so it must not return it.',
      },
      { text: '5', feedback: 'The tail learns of a commit first, and the head learns last.' },
      {
        text: 'Nothing until n1 has asked the tail',
        feedback:
          'CRAQ, an extension of chain replication, does that. Here a replica returns its local value.',
      },
    ],
    answer: (story) => (lateRead(story)?.result === 5 ? 1 : null),
  },
  contrast: {
    say: 'The same write, but only the tail serves reads',
    change: { settings: { reads: 'primary' } },
    claims: [
      guaranteesHold,
      {
        text: 'The head redirects c2 to the tail, which returns the latest value, 7',
        about: 'n3>c2: 7',
        holds: (story) => lateRead(story)?.result === 7,
      },
    ],
    tradeoff: {
      title: 'Reading from any node offloads the tail but allows stale reads.',
      sides: [
        { name: 'Read from any node', chooseWhen: 'The tail is a bottleneck, and stale data is acceptable.' },
        { name: 'Read from the tail', chooseWhen: 'Reads must be linearizable.' },
      ],
      rows: [clientRows.staleReads, (story) => count('Reads served by the tail', story.count('read'))],
    },
  },
}
