// Hot key mitigations, tried in sequence in one run: bounded loads, key salting, more replicas, and a client-side
// cache.

import type { NarratedMoment } from '../../../src/kit/index.ts'
import { MS, percent } from '../../../src/kit/index.ts'
import type { Scenario, Story } from '../system.ts'
import { busiestShare, momentWithValues, set, topology } from './cluster.ts'

/**
 * The first mitigation starts at `BEGIN_MS`, and each mitigation lasts `EACH_MS`. A new setting can take 200 ms to take
 * effect.
 */
export const BEGIN_MS = 400
const EACH_MS = 500
const at = (remedy: number) => BEGIN_MS + remedy * EACH_MS

/** The busiest node's share of requests while mitigation number `remedy` is in effect. */
export function during(story: Story, remedy: number): number {
  return busiestShare(story, at(remedy) + 260, at(remedy + 1))
}

/**
 * Returns the busiest node's share of requests during mitigation number `remedy`, along with the trace row of the
 * `next` intervention, which ends that mitigation.
 */
function afterRemedy(story: Story, remedy: number, next: string): NarratedMoment | null {
  const row = story.intervention(next)
  const share = during(story, remedy)
  return row === null || !Number.isFinite(share) ? null : { row, params: [percent(share)] }
}

export const celebrityHelped: Scenario = {
  id: 'hashing/celebrity-helped',
  sim: 'hashing',
  title: 'Hot keys: which mitigations work?',
  blurb: 'Bounded loads, key salting, more replicas and a client cache, tried in one run.',
  question: 'One post gets most of the reads. How can you take load off its node?',
  learnt:
    'Key salting, more replicas and client caches spread a hot key. The cost is slower writes, more storage, or stale reads.',
  minutes: 5,
  after: 'hashing/celebrity',
  seed: '1',
  topology: topology({ nodes: 5, clients: 3 }),
  unusedNodes: ['dir'],
  settings: {
    workloadEveryUs: 20 * MS,
    workloadReads: 1,
    crowd: 'celebrity',
    crowdShare: 0.85,
    posts: 50,
    reads: 'one',
    writes: 'all',
    bytesPerSecond: 100_000_000,
  },
  rules: [],
  interventions: [
    set('lid', at(0), 'scheme', 'bounded'),
    set('names', at(1), 'salts', 8),
    set('one-name', at(2) - 2, 'salts', 1),
    set('any-copy', at(2) - 1, 'readFrom', 'any'),
    set('copies', at(2), 'copies', 3),
    set('one-copy', at(3) - 1, 'copies', 1),
    set('cache', at(3), 'clientCacheUs', 150 * MS),
  ],
  durationUs: at(4) * MS,
  opensAt: (story) => story.at((BEGIN_MS - 10) * MS),
  press: { label: 'Try bounded loads', does: 'next' },
  beats: [
    {
      at: (story) => {
        const share = busiestShare(story, 50, BEGIN_MS)
        return share > 0.5 ? momentWithValues(story, BEGIN_MS - 10, percent(share)) : null
      },
      say: 'A hot key sends {0}% of all requests to one node.',
      about: ['ring/load', 'ring/featured'],
    },
    {
      at: (story) => story.intervention('lid'),
      say: 'First, try bounded loads, which here caps each node’s share of the keys.',
      about: 'ring/keys',
    },
    {
      at: (story) => afterRemedy(story, 0, 'names'),
      say: 'The busiest node still served {0}%, because the cap counts keys. Next, salt the hot key eight ways.',
      about: 'ring/load',
      why: 'This cap limits how much of the key space a node owns. A hot key counts no more than any other key.',
    },
    {
      at: (story) => afterRemedy(story, 1, 'copies'),
      say: 'Salting cut that to {0}%, but writes must update eight copies. Next, read from any of three replicas.',
      about: 'ring/load',
    },
    {
      at: (story) => afterRemedy(story, 2, 'cache'),
      say: 'Replicas cut it to {0}%, but tripled the storage. Next, add a 150 ms client-side cache.',
      about: ['ring/load', 'ring/featured'],
      why: 'Each of three replicas takes about a third of the hot reads. The replication factor applies to every key, including those that nobody reads.',
    },
    {
      at: (story) => momentWithValues(story, at(4) - 10, percent(during(story, 3))),
      say: 'With client caches, the busiest node serves {0}% of reads, but a read can be 150 ms stale.',
      about: 'ring/load',
      why: 'Each client fetches the hot key only once per TTL. Nothing tells it about a write in between.',
    },
  ],
}
