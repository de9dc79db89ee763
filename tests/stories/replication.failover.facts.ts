// What the stories of failover and of replicas that lag say, step by step.

import * as ackedAndLost from '../../sims/replication/scenarios/ackedAndLost.ts'
import { latenciesUs, valueAt } from '../../sims/replication/scenarios/cluster.ts'
import * as fallback from '../../sims/replication/scenarios/fallback.ts'
import * as oldPrimary from '../../sims/replication/scenarios/oldPrimary.ts'
import * as partialCut from '../../sims/replication/scenarios/partialCut.ts'
import * as slowReplica from '../../sims/replication/scenarios/slowReplica.ts'
import type { Story } from '../../sims/replication/system.ts'
import { isOk, MS, operation } from '../../src/kit/index.ts'
import { always, type Facts, guaranteesHold } from './facts.ts'
import {
  actor,
  asks,
  deliveredLater,
  has,
  hasReplaced,
  isAnswered,
  isLost,
  isOut,
  isPending,
  isTold,
  isUnreadable,
  latest,
  leads,
  named,
  said,
  shown,
  waitsForAll,
  wasPrimary,
  withIt,
} from './replicationMoments.ts'

const lateRead = (story: Story) => operation(story, 'c1', 1)

export const facts: Facts = {
  'replication/acked-and-lost': {
    steps: [
      asks,
      (m) =>
        leads(actor(m)) &&
        has(actor(m), 'x', 7) &&
        actor(m).memory.configuration.acks === 0 &&
        withIt(m, 'x', 7) === 1,
      (m) => isAnswered(m, 'c1') && withIt(m, 'x', 7) === 1,
      (m) => wasPrimary(m) && !m.node('n1').up,
      (m) => !has(named(m, 0), 'x', 7),
      isLost,
      (m) => isTold(m, m.told.node!, said(m, 2)),
    ],
    question: (m) => latest(m, 'c1')?.outcome === 'ok' && withIt(m, 'x', 7) === 1,
    feedback: [(m) => withIt(m, 'x', 7) === 1, (m) => withIt(m, 'x', 7) === 1, always],
    atEnd: {
      'c1 got an OK for x=7': ({ story }) => operation(story, 'c1', 1)?.outcome === 'ok',
      'The acknowledged write is lost': ({ story }) => story.count('writeLost') === 1,
      'c2 reads 5': ({ story }) => ackedAndLost.lateRead(story)?.result === 5,
      'No living replica has x=7': ({ story }) => ['n2', 'n3'].every((id) => valueAt(story, id, 'x') === 5),
      guaranteesHold,
    },
  },
  'replication/semi-sync': {
    steps: [
      asks,
      (m) => has(m.node('n2'), 'x', 7) && !has(m.node('n3'), 'x', 7) && actor(m).memory.commitIndex >= 2,
      (m) => latest(m, 'c1')?.outcome === 'ok' && wasPrimary(m) && !m.node('n1').up,
      (m) => named(m, 0).disk.epoch >= said(m, 1) && named(m, 0).disk.log.length >= Number(said(m, 2)),
      (m) => !has(m.node('n3'), 'x', 7),
      (m) => has(m.story.node('n2', m.row - 1), 'x', 7) && !has(m.node('n2'), 'x', 7),
      isLost,
    ],
    question: (m) =>
      has(m.node('n2'), 'x', 7) && !has(m.node('n3'), 'x', 7) && latest(m, 'c1')?.outcome === 'ok',
    feedback: [always, (m) => withIt(m, 'x', 7) <= 2, (m) => m.node('n3').disk.epoch > 1],
    atEnd: {
      guaranteesHold,
      'c1 got an OK': ({ story }) => operation(story, 'c1', 1)?.outcome === 'ok',
      'The acknowledged write is lost': ({ story }) => story.count('writeLost') === 1,
      'c2 reads 5': ({ story }) => operation(story, 'c2', 0)?.result === 5,
    },
  },
  'replication/slow-replica': {
    steps: [
      (m) => isPending(m, 'c1'),
      (m) => has(m.node('n2'), 'x', 1) && waitsForAll(m) && isPending(m, 'c1'),
      (m) => has(m.node('n3'), 'x', 1) && m.node('n1').memory.commitIndex >= 1,
      (m) => !m.node('n3').up,
      (m) =>
        has(actor(m), 'x', said(m, 2)) &&
        waitsForAll(m) &&
        m.node('n1').memory.configuration.members.includes('n3') &&
        !m.node('n3').up,
      (m) => !named(m, 2).up,
      (m) =>
        isAnswered(m, 'c1') &&
        m.node('n1').memory.configuration.members.join() === 'n1,n2' &&
        waitsForAll(m) &&
        m.operations.some((one) => one.completedUs! - one.invokedUs === said(m, 0)),
    ],
    question: (m) => has(m.node('n2'), 'x', 1) && isPending(m, 'c1'),
    feedback: [waitsForAll, waitsForAll, (m) => m.node('n3').up],
    atEnd: {
      guaranteesHold,
      'Every write waits for the slow disk': ({ story }) =>
        slowReplica.firstWriteLatenciesUs(story).every((us) => us > slowReplica.SLOW_US),
      'The write after the crash waits until the failover manager has removed n3': ({ story }) =>
        (latenciesUs(story, 'c1')[4] ?? 0) > 150 * MS && isOk(story, 'c1', 4),
    },
  },
  'replication/fallback': {
    steps: [
      (m) => wasPrimary(m) && deliveredLater(m, 'n1', 'n2') === 0,
      (m) =>
        has(actor(m), 'x', 7) &&
        actor(m).memory.configuration.acks === 1 &&
        isPending(m, 'c1') &&
        withIt(m, 'x', 7) === 1,
      (m) =>
        actor(m).memory.isAsync &&
        withIt(m, 'x', 7) === 1 &&
        m.story.history.some((one) => one.client === 'c1' && one.value === 7 && one.outcome === 'ok'),
      (m) => wasPrimary(m) && !m.node('n1').up,
      isLost,
    ],
    question: (m) => isPending(m, 'c1') && m.node('n1').memory.configuration.acks === 1,
    feedback: [
      ({ story }) => Number(story.settings.semiSyncTimeoutUs) > 0,
      ({ story }) =>
        Number(story.settings.semiSyncTimeoutUs) > 0 &&
        story.history.some(({ value, outcome }) => value === 7 && outcome === 'ok'),
      ({ story }) => Number(story.settings.semiSyncTimeoutUs) > 0,
    ],
    atEnd: {
      guaranteesHold,
      'c1 gets an OK before n1 crashes': ({ story }) => fallback.writeCompletedUs(story) < fallback.CRASH_US,
      'The acknowledged write is lost': ({ story }) => story.count('writeLost') === 1,
    },
  },
  'replication/latency': {
    steps: [
      (m) => {
        const first = m.trace.messageAt(0)
        return first.arrivesUs - first.sentUs === said(m, 0)
      },
      (m) =>
        has(actor(m), 'x', 1) &&
        latest(m, 'c1') !== undefined &&
        m.atUs - m.operations[0]!.invokedUs === said(m, 0),
      (m) => withIt(m, 'x', 1) === 3 && actor(m).memory.commitIndex >= 1,
      (m) =>
        isAnswered(m, m.told.node!) &&
        withIt(m, 'x', 1) === 3 &&
        m.atUs - m.operations[0]!.invokedUs === said(m, 0),
    ],
    question: (m) => has(actor(m), 'x', 1) && isPending(m, 'c1'),
    feedback: [always, waitsForAll, waitsForAll],
    atEnd: {
      guaranteesHold,
      'Every write takes at least 160 ms': ({ story }) =>
        latenciesUs(story, 'c1').length === 3 && latenciesUs(story, 'c1').every((us) => us >= 160 * MS),
    },
  },
  'replication/old-primary': {
    steps: [
      (m) => leads(m.node('n1')),
      (m) => wasPrimary(m) && m.node('n1').paused,
      (m) => m.node('m').disk.epoch === said(m, 0) && named(m, 2).paused,
      (m) => hasReplaced(m) && m.node('n1').memory.leaseUntilUs <= m.atUs,
      (m) => isAnswered(m, m.told.node!) && has(named(m, 3), String(said(m, 1)), said(m, 2)),
      (m) => asks(m) && m.node('n1').paused,
      (m) =>
        m.node('n1').disk.epoch === 1 &&
        m.node('n3').disk.epoch === 2 &&
        m.story.count('fencedOff', ({ node }) => node === 'n3') > 0 &&
        m.node('n1').memory.configuration.epoch < m.node('n2').memory.configuration.epoch &&
        wasPrimary(m),
      isOut,
      (m) => actor(m).disk.epoch === said(m, 2) && said(m, 1) < said(m, 2),
      (m) => isPending(m, 'c1') && m.node('n1').memory.leaseUntilUs <= m.atUs,
      (m) => m.node('n1').memory.isDefiant,
      (m) => has(m.node('n3'), 'x', 9) && !has(m.node('n3'), 'x', 7),
    ],
    question: (m) =>
      m.node('n1').memory.configuration.epoch < m.node('n2').memory.configuration.epoch && isPending(m, 'c1'),
    feedback: [
      (m) => m.node('n1').memory.leaseUntilUs <= m.atUs,
      (m) => m.node('n1').memory.leaseUntilUs <= m.atUs,
      (m) => m.node('n1').memory.configuration.members[0] === 'n1',
    ],
    followUp: [
      (m) => !m.story.follows('ignoresLease') && deliveredLater(m, 'm', 'n1') === 0,
      (m) => isAnswered(m, 'c2') && has(m.node('n2'), 'x', 7),
      (m) => isTold(m, 'c1', 5) && leads(m.node('n1')),
    ],
    atEnd: {
      guaranteesHold,
      'n1 answers nobody after the pause': ({ story }) => oldPrimary.answerOfN1(story) === null,
      'Both writes are acknowledged, and in the end all hold x=9': ({ story }) =>
        operation(story, 'c1', 1)?.outcome === 'ok' &&
        operation(story, 'c2', 0)?.outcome === 'ok' &&
        ['n1', 'n2', 'n3'].every((id) => valueAt(story, id, 'x') === 9),
    },
  },
  'replication/partial-cut': {
    steps: [
      (m) => wasPrimary(m) && deliveredLater(m, 'n1', 'm') === 0,
      isOut,
      (m) => leads(actor(m)) && m.node('n1').memory.leaseUntilUs <= m.atUs,
      (m) => isAnswered(m, m.told.node!) && has(named(m, 3), String(said(m, 1)), said(m, 2)),
      isUnreadable,
      (m) => isTold(m, m.told.node!, said(m, 2)) && said(m, 3) !== 'n1',
    ],
    question: (m) => shown(m.node('n1'), 'x') === 5 && withIt(m, 'x', 7) > 0 && isPending(m, 'c1'),
    feedback: [(m) => shown(m.node('n1'), 'x') === 5, always, always],
    atEnd: {
      guaranteesHold,
      'n2 or n3 is promoted': ({ story }) => story.first('promotes', undefined, partialCut.CUT_US) !== null,
      'c1 reads 7 in the end': ({ story }) => lateRead(story)?.result === 7,
    },
  },
}
