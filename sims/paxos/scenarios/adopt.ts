// Two lessons on why a chosen value survives: a later proposer adopts it, and acceptors keep it on disk.

import * as kit from '../../../src/kit/index.ts'
import { findNote } from '../../../src/kit/index.ts'
import type { Beat, Scenario, Story } from '../system.ts'
import { interventionAt, TIMING, topology, valuesChosenRow, whileHeld } from './common.ts'

const X1 = ['x', 1] as const

const aliceAcknowledged = (story: Story) => findNote(story, 'acknowledged', { node: 'c1' })
const bobDeclined = (story: Story) => findNote(story, 'declined', { node: 'c2' })
const bobPrepares = (story: Story) =>
  story.count('retries') > 0 ? null : findNote(story, 'prepares', { node: 'p2', ballot: 2 })
const adopts = (story: Story) => findNote(story, 'adopts', { node: 'p2', value: 1 })

/** Returns the moment of this fault if Alice's write was acknowledged before the fault, and null otherwise. */
function faultAfterAliceAck(story: Story, fault: string): kit.NarratedMoment | null {
  const moment = interventionAt(story, fault)
  return moment && (aliceAcknowledged(story)?.row ?? Infinity) < moment.row ? moment : null
}

const bothAcknowledged: Beat = {
  at: (story) => aliceAcknowledged(story) && findNote(story, 'acknowledged', { node: 'c2' }),
  say: 'Bob gets an OK too. Now Alice believes x=1, and Bob believes x=2.',
  about: ['c1/status: x=1: OK', 'c2/status: x=2: OK'],
}

const SHARED = {
  sim: 'paxos',
  after: 'paxos/intro',
  minutes: 3,
  seed: '1',
  topology: topology(2, 3),
  settings: TIMING,
  rules: [],
  durationUs: 300 * kit.MS,
  press: { label: 'Next', does: 'next' },
} satisfies Partial<Scenario>

const onlyA2Knows = (story: Story) => whileHeld(story, faultAfterAliceAck(story, 'a3-restarts'), X1, 'a1,a2')

