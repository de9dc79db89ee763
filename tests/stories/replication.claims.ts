// What holds on every seed in the lessons of replication.facts.ts.

import * as chainMiddle from '../../sims/replication/scenarios/chainMiddle.ts'
import * as chainReads from '../../sims/replication/scenarios/chainReads.ts'
import { nothingLost, valueAt } from '../../sims/replication/scenarios/cluster.ts'
import * as mineAndYours from '../../sims/replication/scenarios/mineAndYours.ts'
import * as readReplicas from '../../sims/replication/scenarios/readReplicas.ts'
import * as readYourWrites from '../../sims/replication/scenarios/readYourWrites.ts'
import type { Story } from '../../sims/replication/system.ts'
import { guaranteesHold, MS, operation } from '../../src/kit/index.ts'
import type { Claims } from './claims.ts'

const waitUs = (story: Story) =>
  (readYourWrites.reload(story)?.completedUs ?? 0) - (readYourWrites.reload(story)?.invokedUs ?? 0)

export const claims: Claims = {
  'replication/read-your-writes': [
    guaranteesHold,
    {
      text: 'Alice does not find her own comment',
      holds: (story) => readYourWrites.reload(story)?.result === null,
    },
    { text: 'It is answered at once', holds: (story) => waitUs(story) < 40 * MS },
    {
      text: 'The answer is known to be stale, against read your writes',
      holds: (story) => story.count('staleRead') === 1,
    },
  ],
  'replication/mine-and-yours': [
    guaranteesHold,
    { text: 'c1 reads its own 7', holds: (story) => mineAndYours.writersRead(story)?.result === 7 },
    {
      text: 'c2 reads 5, after x=7 was acknowledged',
      holds: (story) => operation(story, 'c2', 1)?.result === 5 && story.count('staleRead') === 1,
    },
  ],
  'replication/read-replicas': [
    {
      text: 'More than 90 operations are answered while most are reads',
      holds: (story) => readReplicas.readPhaseCount(story) > 90,
    },
    {
      text: 'Between 35 and 48 are answered while most are writes',
      holds: (story) => readReplicas.isWriteThroughputInRange(story),
    },
    { text: 'Some reads are stale', holds: (story) => story.count('staleRead') > 0 },
  ],
  'replication/chain': [
    guaranteesHold,
    nothingLost,
    {
      text: 'x is 7 at both ends of what is left',
      holds: (story) => ['n1', 'n3'].every((id) => valueAt(story, id, 'x') === 7),
    },
    { text: 'c1 gets an OK', holds: (story) => chainMiddle.secondWrite(story)?.outcome === 'ok' },
  ],
  'replication/chain-reads': [
    guaranteesHold,
    {
      text: 'c2 reads 5, after x=7 was acknowledged',
      holds: (story) => chainReads.lateRead(story)?.result === 5,
    },
    { text: 'That is known to be stale', holds: (story) => story.count('staleRead') === 1 },
  ],
}
