// What holds on every seed in the lessons of replication.failover.facts.ts.

import * as ackedAndLost from '../../sims/replication/scenarios/ackedAndLost.ts'
import { latenciesUs, valueAt } from '../../sims/replication/scenarios/cluster.ts'
import * as fallback from '../../sims/replication/scenarios/fallback.ts'
import * as oldPrimary from '../../sims/replication/scenarios/oldPrimary.ts'
import * as partialCut from '../../sims/replication/scenarios/partialCut.ts'
import * as slowReplica from '../../sims/replication/scenarios/slowReplica.ts'
import type { Story } from '../../sims/replication/system.ts'
import { guaranteesHold, isOk, MS, operation } from '../../src/kit/index.ts'
import type { Claims } from './claims.ts'

const lateRead = (story: Story) => operation(story, 'c1', 1)

export const claims: Claims = {
  'replication/acked-and-lost': [
    { text: 'c1 got an OK for x=7', holds: (story) => operation(story, 'c1', 1)?.outcome === 'ok' },
    { text: 'The acknowledged write is lost', holds: (story) => story.count('writeLost') === 1 },
    { text: 'c2 reads 5', holds: (story) => ackedAndLost.lateRead(story)?.result === 5 },
    {
      text: 'No living replica has x=7',
      holds: (story) => ['n2', 'n3'].every((id) => valueAt(story, id, 'x') === 5),
    },
    guaranteesHold,
  ],
  'replication/semi-sync': [
    guaranteesHold,
    { text: 'c1 got an OK', holds: (story) => operation(story, 'c1', 1)?.outcome === 'ok' },
    { text: 'The acknowledged write is lost', holds: (story) => story.count('writeLost') === 1 },
    { text: 'c2 reads 5', holds: (story) => operation(story, 'c2', 0)?.result === 5 },
  ],
  'replication/slow-replica': [
    guaranteesHold,
    {
      text: 'Every write waits for the slow disk',
      holds: (story) => slowReplica.firstWriteLatenciesUs(story).every((us) => us > slowReplica.SLOW_US),
    },
    {
      text: 'The write after the crash waits until the failover manager has removed n3',
      holds: (story) => (latenciesUs(story, 'c1')[4] ?? 0) > 150 * MS && isOk(story, 'c1', 4),
    },
  ],
  'replication/fallback': [
    guaranteesHold,
    {
      text: 'c1 gets an OK before n1 crashes',
      holds: (story) => fallback.writeCompletedUs(story) < fallback.CRASH_US,
    },
    { text: 'The acknowledged write is lost', holds: (story) => story.count('writeLost') === 1 },
  ],
  'replication/latency': [
    guaranteesHold,
    {
      text: 'Every write takes at least 160 ms',
      holds: (story) =>
        latenciesUs(story, 'c1').length === 3 && latenciesUs(story, 'c1').every((us) => us >= 160 * MS),
    },
  ],
  'replication/old-primary': [
    guaranteesHold,
    { text: 'n1 answers nobody after the pause', holds: (story) => oldPrimary.answerOfN1(story) === null },
    {
      text: 'Both writes are acknowledged, and in the end all hold x=9',
      holds: (story) =>
        operation(story, 'c1', 1)?.outcome === 'ok' &&
        operation(story, 'c2', 0)?.outcome === 'ok' &&
        ['n1', 'n2', 'n3'].every((id) => valueAt(story, id, 'x') === 9),
    },
  ],
  'replication/partial-cut': [
    guaranteesHold,
    {
      text: 'n2 or n3 is promoted',
      holds: (story) => story.first('promotes', undefined, partialCut.CUT_US) !== null,
    },
    { text: 'c1 reads 7 in the end', holds: (story) => lateRead(story)?.result === 7 },
  ],
}
