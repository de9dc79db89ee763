// The first lesson: both phases with one proposer, then a second register with an acceptor down.

import * as kit from '../../../src/kit/index.ts'
import type { Scenario, Story } from '../system.ts'
import { ballotsRow, hasLeader, interventionAt, TIMING, topology, whileHeld } from './common.ts'

const { findNote } = kit
const ALL = 'a1,a2,a3'

const acknowledged = (story: Story, key: string) => findNote(story, 'acknowledged', { key })
const chosenByMajority = (story: Story, key: string) => findNote(story, 'learns', { key, count: 2 })

function promised(story: Story): kit.NarratedMoment | null {
  const first = findNote(story, 'countsPromise', { ballot: 1 })
  return first && story.count('promises', ({ row }) => row < first.row) >= 3 ? first : null
}

function crashed(story: Story): kit.NarratedMoment | null {
  const crash = interventionAt(story, 'crash')
  return crash && (acknowledged(story, 'x')?.row ?? Infinity) < crash.row ? crash : null
}

const chosenWithoutA3 = (story: Story) =>
  crashed(story) && whileHeld(story, chosenByMajority(story, 'y'), ['y', 2], 'a1,a2')

export const intro: Scenario = {
  id: 'paxos/intro',
  sim: 'paxos',
  title: 'How does Paxos choose a value?',
  blurb: 'One proposer, three acceptors and two phases. Then an acceptor crashes.',
  question: 'How many round trips does Paxos need?',
  learnt:
    'Paxos first collects promises from a majority, then has a majority accept a value. A minority of acceptors may crash.',
  minutes: 3,
  seed: '1',
  topology: topology(1, 3),
  settings: TIMING,
  rules: [],
  interventions: [
    kit.write('x', 10, 'c1', 'x', 1),
    kit.crash('crash', 120, 'a3'),
    kit.write('y', 140, 'c1', 'y', 2),
  ],
  durationUs: 260 * kit.MS,
  opensAt: (story) => story.at(0),
  press: { label: 'Next', does: 'next' },
  beats: [
    {
      at: (story) => story.at(0),
      say: 'Three acceptors have to agree on one value for x, a register that can be written only once.',
    },
    {
      at: (story) => findNote(story, 'prepares', { key: 'x', ballot: 1 }),
      say: 'Alice writes x=1. In phase 1, the proposer p1 picks a ballot number, #1, and sends prepare.',
    },
    {
      at: promised,
      say: 'Each acceptor promises to reject lower ballots, and reports that it has accepted nothing yet.',
    },
    {
      at: (story) => (story.follows('quorumTooSmall') ? findNote(story, 'proposes', { key: 'x' }) : null),
      say: 'With promises from a majority, p1 starts phase 2: it asks the acceptors to accept x=1.',
    },
    {
      at: (story) =>
        hasLeader(story)
          ? null
          : whileHeld(story, findNote(story, 'countsAccepted', { ballot: 1 }), ['x', 1], ALL),
      say: 'The acceptors store x=1. A value is chosen once a majority has accepted it.',
    },
    {
      at: (story) => chosenByMajority(story, 'x') && acknowledged(story, 'x'),
      say: 'Alice gets her OK after two round trips to the acceptors, one for each phase.',
    },
    { at: crashed, say: 'a3 crashes, and Alice is about to write a second register, y.' },
    {
      at: (story) => crashed(story) && findNote(story, 'prepares', { key: 'y' }),
      say: 'Each register is a separate instance of Paxos, so p1 starts again with phase 1.',
    },
    {
      at: chosenWithoutA3,
      showsAnswer: true,
      say: 'a1 and a2 are still a majority, so y=2 is chosen without a3.',
    },
    ...kit.forChangedRuns([
      {
        at: (story: Story) => story.first('campaigns'),
        say: 'p1 runs phase 1 once for all registers. This makes it the leader, like an election in Raft.',
      },
      {
        at: (story: Story) =>
          hasLeader(story) ? crashed(story) && findNote(story, 'proposes', { key: 'y', ballot: 1 }) : null,
        say: 'The promises for ballot #1 also cover y, so the leader skips phase 1.',
      },
    ]),
  ],
  predict: {
    at: crashed,
    question: 'a3 is down. What happens to Alice’s next write?',
    options: [
      {
        text: 'It waits until a3 is back',
        feedback: 'Paxos never waits for every acceptor. Two of three are enough in both phases.',
      },
      {
        text: 'It succeeds without a3',
        feedback: 'Both phases need only a majority, and two of three acceptors are up.',
      },
    ],
    answer: (story) => (chosenWithoutA3(story) === null ? null : 1),
  },
  contrast: {
    say: 'Now with a stable leader (Multi-Paxos), which runs phase 1 only once',
    change: { settings: { stableLeader: true } },
    claims: [
      kit.guaranteesHold,
      {
        text: 'Alice gets her second OK after only one round trip to the acceptors',
        holds: (story) => story.truth.ballotCount === 1 && kit.isOk(story, 'c1', 1),
      },
    ],
    tradeoff: {
      title: 'Basic Paxos takes two round trips. A leader takes one.',
      sides: [
        {
          name: 'Basic Paxos',
          chooseWhen: 'Decisions are rare or independent, and any node should be able to propose.',
          systems: 'Cassandra lightweight transactions',
        },
        {
          name: 'Multi-Paxos',
          chooseWhen: 'You need a stream of decisions, such as a replicated log.',
          systems: 'Spanner, Chubby',
        },
      ],
      rows: [
        kit.requestLatencyRow('First write latency', 'c1'),
        kit.requestLatencyRow('Second write latency', 'c1', 1),
        ballotsRow,
        {
          measure: (story) =>
            kit.count('Disk writes on a1', kit.nodeNamed(story, 'a1', 'acceptor').disk.log.length),
        },
      ],
    },
  },
  claims: [
    kit.guaranteesHold,
    {
      text: 'y is chosen without a3, in a ballot of its own',
      holds: (story) => chosenWithoutA3(story) !== null && story.truth.ballotCount === 2,
    },
  ],
}
