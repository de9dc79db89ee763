// What the stories of Raft say, step by step.

import * as asymmetricCut from '../../sims/raft/scenarios/asymmetricCut.ts'
import * as leaderDiesLesson from '../../sims/raft/scenarios/leaderDies.ts'
import { CRASH_US } from '../../sims/raft/scenarios/splitVoteEnding.ts'
import * as twoLeaders from '../../sims/raft/scenarios/twoLeaders.ts'
import { MS, nodeNamed } from '../../src/kit/index.ts'
import { always, type Fact, type Facts, guaranteesHold, type LessonFacts, required } from './facts.ts'
import {
  actor,
  arrivals,
  candidates,
  deliveries,
  type Entry,
  HEAL_US,
  hasDeposed,
  hasSteppedDown,
  hasWon,
  indexOf,
  isAnsweredBeforeHeal,
  isAppliedTwice,
  isCandidateIn,
  isKept,
  isTold,
  isWaiting,
  knowsCommitted,
  leaders,
  leads,
  servers,
  upServers,
} from './raftMoments.ts'

const isX7 = (value: unknown) => value === 7

/** The feedback has one wording for a retry that is skipped, and another for one that is executed again. */
const explainsRetry: Fact = (m) => isKept(m) && leaderDiesLesson.isAppliedOnce(m.story) !== isAppliedTwice(m)

const leaderDies: LessonFacts = {
  press: ({ story }) => leads(story.node('n1', story.intervention('crash')! - 1)),
  steps: [
    (m) => {
      const [, key, value, client] = m.told.params!
      return leads(actor(m)) && indexOf(actor(m), String(key), value!) > 0 && isWaiting(m, String(client))
    },
    (m) => !m.node('n1').up && leads(m.story.node('n1', m.row - 1)) && isWaiting(m, 'c1'),
    (m) => !m.node('n1').up && !(leads(m.story.node('n1', m.row - 1)) && isWaiting(m, 'c1')),
    (m) =>
      !m.node('n1').up &&
      indexOf(actor(m), 'x', 7) > indexOf(m.story.node(m.told.node!, m.row - 1), 'x', 7) &&
      m.trace.messageAt(m.trace.message(m.row)).from === 'n1',
    (m) => actor(m).memory.role === 'candidate' && actor(m).disk.currentTerm === m.told.params![0],
    (m) =>
      leads(actor(m)) &&
      indexOf(actor(m), 'x', 7) > 0 &&
      Object.values(actor(m).memory.votes).filter(Boolean).length === m.told.params![1],
    (m) => {
      const { disk, memory } = actor(m)
      const last: Entry = disk.log[memory.commitIndex - 1]
      return last.term === disk.currentTerm && indexOf(actor(m), 'x', 7) <= memory.commitIndex
    },
    (m) => isWaiting(m, String(m.told.params![0])) && indexOf(actor(m), 'x', 7) > 0,
    required(
      (m) =>
        m.operations.some(
          ({ client, value, outcome }) => client === m.told.node && value === 7 && outcome === 'ok',
        ) &&
        arrivals(m, 'ClientRequest') >= 2 &&
        !isAppliedTwice(m),
    ),
    (m) => actor(m).disk.log.filter(({ value }: Entry) => value === 7).length > 1,
  ],
  question: (m) => !m.node('n1').up && isWaiting(m, 'c1'),
  feedback: [isKept, explainsRetry, explainsRetry],
  atEnd: {
    guaranteesHold,
    'Another server leads after the crash': ({ story }) =>
      story.first('elected', ({ node }) => node !== 'n1', leaderDiesLesson.CRASH_US) !== null,
    'X is 7 on every living server': ({ story: { nodes } }) =>
      nodes.every(
        ({ memory, process }) => memory === null || process !== 'server' || isX7(memory.machine.values.x),
      ),
  },
}

