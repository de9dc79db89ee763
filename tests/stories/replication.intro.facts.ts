// The facts behind each sentence of the first replication lessons.

import * as syncVsAsync from '../../sims/replication/scenarios/syncVsAsync.ts'
import { isOk } from '../../src/kit/index.ts'
import { type Fact, type Facts, guaranteesHold } from './facts.ts'
import {
  has,
  isAnswered,
  isPartition,
  isPending,
  isTold,
  latest,
  leads,
  waitsForAll,
  wasPrimary,
  withIt,
} from './replicationMoments.ts'

const hasStatedLatency: Fact = (m) =>
  m.operations.some(
    (one) =>
      one.completedRow === m.row && one.outcome === 'ok' && m.atUs - one.invokedUs === m.told.fields?.tookUs,
  )
const isOnlyOnPrimary: Fact = (m) => has(m.node('n1'), 'x', 2) && withIt(m, 'x', 2) === 1

export const facts: Facts = {
  'replication/sync-vs-async': {
    steps: [
      (m) => leads(m.node('n1')),
      (m) => hasStatedLatency(m) && withIt(m, 'x', 1) === 1,
      (m) => withIt(m, 'x', 1) === 2 && m.operations[0]?.outcome === 'ok',
      (m) => hasStatedLatency(m) && withIt(m, 'x', 1) === 2,
      isPartition,
      (m) => isAnswered(m, 'c1') && isOnlyOnPrimary(m),
      (m) => isPending(m, 'c1') && waitsForAll(m) && isPartition(m),
      (m) => wasPrimary(m) && !m.node('n1').up,
      (m) => leads(m.node('n2')) && !m.node('n1').up,
      (m) =>
        hasStatedLatency(m) &&
        leads(m.node('n2')) &&
        !m.node('n1').up &&
        m.story.count('retries', ({ row }) => row < m.row) > 0,
      (m) => isTold(m, 'c1', 1) && m.story.count('writeLost') === 1,
    ],
    question: (m) => latest(m, 'c1')?.value === 2 && latest(m, 'c1')?.outcome === 'ok',
    feedback: [isOnlyOnPrimary, (m) => m.story.history.at(-1)?.outcome === 'ok', isOnlyOnPrimary],
    followUp: [
      (m) => isOnlyOnPrimary(m) && m.node('n2').disk.log[1].value === 3,
      (m) => m.node('n1').up && isOnlyOnPrimary(m),
      (m) => withIt(m, 'x', 2) === 0,
    ],
    atEnd: {
      guaranteesHold,
      'x=2 is acknowledged and then lost': ({ story }) =>
        isOk(story, 'c1', 1) && story.count('writeLost') === 1 && syncVsAsync.finalRead(story)?.result === 1,
    },
  },
}
