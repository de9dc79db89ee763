// How long a cache serves a stale value after a write, when the write can race with a fill.

import { type Family, heal, type Intervention, MS } from '../../../../src/kit/index.ts'
import { entryOf } from '../../model/caching/entries.ts'
import type { LoadSystem, Story } from '../../system.ts'
import { formatMs, sandboxWith, sendRequest } from './setup.ts'

export interface Variables {
  readonly invalidation: 'none' | 'delete' | 'versioned'
  /** When the response to the first read reaches the cache. */
  readonly fillMs: number
  readonly ttlMs: number
}

const MISS_MS = 100
const WRITE_MS = 250
const READS_MS = [1_000, 2_000]
/** By the number of stale reads. */
const ANSWERS = ['Neither', 'Only the read at 1 s', 'Both']
const POLICIES = {
  none: 'Writes do not invalidate the cache.',
  delete: 'A write deletes the cached key. The cache stores any response that arrives.',
  versioned:
    'A write deletes the cached key. The cache rejects responses older than a write that it has seen.',
}

export const lateFill: Family<Variables, LoadSystem> = {
  id: 'load/late-fill',
  version: 1,
  draw: (random) => ({
    invalidation: random.pick(['none', 'delete', 'delete', 'delete', 'versioned']),
    fillMs: random.pick([150, 200, 300, 350, 400]),
    // Each TTL ends between the same two reads, whether it counts from the query or from the fill.
    ttlMs: random.pick([500, 1_200, 1_500, 5_000, 60_000]),
  }),
  build(variables) {
    const { invalidation, fillMs, ttlMs } = variables
    const policy = invalidation === 'none' ? 'ttl-only' : 'cache-aside'
    const fill = `At ${fillMs} ms, the response with v0 reaches the cache.`
    const write = `At ${WRITE_MS} ms, writer updates k1 to v1.`
    return {
      ...sandboxWith(`
        reader: users [rate=0/s, writes=0%, keys=1, auto-health-checks=off]
        cache: cache [ttl=${ttlMs}ms, write-policy=${policy}, version-check=${invalidation === 'versioned' ? 'on' : 'off'}]
        db: database [service-time=1ms, distribution=constant]
        writer: users [rate=0/s, writes=100%, keys=1, auto-health-checks=off]
        reader -> cache -> db
        writer -> cache`),
      change: {
        add: [
          sendRequest('miss', MISS_MS, 'reader'),
          ...delayResponse(fillMs - MISS_MS),
          sendRequest('write', WRITE_MS, 'writer'),
          ...READS_MS.map((atMs) => sendRequest(`read-${atMs}`, atMs, 'reader')),
        ],
      },
      askMs: MISS_MS - 1,
      endMs: READS_MS.at(-1)! + 50,
      given: `The cache’s TTL is ${formatMs(ttlMs)}. ${POLICIES[invalidation]}`,
      script: [
        `At ${MISS_MS} ms, a read of k1 misses, and db responds with v0.`,
        ...(fillMs < WRITE_MS ? [fill, write] : [write, fill]),
      ],
      question: 'k1 is read again at 1 s and at 2 s. Which of these reads return the stale v0?',
      options: ANSWERS,
      reason: explain(variables),
    }
  },
  premise: (story) => story.count('orderedSucceeds') === READS_MS.length + 2,
  measure(story) {
    const versions = READS_MS.map((atMs) => findVersionRead(story, atMs))
    return {
      answer: ANSWERS[versions.filter((version) => version === 0).length]!,
      says: `The read at 1 s returned v${versions[0]}, and the read at 2 s returned v${versions[1]}.`,
    }
  },
}

/** The link recovers once the first response is on its way, so that the write can overtake it. */
function delayResponse(delayMs: number): Intervention[] {
  const latency = { kind: 'constant', us: delayMs * MS } as const
  return [
    { id: 'delay', atUs: MISS_MS * MS, do: { kind: 'latency', links: [['db', 'cache']], latency } },
    heal('delay-ends', MISS_MS + 20, 'delay'),
  ]
}

/** A hit returns the cached version, and a miss stores the version that it returns. */
function findVersionRead(story: Story, atMs: number): number {
  const { row } = story.first('orderedSucceeds', undefined, atMs * MS)!
  return entryOf(story.node('cache', row, 'cache').memory!.entries, 1)!.version
}

function explain({ invalidation, fillMs, ttlMs }: Variables): string {
  const until =
    ttlMs < 1_000 ? 'before the first read' : ttlMs < 2_000 ? 'between the two reads' : 'after both reads'
  const expiry = `It stays until its TTL of ${formatMs(ttlMs)} ends, ${until}.`
  if (invalidation === 'none') return `Without invalidation, the write leaves v0 in the cache. ${expiry}`
  if (fillMs < WRITE_MS)
    return 'The fill arrives before the write, so the invalidation deletes v0. The next read misses and gets v1, whatever the TTL.'
  return invalidation === 'versioned'
    ? 'The fill arrives after the invalidation, but the version check rejects it. The next read misses and gets v1, whatever the TTL.'
    : `The fill arrives after the invalidation and puts v0 in the cache: a stale fill. ${expiry}`
}