export const adopt: Scenario = {
  ...SHARED,
  id: 'paxos/adopt',
  title: 'Can a chosen value be overwritten?',
  blurb: 'x=1 is chosen and its proposer crashes. Another proposer arrives with x=2 and a higher ballot.',
  question: 'What is phase 1 for?',
  learnt:
    'A proposer must adopt the highest-ballot value that its promises report. Majorities overlap, so a chosen value is always proposed again.',
  interventions: [
    kit.crash('a3-crashes', 1, 'a3'),
    kit.write('alice', 10, 'c1', 'x', 1),
    kit.crash('p1-crashes', 120, 'p1'),
    kit.crash('a1-crashes', 120, 'a1'),
    kit.restart('a3-restarts', 130, 'a3'),
    kit.write('bob', 170, 'c2', 'x', 2),
  ],
  opensAt: (story) => story.intervention('a3-crashes'),
  beats: [
    {
      at: (story) => story.intervention('a3-crashes'),
      say: 'Alice and Bob use different proposers, and the acceptor a3 is down.',
      about: ['p1', 'p2', 'a3: crashed'],
    },
    {
      at: (story) => whileHeld(story, findNote(story, 'learns', { node: 'p1', count: 2 }), X1, 'a1,a2'),
      say: 'Alice writes x=1. a1 and a2 accept it in ballot #{ballot}, so it is chosen.',
      about: ['a1/accepted: x=1', 'a2/accepted: x=1'],
    },
    {
      at: onlyA2Knows,
      say: 'p1 and a1 crash, and a3 returns. Of the running acceptors, only a2 knows about x=1.',
      about: ['a2/accepted: x=1', 'a3/accepted: none'],
    },
    {
      at: bobPrepares,
      say: 'Bob writes x=2. His proposer knows nothing about x=1, and prepares the higher ballot #2.',
      about: ['p2/wants: x=2', 'p2/ballot: #2'],
    },
    {
      at: (story) => onlyA2Knows(story) && bobPrepares(story) && reportArrived(story),
      say: 'Both acceptors promise, and a2 also reports that it has accepted x=1.',
      about: ['a2>p2: has x=1', 'a3>p2: promise'],
      why: 'x=1 was accepted by a majority, and p2 needs promises from a majority. The two always share an acceptor.',
    },
    {
      at: adopts,
      showsAnswer: true,
      say: 'p2 cannot tell whether x=1 was chosen, so it must propose x=1 instead of Bob’s value.',
      about: ['p2/wants: x=2', 'p2/proposes: x=1'],
      why: 'The silent a1 may or may not have accepted x=1. Proposing x=1 is safe in both cases.',
    },
    {
      at: bobDeclined,
      say: 'x=1 is chosen again, and Bob learns that his write came too late.',
      about: 'p2>c2: already x=1',
    },
    ...kit.forChangedRuns([
      {
        at: (story: Story) =>
          story.follows('ignoresAccepted')
            ? null
            : reportArrived(story) && findNote(story, 'proposes', { node: 'p2' }),
        say: 'p2 ignores the report and proposes x=2. Its ballot is the highest, so the acceptors will accept it.',
        about: 'p2/proposes: x=2',
      },
      bothAcknowledged,
    ]),
  ],
  predict: {
    at: (story) => onlyA2Knows(story) && bobPrepares(story),
    question: 'p2 has the higher ballot. Which value will it propose?',
    options: [
      {
        text: 'Bob’s x=2',
        feedback: 'A higher ballot wins the right to propose, but not a free choice of value.',
      },
      {
        text: 'Alice’s x=1',
        feedback: 'A promise reports what the acceptor has accepted, and the proposer must adopt it.',
      },
      { text: 'Neither, until a1 is back', feedback: 'a2 and a3 are a majority, so p2 does not need a1.' },
    ],
    answer: (story) => (adopts(story) === null ? null : 1),
  },
  contrast: {
    say: 'Now the proposer ignores what the promises report',
    change: { rules: ['ignoresAccepted'] },
    claims: [
      {
        ...kit.breaks('agreement', 'x=2 is chosen although x=1 already was'),
        about: ['a2/accepted: x=2', 'a3/accepted: x=2', 'c1/status: lost'],
      },
    ],
    tradeoff: {
      title: 'Adopting declines the new write. Ignoring loses the old one.',
      sides: [
        {
          name: 'Adopt the report',
          chooseWhen: 'Always. This rule is what makes a chosen value final.',
        },
        { name: 'Ignore the report' },
      ],
      rows: [
        valuesChosenRow,
        kit.clientRows.lostWrites,
        (_, { declined, requests }) => kit.count('Writes declined', declined, requests),
      ],
    },
  },
}

/**
 * Finds the moment at which the first promise has reached p2 and the second is still in flight. Returns null if there
 * is no such moment.
 */
function reportArrived(story: Story): kit.NarratedMoment | null {
  const first = findNote(story, 'countsPromise', { node: 'p2' })
  const promises = [
    findNote(story, 'promisesAndReports', { node: 'a2', value: 1 }),
    findNote(story, 'promises', { node: 'a3' }),
  ]
  return first && promises.every((promise) => promise !== null && promise.row < first.row) ? first : null
}

const ACCEPTORS = ['a1', 'a2', 'a3']
const restarted = (story: Story) =>
  faultAfterAliceAck(story, 'p1-crashes') && interventionAt(story, 'power-returns')
const recovered = (story: Story) => whileHeld(story, restarted(story), X1, ACCEPTORS.join())

