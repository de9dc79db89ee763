// The "else" case of PACELC: latency versus consistency without any fault. The nodes are 40 ms apart. An operation that
// waits for another node is slow but fresh, and an operation that does not wait is fast but may be stale.

import {
  count,
  guaranteesHold,
  isWaiting,
  MS,
  type Operation,
  operation,
  read,
  requestLatencyRow,
  withFields,
  write,
} from '../../../src/kit/index.ts'
import type { Scenario, Story } from '../system.ts'
import { countCopies, firstNoteAt, isTwoOfThree, preloadedTopology, tookUs } from './store.ts'

const theWrite = (story: Story) => operation(story, 'c1')
const theRead = (story: Story) => operation(story, 'c2')

const latencyOrInfinity = (asked: Operation | null) => tookUs(asked) ?? Number.POSITIVE_INFINITY

export const quickOrFresh: Scenario = {
  id: 'quorum/quick-or-fresh',
  sim: 'quorum',
  // This lesson is retired because its read happens too late to be stale. It was replaced by quorum/fast-or-consistent.
  isRetired: true,
  title: 'PACELC: nothing is broken. Why is it slow?',
  blurb: 'Three nodes, 40 ms apart, and no fault. One write, and then a read at another node.',
  question: 'No fault, no partition. What do R and W cost, and what do they buy?',
  learnt:
    'PACELC: even without a partition, waiting for more replicas costs latency, and waiting for fewer risks stale reads.',
  minutes: 4,
  seed: '4',
  topology: preloadedTopology(3, 2, { x: 1 }),
  settings: { latencyMinUs: 38 * MS, latencyMaxUs: 42 * MS, hints: false },
  rules: [],
  interventions: [write('x2', 100, 'c1', 'x', 2, { to: 'n1' }), read('read', 350, 'c2', 'x', { to: 'n2' })],
  durationUs: 1_200 * MS,
  opensAt: (story) => story.at(90 * MS),
  press: { label: 'Let c1 write x=2', does: 'next' },
  beats: [
    {
      at: (story) => {
        const { r, w, latencyMinUs } = story.settings
        return withFields(
          { row: story.at(90 * MS) },
          { latencyUs: Number(latencyMinUs), r: Number(r), w: Number(w) },
        )
      },
      say: 'Nothing is broken. Every message takes at least {latencyUs:ms}, and the settings are R={r}, W={w}.',
    },
    {
      at: (story) => firstNoteAt(story, 'coordinatesPut', 'n1'),
      say: '{node} sends {key}={value} to the replicas and waits until {need} have it.',
    },
    {
      at: (story) =>
        story.settings.w === 2
          ? firstNoteAt(story, 'stored', 'n2', 0, ({ row }) => isWaiting(theWrite(story) ?? null, row))
          : null,
      say: '{node} stores the write. Its answer still has to travel back to n1.',
    },
    {
      at: (story) => {
        const [done, took] = [firstNoteAt(story, 'writeDone', 'c1'), tookUs(theWrite(story))]
        return done === null || took === null
          ? null
          : withFields({ row: done.row, node: done.node }, { tookUs: took })
      },
      say: '{node} gets an OK after {tookUs:ms}.',
    },
    {
      at: (story) => {
        const [done, took] = [
          firstNoteAt(story, 'readDone', 'c2', 0, ({ fields }) => fields.value === '2'),
          tookUs(theRead(story)),
        ]
        return done === null || took === null || !isTwoOfThree(story)
          ? null
          : withFields({ row: done.row, node: done.node }, { value: 2, tookUs: took })
      },
      say: '{node} reads the latest value, {value}, after {tookUs:ms}. PACELC: without a partition, a store trades latency for consistency.',
    },
  ],
  predict: {
    at: (story) =>
      isTwoOfThree(story)
        ? firstNoteAt(story, 'coordinatesPut', 'n1', 0, ({ row }) => isWaiting(theWrite(story) ?? null, row))
        : null,
    question: 'Nothing is broken, and n1 has c1’s write. When does c1 get an OK?',
    options: [
      {
        text: 'Immediately: nothing is broken',
        feedback: 'Even with no failures, n1 waits for a round trip to a second replica.',
      },
      {
        text: 'After another node has responded',
        feedback: 'A quorum costs a round trip even when there is no partition.',
      },
    ],
    answer: () => 1,
  },
  contrast: {
    say: 'The same two operations with R=1 and W=1',
    change: { settings: { r: 1, w: 1 } },
    claims: [
      {
        text: 'The write finishes in under 180 ms, but n1 acknowledged it with only one copy',
        holds: (story) => latencyOrInfinity(theWrite(story)) < 180 * MS,
      },
      {
        text: 'The read takes under 90 ms. It checks one replica, so it would be stale if that replica lagged',
        holds: (story) => latencyOrInfinity(theRead(story)) < 90 * MS,
      },
    ],
    tradeoff: {
      title: 'R=W=1 is faster, but it acknowledges a write that has only one copy.',
      sides: [
        { name: 'R=2, W=2', chooseWhen: 'A read must see every acknowledged write.' },
        { name: 'R=1, W=1', chooseWhen: 'Latency matters more than durability or fresh reads.' },
      ],
      rows: [
        requestLatencyRow('Write latency', 'c1'),
        requestLatencyRow('Read latency', 'c2'),
        {
          measure: (story) =>
            count(
              'Copies when the write is acknowledged',
              countCopies(story, story.first('takes')?.row ?? -1, 'x', 2),
            ),
          better: 'higher',
        },
      ],
    },
  },
  claims: [
    guaranteesHold,
    {
      text: 'The write takes more than 300 ms',
      holds: (story) => latencyOrInfinity(theWrite(story)) > 300 * MS,
    },
    {
      text: 'The read takes more than 150 ms',
      holds: (story) => latencyOrInfinity(theRead(story)) > 150 * MS,
    },
    { text: 'c2 reads 2', holds: (story) => theRead(story)?.result === 2 },
  ],
}
