// What the stories of replication say, step by step.

import * as chainMiddle from '../../sims/replication/scenarios/chainMiddle.ts'
import * as chainReads from '../../sims/replication/scenarios/chainReads.ts'
import { nothingLost, valueAt } from '../../sims/replication/scenarios/cluster.ts'
import * as mineAndYours from '../../sims/replication/scenarios/mineAndYours.ts'
import * as readReplicas from '../../sims/replication/scenarios/readReplicas.ts'
import * as readYourWrites from '../../sims/replication/scenarios/readYourWrites.ts'
import type { Story } from '../../sims/replication/system.ts'
import { MS, operation } from '../../src/kit/index.ts'
import { always, type Facts, guaranteesHold } from './facts.ts'
import {
  actor,
  answeredBetween,
  asks,
  has,
  isAnswered,
  isChain,
  isLagging,
  isPending,
  isStale,
  isTold,
  latest,
  leads,
  named,
  said,
  shown,
  withIt,
} from './replicationMoments.ts'

const waitUs = (story: Story) =>
  (readYourWrites.reload(story)?.completedUs ?? 0) - (readYourWrites.reload(story)?.invokedUs ?? 0)

export const facts: Facts = {
  'replication/read-your-writes': {
    steps: [
      (m) => m.story.settings.reads === 'anywhere',
      asks,
      (m) => isAnswered(m, 'c1') && m.story.settings.applyDelayUs === said(m, 4),
      (m) => isPending(m, 'c1') && latest(m, 'c1')!.f === 'read',
      (m) => actor(m).disk.log.length > 0 && shown(actor(m), 'comment') === null,
      (m) => isTold(m, 'c1', null) && shown(named(m, 1), 'comment') === null,
    ],
    question: (m) => isPending(m, 'c1') && withIt(m, 'comment', 'hello') > 0,
    feedback: [isLagging, isLagging, isLagging],
    followUp: [
      (m) => isTold(m, 'c1', 'hello'),
      (m) => isPending(m, 'c1') && m.atUs - m.operations[0]!.invokedUs === 500_000,
      (m) => isTold(m, 'c1', null),
    ],
    atEnd: {
      guaranteesHold,
      'Alice does not find her own comment': ({ story }) => readYourWrites.reload(story)?.result === null,
      'It is answered at once': ({ story }) => waitUs(story) < 40 * MS,
      'The answer is known to be stale, against read your writes': ({ story }) =>
        story.count('staleRead') === 1,
    },
  },
  'replication/mine-and-yours': {
    steps: [
      (m) => asks(m) && m.story.settings.applyDelayUs === said(m, 4),
      (m) => actor(m).memory.machine.applied === said(m, 3) && isPending(m, 'c1') && said(m, 2) > said(m, 3),
      isStale,
      (m) => isTold(m, 'c1', 7),
    ],
    question: (m) => isPending(m, 'c2') && withIt(m, 'x', 7) > 0,
    feedback: [
      always,
      ({ story }) => story.history.some(({ client, result }) => client === 'c2' && result === 5),
      ({ story }) =>
        story.settings.session === 'token' &&
        story.history.some(({ client, result }) => client === 'c2' && result === 5),
    ],
    atEnd: {
      guaranteesHold,
      'c1 reads its own 7': ({ story }) => mineAndYours.writersRead(story)?.result === 7,
      'c2 reads 5, after x=7 was acknowledged': ({ story }) =>
        operation(story, 'c2', 1)?.result === 5 && story.count('staleRead') === 1,
    },
  },
  'replication/read-replicas': {
    steps: [
      ({ story }) =>
        story.settings.reads === 'anywhere' &&
        story.nodes.filter(({ process }) => process === 'client').length === 4,
      isStale,
      (m) => answeredBetween(m, 200_000, 800_000) === said(m, 0),
      (m) =>
        answeredBetween(m, 800_000, 1_400_000) === said(m, 0) &&
        Number(said(m, 0)) < answeredBetween(m, 200_000, 800_000),
    ],
    question: always,
    feedback: [always, always, always],
    atEnd: {
      'More than 90 operations are answered while most are reads': ({ story }) =>
        readReplicas.readPhaseCount(story) > 90,
      'Between 35 and 48 are answered while most are writes': ({ story }) =>
        readReplicas.isWriteThroughputInRange(story),
      'Some reads are stale': ({ story }) => story.count('staleRead') > 0,
    },
  },
  'replication/chain': {
    steps: [
      (m) => asks(m) && isChain(m) && leads(named(m, 3)),
      (m) =>
        isChain(m) &&
        has(actor(m), 'x', 7) &&
        actor(m).memory.configuration.members.slice(0, 2).join() === 'n1,n2',
      (m) => has(actor(m), 'x', 7) && !has(m.node('n3'), 'x', 7),
      (m) => !m.node('n2').up && has(m.story.node('n2', m.row - 1), 'x', 7) && !has(m.node('n3'), 'x', 7),
      (m) => !String(said(m, 2)).includes('n2'),
      (m) =>
        has(actor(m), 'x', 7) &&
        has(m.node('n1'), 'x', 7) &&
        m.trace.messageAt(m.trace.message(m.row)).from === 'n1',
      (m) => isAnswered(m, 'c1') && m.story.violations.length === 0,
    ],
    question: (m) => has(m.node('n1'), 'x', 7) && !has(m.node('n3'), 'x', 7),
    feedback: [
      (m) => has(m.node('n1'), 'x', 7),
      (m) => has(m.node('n1'), 'x', 7),
      (m) => m.story.first('keeps', undefined, m.atUs) !== null,
    ],
    atEnd: {
      guaranteesHold,
      'No acknowledged write is lost': ({ story }) => nothingLost.holds(story),
      'X is 7 at both ends of what is left': ({ story }) =>
        ['n1', 'n3'].every((id) => valueAt(story, id, 'x') === 7),
      'c1 gets an OK': ({ story }) => chainMiddle.secondWrite(story)?.outcome === 'ok',
    },
  },
  'replication/chain-reads': {
    steps: [
      (m) => asks(m) && isChain(m) && leads(named(m, 3)),
      (m) => withIt(m, 'x', 7) === 3,
      (m) => isAnswered(m, 'c1'),
      (m) => has(actor(m), 'x', 7) && shown(actor(m), 'x') === said(m, 2) && leads(actor(m)),
      isStale,
      (m) => shown(actor(m), 'x') === 7,
    ],
    question: (m) => isPending(m, 'c2') && has(m.node('n1'), 'x', 7) && latest(m, 'c1')?.outcome === 'ok',
    feedback: [(m) => has(m.node('n1'), 'x', 7), isChain, ({ story }) => story.settings.reads === 'anywhere'],
    atEnd: {
      guaranteesHold,
      'c2 reads 5, after x=7 was acknowledged': ({ story }) => chainReads.lateRead(story)?.result === 5,
      'That is known to be stale': ({ story }) => story.count('staleRead') === 1,
    },
  },
}
