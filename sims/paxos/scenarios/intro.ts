// The first lesson: both phases with one proposer, then a second register with an acceptor down.

import * as kit from '../../../src/kit/index.ts'
import { findNote } from '../../../src/kit/index.ts'
import type { Scenario, Story } from '../system.ts'
import { ballotsRow, hasLeader, interventionAt, TIMING, topology, whileHeld } from './common.ts'
import { ending } from './introEnding.ts'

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

export const chosenWithoutA3 = (story: Story) =>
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
  unusedParts: ['resend', 'replies', 'promises', 'accepts'],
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
  hidesOtherMessages: true,
  beats: [
    {
      at: (story) => story.at(0),
      say: 'Paxos reaches consensus without a leader. Three servers, the acceptors, must agree on x: a register whose value, once chosen, never changes.',
      about: ['a1/accepted: none', 'a2/accepted: none', 'a3/accepted: none'],
      why: 'Think of x as one position in a Raft log. Any server may act as a proposer and suggest a value for it, so Paxos has to keep two proposals from both winning.',
      source: 'Lamport, Paxos Made Simple, §2.1',
    },
    {
      at: (story) => findNote(story, 'prepares', { key: 'x', ballot: 1 }),
      say: 'Alice sends x=1 to a proposer, p1. Phase 1: it asks the acceptors to prepare for ballot #1, a numbered attempt like Raft’s term.',
      about: ['p1>a1: prepare', 'p1>a2: prepare', 'p1>a3: prepare'],
      why: 'p1 does not send the value yet, because another proposer may have been here first. It has to find that out, and to stop any older attempt that is still running.',
      source: 'Lamport, Paxos Made Simple, §2.2',
    },
    {
      at: promised,
      say: 'Each acceptor promises to reject lower ballots, and reports that it has accepted nothing yet.',
      about: ['a1>p1: promise', 'a1/promised: #1', 'a1/accepted: none'],
      why: 'The report tells p1 what older ballots have achieved. The promise keeps that report true, because no older ballot can be accepted here afterwards.',
      source: 'Lamport, Paxos Made Simple, §2.2',
    },
    {
      at: (story) => (story.follows('quorumTooSmall') ? findNote(story, 'proposes', { key: 'x' }) : null),
      say: 'A majority has promised, and reported no earlier value that p1 would have to adopt. Phase 2: p1 asks the acceptors to accept x=1.',
      about: ['p1>a1: accept x=1', 'p1>a2: accept x=1', 'p1>a3: accept x=1'],
      why: 'A chosen value would be stored on a majority, and any two majorities share an acceptor. Since nobody reported one, p1 is free to propose Alice’s.',
    },
    {
      at: (story) =>
        hasLeader(story)
          ? null
          : whileHeld(story, findNote(story, 'countsAccepted', { ballot: 1 }), ['x', 1], ALL),
      say: 'The acceptors store x=1. A value is chosen once a majority accepts it in one ballot. p1 is still counting their replies.',
      about: ['a1/accepted: x=1', 'a2/accepted: x=1', 'a3/accepted: x=1'],
      why: 'An acceptor accepts unless it has promised a higher ballot in the meantime. Once a majority accepts in the same ballot, every later phase 1 will find the value. Chosen is what Raft calls committed.',
    },
    {
      at: (story) => chosenByMajority(story, 'x') && acknowledged(story, 'x'),
      say: 'Alice gets her OK after two round trips to the acceptors, one for each phase.',
      about: ['p1>c1: OK', 'p1/learned: x=1'],
      why: 'Each acceptor knows only what it accepted itself. The proposer learns that the value is chosen by counting replies, and only then can it tell Alice.',
    },
    {
      at: crashed,
      say: 'a3 crashes, and Alice is about to write a second register, y.',
      about: 'a3: crashed',
      why: 'x can never change, so a new decision needs a new register. Nobody tells p1 about the crash.',
    },
    {
      at: (story) => crashed(story) && findNote(story, 'prepares', { key: 'y' }),
      say: 'Each register is a separate instance of Paxos, so p1 starts again with phase 1.',
      about: ['p1>a1: prepare y', 'p1>a2: prepare y', 'p1/ballot: #2'],
      why: 'The earlier promises covered only x. For all p1 knows, another proposer has already had a value chosen for y.',
    },
    {
      at: (story) => chosenWithoutA3(story) && acknowledged(story, 'y'),
      showsAnswer: true,
      say: 'a1 and a2 are still a majority, so y=2 is chosen without a3, and Alice gets her OK.',
      about: ['a1/accepted: y=2', 'a2/accepted: y=2', 'p1>c1: OK y=2'],
      why: 'p1 asks all three acceptors and continues after two replies, so it never has to detect the crash. Any later majority includes a1 or a2, and will find y=2.',
    },
    ...kit.forChangedRuns([
      {
        at: (story: Story) => story.first('campaigns'),
        say: 'p1 runs phase 1 once for all registers. This makes it the leader, like an election in Raft.',
        about: ['p1>a1: prepare all', 'p1>a2: prepare all', 'p1>a3: prepare all'],
        why: 'A prepare message contains no value. It can therefore cover registers that nobody has asked to write yet.',
        source: 'Lamport, Paxos Made Simple, §3',
      },
      {
        at: (story: Story) =>
          hasLeader(story) ? crashed(story) && findNote(story, 'proposes', { key: 'y', ballot: 1 }) : null,
        say: 'The promises for ballot #1 also cover y, so the leader skips phase 1.',
        about: ['p1>a1: accept y=2', 'p1>a2: accept y=2', 'a1/status: all registers'],
        why: 'Phase 1 found no value for y, and lower ballots are blocked. If a rival had since won a higher ballot, a majority would reject this request, so skipping phase 1 is safe.',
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
    about: 'p1',
    why: 'Phase 1 protects against other proposers. If the same proposer handles every write, repeating it finds nothing new.',
    change: { settings: { stableLeader: true } },
    claims: [
      kit.guaranteesHold,
      {
        text: 'The second write took only one round trip',
        about: 'p1>c1: OK y=2',
        why: 'Only phase 2 is left: one round trip, and one disk write on each acceptor. A Raft leader pays the same for each log entry.',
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
      ],
    },
  },
  ending,
}