export const powerFailure: Scenario = {
  ...SHARED,
  id: 'paxos/power-failure',
  title: 'Why must acceptors fsync?',
  blurb: 'x=1 is chosen, and then every acceptor loses power. Afterwards another client writes x=2.',
  question: 'What does an acceptor have to remember?',
  learnt:
    'An acceptor must put each promise and accepted value on disk before it replies. If it forgets one, a second value can be chosen.',
  interventions: [
    kit.write('alice', 10, 'c1', 'x', 1),
    ...[...ACCEPTORS, 'p1'].map((id) => kit.crash(`${id}-crashes`, 120, id)),
    kit.restart('a1-restarts', 150, 'a1'),
    kit.restart('a2-restarts', 150, 'a2'),
    kit.restart('power-returns', 150, 'a3'),
    kit.write('bob', 170, 'c2', 'x', 2),
  ],
  opensAt: (story) => story.at(0),
  beats: [
    {
      at: (story) => story.at(0),
      say: 'Alice is about to write x=1. Each acceptor has a log on disk, which is still empty.',
      about: ['a1/accepted: none', 'a2/accepted: none', 'a3/accepted: none'],
    },
    {
      at: (story) =>
        story.follows('skipsFsync')
          ? whileHeld(story, findNote(story, 'countsAccepted', { node: 'p1' }), X1, ACCEPTORS.join())
          : null,
      say: 'The acceptors append x=1 to their logs, and reply only after the fsync completes.',
      about: ['a1/accepted: x=1', 'a2/accepted: x=1', 'a3/accepted: x=1'],
      why: 'A proposer counts each reply as permanent. Until the fsync, the record is only in memory.',
    },
    {
      at: (story) => story.first('acknowledged', kit.by('c1')) && withLatency(story),
      say: 'Alice gets her OK after {latencyUs:ms}.',
      about: 'p1>c1: OK',
    },
    {
      at: (story) => faultAfterAliceAck(story, 'p1-crashes'),
      say: 'A power failure takes down p1 and all three acceptors. Everything in their memory is gone.',
      about: ['a1: crashed', 'a2: crashed', 'a3: crashed'],
    },
    {
      at: recovered,
      showsAnswer: true,
      say: 'The acceptors restart and recover x=1 from their logs.',
      about: ['a1/accepted: x=1', 'a2/accepted: x=1', 'a3/accepted: x=1'],
    },
    {
      at: (story) => recovered(story) && adopts(story),
      say: 'Bob writes x=2, but the promises report x=1, so p2 adopts it.',
      about: ['p2/wants: x=2', 'p2/proposes: x=1'],
    },
    {
      at: (story) => recovered(story) && bobDeclined(story),
      say: 'Bob learns that x is already 1. The decision survived the power failure.',
      about: 'p2>c2: already x=1',
    },
    ...kit.forChangedRuns([
      {
        at: (story: Story) =>
          story.follows('skipsFsync') ? null : findNote(story, 'countsAccepted', { node: 'p1' }),
        say: 'The acceptors reply at once, while x=1 is still only in the page cache.',
        about: ['a1/accepted: x=1', 'a2/accepted: x=1', 'a3/accepted: x=1'],
      },
      {
        at: (story: Story) => whileHeld(story, restarted(story), X1, ''),
        say: 'The acceptors restart with empty logs.',
        about: ['a1/accepted: none', 'a2/accepted: none', 'a3/accepted: none'],
      },
      {
        at: (story: Story) =>
          whileHeld(story, restarted(story), X1, '') && findNote(story, 'proposes', { node: 'p2' }),
        say: 'No promise reports a value, so p2 is free to propose Bob’s x=2.',
        about: 'p2/proposes: x=2',
        why: 'Phase 1 is the only way to discover an earlier decision. Acceptors that forgot it look as if they never accepted it.',
      },
      bothAcknowledged,
    ]),
  ],
  predict: {
    at: (story) => faultAfterAliceAck(story, 'p1-crashes'),
    question: 'Every acceptor crashed at once. Is x=1 lost?',
    options: [
      {
        text: 'Yes, a majority has to stay up',
        feedback: 'A majority has to be up for progress. Safety depends only on what is on disk.',
      },
      {
        text: 'No, it was on disk before Alice’s OK',
        feedback: 'Acceptors reply only after the fsync, so a chosen value is durable.',
      },
    ],
    answer: (story) => (recovered(story) === null ? null : 1),
  },
  contrast: {
    say: 'Now the acceptors reply without fsync',
    change: { rules: ['skipsFsync'] },
    claims: [
      {
        ...kit.breaks('agreement', 'x=2 is chosen although x=1 already was'),
        about: ['a2/accepted: x=2', 'a3/accepted: x=2', 'c1/status: lost'],
      },
    ],
    tradeoff: {
      title: 'fsync adds latency. Without it, a crash undoes a decision.',
      sides: [
        {
          name: 'fsync, then reply',
          chooseWhen: 'Always, if an acceptor can restart under the same identity.',
        },
        { name: 'No fsync' },
      ],
      rows: [kit.requestLatencyRow('Write latency', 'c1'), valuesChosenRow, kit.clientRows.lostWrites],
    },
  },
}

function withLatency(story: Story): kit.NarratedMoment {
  const { completedRow, completedUs, invokedUs } = kit.operation(story, 'c1')!
  return { row: completedRow!, fields: { latencyUs: completedUs! - invokedUs } }
}
