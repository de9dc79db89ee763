// What Raft’s stories about changing members say, step by step.

import { findConfigurationCommit, findWriteAck, valuesOf } from '../../sims/raft/scenarios/moments.ts'
import * as newDisk from '../../sims/raft/scenarios/operations/newDisk.ts'
import * as removedServer from '../../sims/raft/scenarios/operations/removedServer.ts'
import * as threeBecomeFive from '../../sims/raft/scenarios/operations/threeBecomeFive.ts'
import { by } from '../../src/kit/index.ts'
import { always, type Facts, guaranteesHold, required, usually, violates } from './facts.ts'
import {
  arrived,
  down,
  dropsX,
  hasRead,
  holdersOfX,
  isCut,
  isLearner,
  isLongestGap,
  last,
  leadsWith,
  needs,
  param,
  planned,
  term,
  votersAt,
  waited,
} from './raftMembers.ts'
import {
  actor,
  indexOf,
  isCandidateIn,
  isNothingCommittedAfter,
  leaders,
  leads,
  upServers,
} from './raftMoments.ts'

export const facts: Facts = {
  'raft/three-become-five': {
    press: planned('add-n4'),
    steps: [
      (m) => leadsWith(m, 'n1', 'n1 n2 n3') && last(m, 'n4') + last(m, 'n5') === 0,
      (m) => isLearner(m, m.told.node!, 'n4'),
      (m) => needs(m, 3, 4) && last(m, 'n4') === 0,
      down('n3'),
      (m) => needs(m, 2, 3) && actor(m).memory.commitIndex === param(m, 0),
      (m) => needs(m, 3, 4) && last(m, 'n4') > 160 && down('n3')(m),
      (m) => needs(m, 3, 5),
      (m) => isLongestGap(m, 590_000, param(m, 0)),
    ],
    question: (m) => down('n3')(m) && leaders(m).some(({ id }) => isLearner(m, id, 'n4')),
    feedback: [always, always, always],
    atEnd: {
      guaranteesHold,
      'Commits never pause for 250 ms': ({ story }) =>
        threeBecomeFive.longestPauseUs(story) < threeBecomeFive.NOTICEABLE_US,
      'A configuration of five voters is committed': ({ story }) =>
        findConfigurationCommit(story, (voters) => voters.length === 5) !== null,
    },
  },
  'raft/replace-server': {
    press: planned('remove'),
    steps: [
      (m) => leadsWith(m, 'n1', 'n1 n2 n3'),
      (m) => needs(m, 2, 2),
      (m) => needs(m, 3, 4),
      down('n2'),
      required((m) => isLearner(m, m.told.node!, 'n4') && isNothingCommittedAfter(m)),
      (m) => upServers(m) === 3 && votersAt(m, 'n1') === 'n1 n2' && isNothingCommittedAfter(m),
      waited(1),
    ],
    question: (m) => down('n2')(m) && votersAt(m, 'n1') === 'n1 n2',
    feedback: [(m) => m.story.follows('addsUnprepared'), always, always],
    atEnd: { guaranteesHold, 'The write is not answered': ({ story }) => findWriteAck(story, 1) === null },
  },
  'raft/wrong-address': {
    press: planned('add'),
    steps: [
      (m) => leadsWith(m, 'n1', 'n1') && isCut(m, 'n1', 'n2'),
      (m) => needs(m, 2, 2),
      (m) => needs(m, 1, 1) && isLearner(m, 'n1', 'n2'),
      required((m) => indexOf(m.node('n1'), 'x', 2) > 0 && isNothingCommittedAfter(m)),
      required((m) => needs(m, 2, 2) && actor(m).memory.configuration.index > actor(m).memory.commitIndex),
      (m) => isLearner(m, 'n1', 'n2') && last(m, 'n2') === 0,
    ],
    question: isNothingCommittedAfter,
    feedback: [always, always, (m) => last(m, 'n2') === 0 && m.story.follows('changesOverlap')],
    atEnd: { 'n2 becomes a voter before it has caught up': violates('readyVoters') },
  },
  'raft/removed-server': {
    press: planned('cut'),
    steps: [
      (m) => leadsWith(m, 'n1', 'n1 n2 n3 n4'),
      (m) => ['n1', 'n2', 'n3'].every((id) => isCut(m, id, 'n4')),
      (m) => votersAt(m, m.told.node!) === 'n1 n2 n3' && votersAt(m, 'n4').includes('n4'),
      (m) => isCandidateIn(m) && votersAt(m, 'n4').includes('n4'),
      (m) => term(m, 'n4') === param(m, 0) && term(m, 'n1') === param(m, 1) && leads(m.node('n1')),
      (m) =>
        arrived(m) === 'RequestVote' &&
        actor(m).memory.leader !== null &&
        actor(m).disk.currentTerm === m.story.node(m.told.node!, m.row - 1).disk.currentTerm,
      (m) => !leads(actor(m)) && leads(m.story.node(m.told.node!, m.row - 1)),
      required((m) => isCandidateIn(m) && leads(m.node('n1')) && m.story.count('steppedDown') === 0),
    ],
    question: (m) => term(m, 'n4') > term(m, 'n1'),
    feedback: [always, always, (m) => last(m, 'n4') < m.node('n1').memory.configuration.index],
    atEnd: {
      guaranteesHold,
      'n4 starts at least five elections, and is ignored': ({ story }) =>
        story.count('candidate', by('n4')) >= 5 && removedServer.ignored(story) !== null,
    },
  },
  'raft/published-bug': {
    press: planned('first-cut'),
    steps: [
      (m) => leadsWith(m, 'n1', 'n1 n2 n3 n4') && isLearner(m, 'n1', 'n5'),
      (m) => isCut(m, 'n1', 'n2') && isCut(m, 'n5', 'n4'),
      (m) => needs(m, 3, 5) && ['n2', 'n3', 'n4'].every((id) => !votersAt(m, id).includes('n5')),
      (m) => leadsWith(m, 'n2', 'n1 n2 n3 n4') && actor(m).disk.log.at(-1).term === param(m, 0),
      (m) => isCut(m, 'n2', 'n4') && last(m, 'n4') < last(m, 'n2'),
      required(
        (m) =>
          leadsWith(m, 'n2', 'n1 n2 n3 n4') &&
          actor(m).memory.change !== null &&
          actor(m).memory.commitIndex < last(m, 'n2'),
      ),
      (m) => needs(m, 2, 3),
      (m) => needs(m, 3, 4) && indexOf(actor(m), 'x', 1) > actor(m).memory.commitIndex,
      waited(1),
      (m) => isCut(m, 'n1', 'n2') && isCut(m, 'n4', 'n3'),
      (m) =>
        leads(actor(m)) &&
        actor(m).memory.votes.n4 &&
        actor(m).memory.votes.n5 &&
        indexOf(actor(m), 'x', 1) === 0,
      required((m) => dropsX(m) && !m.operations.some(({ f, outcome }) => f === 'write' && outcome === 'ok')),
      (m) => dropsX(m) && m.operations.some(({ value, outcome }) => value === 1 && outcome === 'ok'),
      hasRead(null),
    ],
    question: (m) => leadsWith(m, 'n2', 'n1 n2 n3 n4'),
    feedback: [always, always, always],
    atEnd: { guaranteesHold },
  },
  'raft/new-disk': {
    press: planned('x1'),
    steps: [
      (m) => leadsWith(m, 'n1', 'n1 n2 n3'),
      (m) => waited(1)(m) && holdersOfX(m) === 'n1 n2',
      (m) => down('n2')(m) && last(m, 'n2') === 0,
      (m) => down('n1')(m) && holdersOfX(m) === 'n1',
      (m) => m.node('n2').up && last(m, 'n2') === 0 && m.story.intervention('heal')! < m.row,
      required(
        (m) => arrived(m) === 'RequestVote' && m.node('n2').disk.votedFor === null && leaders(m).length === 0,
      ),
      (m) => leads(actor(m)) && indexOf(actor(m), 'x', 1) === 0,
      (m) => leads(actor(m)) && holdersOfX(m).includes('n1'),
      (m) => votersAt(m, m.told.node!) === 'n1 n3 n4',
      hasRead(1),
      (m) => hasRead(null)(m) && m.operations[0]?.outcome === 'ok',
    ],
    question: (m) => m.node('n2').up && m.node('n3').up && down('n1')(m),
    feedback: [always, always, (m) => holdersOfX(m) === 'n1' && m.story.follows('ignoresUpToDate')],
    atEnd: {
      guaranteesHold,
      'n4 replaces n2, and has x=1': usually(
        ({ story }) => newDisk.replaced(story) !== null && valuesOf(story, 'n4')?.x === 1,
      ),
    },
  },
}
