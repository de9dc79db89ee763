// The first lesson: two regions accept writes, and one has a fast clock, so last-write-wins (LWW) discards the newest
// write.

import {
  clientRows,
  count,
  guaranteesHold,
  MS,
  read,
  requestLatencyRow,
  write,
} from '../../../src/kit/index.ts'
import type { Story } from '../system.ts'
import { ending } from './introEnding.ts'
import {
  atIntervention,
  defineLesson,
  firstChangeNote,
  firstReplyNote,
  forVariant,
  ifRegionsHold,
  onlyWithResolution,
  usesResolution,
} from './shared.ts'

const replicated = (story: Story) =>
  ifRegionsHold(story, firstChangeNote(story, 'US', 'overwrites', 'x=2'), 'x', 'x=2')
const isSkewed = (story: Story) => story.intervention('skew') !== null
const discarded = (story: Story) => replicated(story) && firstChangeNote(story, 'US', 'discards', 'x=3')
export const readAs = (story: Story, value: string) =>
  ifRegionsHold(story, firstReplyNote(story, 'Bob', 'read x', value), 'x', value)

export const intro = defineLesson('intro', {
  title: 'Does the last write really win?',
  blurb: 'Two regions accept writes and keep the one with the highest timestamp. Then one clock runs ahead.',
  question: 'Can clock skew make a region discard the newest write?',
  learnt:
    'Last write wins trusts timestamps. With clock skew, a newer write can get an older timestamp and be discarded without an error.',
  unusedParts: ['vector'],
  settings: { resolution: 'wallClock' },
  interventions: [
    write('x1', 20, 'Bob', 'x', 1),
    { id: 'skew', atUs: 140 * MS, do: { kind: 'clock', node: 'EU', offsetUs: 500 * MS, driftPpm: 0 } },
    write('x2', 190, 'Alice', 'x', 2),
    write('x3', 340, 'Bob', 'x', 3),
    read('read', 460, 'Bob'),
  ],
  durationUs: 600 * MS,
  beats: [
    {
      at: (story) => story.at(0),
      say: 'In multi-leader replication, every region has a leader that accepts writes.',
      about: ['EU: leader', 'US: leader'],
      why: 'With one primary, distant users would cross an ocean for every write. A leader in each region avoids that, but no single server decides the order of writes.',
    },
    ...onlyWithResolution('wallClock', [
      {
        at: (story) => ifRegionsHold(story, firstReplyNote(story, 'Bob', 'x=1'), 'x', 'x unset', 'x=1'),
        say: 'Bob writes x=1, and US replies without waiting for EU.',
        about: ['US>Bob: OK', 'US/value: x=1', 'EU/value: unset'],
        why: 'Waiting for EU would bring back the round trip that a local leader is meant to save. The write replicates asynchronously.',
      },
      {
        at: (story) => ifRegionsHold(story, firstChangeNote(story, 'EU', 'applies', 'x=1'), 'x', 'x=1'),
        say: 'The write reaches EU with its timestamp. Each region keeps the highest one: last write wins.',
        about: ['US>EU: x=1', 'EU/latest writes: x=1'],
        why: 'Regions can receive the same writes in different orders. Comparing timestamps makes them all pick the same winner without coordinating.',
      },
      {
        at: (story) => atIntervention(story, 'skew'),
        say: 'EU’s clock jumps 500 ms ahead, and nothing detects it. The difference between clocks is called clock skew.',
        about: 'EU',
        why: 'Each server has its own wall clock. A bad time source or a resumed virtual machine can shift it without any error.',
      },
      {
        at: (story) => (isSkewed(story) ? firstChangeNote(story, 'EU', 'accepts', 'x=2') : null),
        say: 'Alice writes x=2, which EU’s fast clock stamps {stamp}.',
        about: 'EU/latest writes: {stamp}',
        why: 'A leader stamps each write from its own clock. It has no other source for the time.',
      },
      {
        at: replicated,
        say: 'x=2 replaces x=1 in both regions.',
        about: ['US/latest writes: x=2', 'EU/value: x=2'],
        why: 'US compares the two timestamps, and x=2 has the higher one. It does not check that timestamp against its own clock.',
      },
      {
        at: discarded,
        showsAnswer: true,
        say: 'US stamps Bob’s x=3 with {stamp}. That is lower than {otherStamp}, so it discards the newer write.',
        about: ['US/latest writes: {stamp}', 'US/status: discarded'],
        why: 'x=2 carries a timestamp from the future. Until US’s clock passes it, every write to x in US looks older.',
      },
      {
        at: (story) => discarded(story) && firstReplyNote(story, 'Bob', 'x=3'),
        say: 'Bob gets an OK anyway, because losing a conflict is not an error.',
        about: 'US>Bob: OK',
        why: 'To the store, x=3 is an old write that has since been overwritten. That is routine, so it reports nothing.',
      },
      {
        at: (story) => discarded(story) && readAs(story, 'x=2'),
        say: 'Bob reads x=2. Both regions agree, and his write is gone.',
        about: ['US>Bob: x=2', 'EU/value: x=2', 'US/value: x=2'],
        why: 'Last write wins guarantees that the regions agree. It does not guarantee that they agree on the newest write.',
      },
    ]),
    ...forVariant(
      onlyWithResolution('lamport', [
        {
          at: (story) => ifRegionsHold(story, firstChangeNote(story, 'EU', 'applies', 'x=1'), 'x', 'x=1'),
          say: 'A Lamport clock is a counter. Bob’s x=1 carries L{lamport}, and EU advances its own counter to match.',
          about: 'EU/latest writes: L{lamport}',
          why: 'A region raises its counter to the highest number that it has seen. It adds one for each new write.',
          source: 'Lamport, “Time, Clocks, and the Ordering of Events in a Distributed System”, 1978',
        },
        {
          at: replicated,
          say: 'Alice’s x=2 gets the next number, {stamp}, whatever EU’s wall clock says.',
          about: 'US/latest writes: {stamp}',
          why: 'EU’s wall clock is 500 ms ahead again. The counter depends only on the writes that EU has seen.',
        },
        {
          at: (story) => replicated(story) && firstChangeNote(story, 'US', 'overwrites', 'x=3'),
          say: 'US has seen {otherStamp}, so it stamps Bob’s x=3 with {stamp}, which wins.',
          about: ['US/latest writes: {stamp}', 'US/value: x=3'],
          why: 'Receiving x=2 advanced US’s counter. A new write therefore beats everything that its region already knows.',
        },
        {
          at: (story) => readAs(story, 'x=3'),
          say: 'Bob reads x=3.',
          about: 'US>Bob: x=3',
          why: 'Bob’s write came after x=2 had reached US, so it has the higher number. No wall clock takes part in that comparison.',
        },
      ]),
    ),
  ],
  predict: {
    at: replicated,
    question: 'Bob is about to write x=3, after x=2 has reached both regions. What happens?',
    options: [
      {
        text: 'x=3 wins, because it comes last',
        feedback: 'Regions compare timestamps, not the real order, and x=2 has the higher timestamp.',
      },
      {
        text: 'Bob gets an OK, but x stays 2',
        feedback: 'x=2 has a timestamp from the future, so it beats the newer write.',
      },
      {
        text: 'Bob gets a conflict error',
        feedback: 'Last write wins never reports a conflict. It discards the loser silently.',
      },
    ],
    answer: (story) =>
      usesResolution(story, 'wallClock') &&
      discarded(story) &&
      firstReplyNote(story, 'Bob', 'x=3') &&
      readAs(story, 'x=2')
        ? 1
        : null,
  },
  contrast: {
    say: 'Now with Lamport clocks instead of wall clocks',
    about: ['EU/Lamport', 'US/Lamport'],
    why: 'The regions do not need the time of a write. They only need to know which writes came before it.',
    change: { settings: { resolution: 'lamport' } },
    claims: [
      guaranteesHold,
      {
        text: 'Clock skew no longer affects which write wins',
        about: 'EU/value: x=3',
        why: 'Bob’s write came after x=2 had reached US, so it has the higher number. No wall clock takes part in that comparison.',
        holds: (story) => readAs(story, 'x=3') !== null,
      },
    ],
    tradeoff: {
      title: 'A wall clock can put an effect before its cause. A Lamport clock cannot.',
      sides: [
        {
          name: 'Wall-clock timestamps',
          chooseWhen:
            'Writes to a key are further apart than your worst clock skew, or losing one is harmless.',
          systems: 'Cassandra',
        },
        {
          name: 'Lamport timestamps',
          chooseWhen:
            'A write must beat those that it has seen. Of two concurrent writes, one is still lost.',
          systems: 'Automerge, which also keeps the losing value',
        },
      ],
      rows: [
        clientRows.lostWrites,
        (story) => count('Reads that return Bob’s write', readAs(story, 'x=3') === null ? 0 : 1, 1),
        requestLatencyRow('Write latency', 'Bob', 1),
      ],
    },
  },
  ending,
})