export const facts: Facts = {
  'raft/leader-dies': leaderDies,
  'raft/first-failover': leaderDies,
  'raft/split-vote': {
    press: (m) => leads(m.story.node('n1', m.story.intervention('crash')! - 1)),
    steps: [
      (m) => leads(m.node('n1')) && servers(m).every(({ memory }) => memory.leader === 'n1'),
      (m) => !m.node('n1').up && servers(m).filter(({ up }) => up).length === 4,
      (m) =>
        candidates(m).length === 4 &&
        candidates(m).every(({ id, disk }) => disk.votedFor === id && disk.currentTerm === m.told.params![0]),
      (m) =>
        actor(m).disk.votedFor === actor(m).id &&
        m.story.notes.every(
          ({ code, params }) => code !== 'elected' || params[0] !== actor(m).disk.currentTerm,
        ),
      (m) =>
        candidates(m).length === 4 &&
        Number(m.story.settings.electionMaxUs) > Number(m.story.settings.electionMinUs),
      (m) =>
        isCandidateIn(m) &&
        candidates(m).filter(({ disk }) => disk.currentTerm === m.told.params![0]).length === 1,
      required(
        (m) =>
          leads(actor(m)) &&
          actor(m).disk.currentTerm === m.told.fields!.term &&
          servers(m).filter(({ disk }) => disk.votedFor === m.told.node).length >=
            Number(m.told.fields!.votes) &&
          servers(m).every(({ up, memory }) => !up || memory.leader === m.told.node) &&
          m.told.fields!.elapsedUs ===
            m.story.last('elected', ({ row }) => row <= m.row)!.atUs -
              m.trace.atUs(m.story.intervention('crash')!) &&
          m.story.violations.length === 0,
      ),
    ],
    question: (m) => candidates(m).length === 4,
    feedback: [
      always,
      (m) => candidates(m).every(({ id, disk }) => disk.votedFor === id),
      (m) => m.story.notes.every(({ code, params }) => code !== 'elected' || params[0] !== m.told.params![0]),
    ],
    followUp: [
      (m) =>
        leads(m.node('n1')) &&
        upServers(m) === 5 &&
        m.story.settings.electionMinUs === 30_000 &&
        m.story.settings.electionMaxUs === 60_000 &&
        m.story.settings.heartbeatUs === 50_000,
      (m) => isCandidateIn(m) && leads(m.node('n1')),
      (m) => hasSteppedDown(m) && leaders(m).length === 0,
      (m) =>
        upServers(m) === 5 &&
        m.node('n1').disk.currentTerm === m.told.fields!.term &&
        Number(m.told.fields!.term) > 5,
    ],
    atEnd: {
      guaranteesHold,
      'Nobody wins the term in which all four are candidates': ({ story }) => {
        const term = story.first('candidate', undefined, CRASH_US)?.fields.term
        const candidates = story.count('candidate', ({ fields }) => fields.term === term)
        return candidates === 4 && story.first('elected', ({ fields }) => fields.term === term) === null
      },
    },
  },
  'raft/deaf-follower': {
    steps: [
      (m) => leads(m.node('n1')) && leaders(m).length === 1,
      (m) => deliveries(m).every(({ to }) => to !== 'n5'),
      (m) => isTold(m) && indexOf(m.node('n5'), 'x', m.told.params![2]!) === 0,
      (m) => isCandidateIn(m) && m.told.node === 'n5',
      (m) => hasSteppedDown(m),
      (m) => hasWon(m) && m.node('n5').memory.leader !== m.told.node,
      (m) => hasSteppedDown(m) && m.node('n5').disk.currentTerm >= Number(m.told.params![1]),
      (m) => m.node('n5').memory.role === 'preCandidate',
    ],
    question: (m) => deliveries(m).every(({ to }) => to !== 'n5'),
    feedback: [
      (m) => hasDeposed(m) && m.story.notes.every(({ code, node }) => code !== 'elected' || node !== 'n5'),
      hasDeposed,
      hasDeposed,
    ],
    atEnd: {
      guaranteesHold,
      'The leader is deposed at least five times': ({ story }) =>
        asymmetricCut.depositions(story).length >= 5,
      'n5 never wins': ({ story }) => story.first('elected', ({ node }) => node === 'n5') === null,
    },
  },
  'raft/two-leaders': {
    press: (m) => leads(m.story.node('n1', m.story.intervention('cut')! - 1)),
    steps: [
      (m) => leads(m.node('n1')) && servers(m).every((one) => knowsCommitted(one, 'x', 5)),
      (m) => leads(m.node('n1')),
      (m) =>
        leaders(m).length === 2 &&
        actor(m).disk.currentTerm === m.told.params![0] &&
        m.node('n1').disk.currentTerm === m.told.params![1],
      (m) =>
        servers(m).filter((node) => indexOf(node, 'y', 9) > 0).length === 2 &&
        m.story.first('committed', ({ node, atUs }) => node === 'n1' && atUs > m.atUs && atUs < HEAL_US) ===
          null,
      (m) => isTold(m) && m.told.node === 'c2' && knowsCommitted(m.node(String(m.told.params![3])), 'x', 7),
      (m) =>
        isWaiting(m, String(m.told.params![0])) &&
        m.operations.every(
          ({ f, client, outcome }) => f !== 'read' || client !== 'c1' || outcome === 'pending',
        ),
      (m) =>
        isWaiting(m, 'c1') &&
        leads(m.node('n1')) &&
        m.story.first('readConfirmed', ({ atUs }) => atUs < HEAL_US) === null,
      (m) => hasSteppedDown(m) && m.told.node === 'n1',
      (m) =>
        m.story.node(m.told.node!, m.row - 1).disk.log.length >= Number(m.told.params![0]) &&
        m.operations.every(({ key, outcome }) => key !== 'y' || outcome !== 'ok'),
      (m) => m.operations.some(({ client, f, result }) => client === 'c1' && f === 'read' && result === 7),
    ],
    question: (m) =>
      isWaiting(m, 'c1') && leads(m.node('n1')) && servers(m).some((one) => knowsCommitted(one, 'x', 7)),
    feedback: [
      (m) => m.node('n1').memory.machine.values.x === 5 && !isAnsweredBeforeHeal(m),
      (m) => indexOf(m.node('n1'), 'x', 7) === 0 && !isAnsweredBeforeHeal(m),
      (m) => !isAnsweredBeforeHeal(m),
    ],
    followUp: [
      (m) => leads(m.node('n1')) && m.story.settings.checkQuorum === true,
      (m) =>
        leads(m.story.node('n1', m.row - 1)) && !leads(m.node('n1')) && m.node('n1').disk.currentTerm === 1,
      (m) =>
        indexOf(m.node('n1'), 'y', 9) === 0 &&
        m.node('n1').disk.currentTerm > 2 &&
        m.atUs - m.operations.find(({ key }) => key === 'y')!.invokedUs < 50_000,
    ],
    atEnd: {
      guaranteesHold,
      'Both sides have a leader at the same time, in different terms': ({ story }) => {
        const elected = twoLeaders.newLeader(story)
        const deposed = story.first('steppedDown', ({ node }) => node === 'n1')
        return elected !== null && deposed !== null && elected.atUs < deposed.atUs
      },
      'What n1 accepts alone is not committed before the heal': ({ story }) =>
        story.first('committed', ({ node }) => node === 'n1', 1_400 * MS) === null,
      'c1 is never told 5 after x=7': ({ story }) => twoLeaders.readOfC1(story)?.result !== 5,
      'In the end all five logs are the same': ({ story }) => {
        const log = JSON.stringify(nodeNamed(story, 'n3', 'server').disk.log)
        return ['n1', 'n2', 'n4', 'n5'].every(
          (id) => JSON.stringify(nodeNamed(story, id, 'server').disk.log) === log,
        )
      },
    },
  },
}
