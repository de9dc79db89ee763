// What Raft’s stories about snapshots, hand-over and follower reads say, step by step.

import { findWriteAck, firstNoteAt, valuesOf } from '../../sims/raft/scenarios/moments.ts'
import * as handOver from '../../sims/raft/scenarios/operations/handOver.ts'
import * as installSnapshot from '../../sims/raft/scenarios/operations/installSnapshot.ts'
import { MS, nodeNamed } from '../../src/kit/index.ts'
import { always, type Facts, guaranteesHold, required, usually } from './facts.ts'
import {
  arrived,
  down,
  hasRead,
  isFull,
  last,
  leadsWith,
  needs,
  param,
  planned,
  waited,
  x,
} from './raftMembers.ts'
import {
  actor,
  arrivals,
  indexOf,
  isCandidateIn,
  isWaiting,
  leaders,
  leads,
  upServers,
} from './raftMoments.ts'

export const facts: Facts = {
  'raft/disk-full': {
    press: planned('x5'),
    steps: [
      (m) => leads(m.node('n1')) && m.node('n3').plan.logLimit === 3 && m.node('n2').plan.logLimit === 5,
      (m) => isFull(m, 'n3') && last(m, 'n3') < param(m, 0),
      (m) => needs(m, 2, 3) && actor(m).memory.commitIndex > last(m, 'n3'),
      (m) => ['n2', 'n3'].every((id) => isFull(m, id) && last(m, id) < param(m, 0)),
      (m) =>
        m.node('n2').disk.snapshot.lastIndex === m.node('n2').memory.lastApplied &&
        m.node('n2').disk.compacted.index === param(m, 1),
      required((m) => waited(5)(m) && last(m, 'n2') > 5),
    ],
    question: (m) => isFull(m, 'n3'),
    feedback: [always, always, always],
    atEnd: {
      guaranteesHold,
      'With one full disk, x=4 is acknowledged within 100 ms': ({ story }) =>
        Number(findWriteAck(story, 4)?.fields.elapsedUs) < 100 * MS,
      'n2 ends with x=5 and a log of one entry': ({ story }) =>
        valuesOf(story, 'n2')?.x === 5 && nodeNamed(story, 'n2', 'server').disk.log.length === 1,
    },
  },
  'raft/hand-over': {
    press: planned('transfer'),
    steps: [
      (m) => leadsWith(m, 'n1', 'n1 n2 n3 n4 n5'),
      (m) => m.node('n1').memory.transfer.target === m.told.params![0] && m.story.follows('transfersEarly'),
      (m) => isCandidateIn(m) && arrived(m) === 'TimeoutNow',
      (m) => leads(actor(m)) && m.atUs - param(m, 0) === m.story.first('transferBegins')?.atUs,
      waited(1),
      (m) => down('n1')(m) && leads(actor(m)),
      (m) => down('n2')(m) && leads(m.story.node('n2', m.row - 1)),
      (m) =>
        leads(actor(m)) &&
        m.atUs - param(m, 0) === m.trace.atUs(m.story.intervention('crash')!) &&
        m.story.count(
          'committed',
          ({ atUs }) => atUs - param(m, 1) === m.story.first('transferBegins')?.atUs,
        ) > 0,
      waited(2),
    ],
    question: down('n2'),
    feedback: [
      always,
      always,
      (m) => upServers(m) >= 3 && m.story.first('elected', undefined, m.atUs) !== null,
    ],
    atEnd: {
      guaranteesHold,
      'The transfer pauses commits for less than 80 ms': ({ story }) =>
        Number(handOver.transferPause(story)?.fields.elapsedUs) < 80 * MS,
      'The crash pauses them more than twice as long': ({ story }) => handOver.isCrashTwiceAsLong(story),
    },
  },
  'raft/install-snapshot': {
    press: planned('compact'),
    steps: [
      (m) => leads(m.node('n1')) && down('n3')(m) && last(m, 'n1') - last(m, 'n3') === 500,
      (m) => actor(m).disk.snapshot !== undefined && actor(m).disk.compacted.index === param(m, 1),
      (m) => m.node('n3').up && last(m, 'n3') === 3,
      (m) => actor(m).memory.progress.n3.mode === 'snapshot' && actor(m).disk.compacted.index > 3,
      (m) =>
        actor(m).memory.lastApplied === param(m, 1) &&
        actor(m).disk.log.length === 0 &&
        Object.keys(actor(m).memory.machine.values).length === 3,
      (m) => last(m, 'n3') >= 503 && param(m, 0) >= 500 / Number(m.story.settings.maxEntriesPerMessage),
    ],
    question: (m) => last(m, 'n3') === 3 && m.node('n1').disk.compacted.index >= 4,
    feedback: [always, always, always],
    atEnd: {
      guaranteesHold,
      'n3 catches up by one message, and stores no entry': ({ story }) =>
        story.count('snapshotInstalled') === 1 &&
        story.count('chunkStored') === 0 &&
        firstNoteAt(story, 'n3', 'appended') === null,
      'n3 ends with the same values as n1': ({ story }) => installSnapshot.sameValues.holds(story),
    },
  },
  'raft/follower-reads': {
    press: planned('x2'),
    steps: [
      (m) => leads(m.node('n1')) && x(m, 'n3') === 1,
      (m) => waited(2)(m) && indexOf(m.node('n3'), 'x', 2) === 0,
      required((m) => x(m, 'n3') === 1 && actor(m).memory.followerReads.length > 0),
      (m) => leads(actor(m)) && actor(m).memory.commitIndex >= param(m, 1),
      (m) => actor(m).memory.lastApplied >= param(m, 2),
      required(hasRead(2)),
      (m) => ['c1', 'c2', 'c3', 'c4'].every((client) => isWaiting(m, client)),
      usually(
        required(
          (m) =>
            actor(m).memory.reads.filter(({ round }: { round: number }) => round === actor(m).memory.round)
              .length === param(m, 0),
        ),
      ),
      required(
        (m) =>
          m.operations.filter(({ f, result }) => f === 'read' && result === 2).length === 5 &&
          arrivals(m, 'ReadIndexReply') >= 5,
      ),
    ],
    question: (m) => x(m, 'n3') === 1 && leaders(m).some(({ id }) => x(m, id) === 2),
    feedback: [always, always, always],
    atEnd: { guaranteesHold },
  },
}
