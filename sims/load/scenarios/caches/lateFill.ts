// Lesson: a key is written while the database's reply to an earlier read is in flight. The cache invalidates the old
// value, and then the late reply puts the old value back in the cache.

import { nodesFromLine } from '../../../../src/design/legacy/grammar1/nodes.ts'
import { count, guaranteesHold, type Intervention, MS, tell } from '../../../../src/kit/index.ts'
import type { Scenario, Story } from '../../system.ts'
import { captionMoment, enforceRule } from '../measure.ts'

const LINE =
  'reader(0/s, 1 key) -> cache(60s) -> db(5ms, always the same); writer(0/s, 1 key, 100% writes) -> cache'
const AGAIN = 600
const END = 800

const ask = (id: string, atMs: number, node: string): Intervention => tell(id, atMs, node, { name: 'ask' })

/**
 * Returns the last read if it was a cache hit on a version that has since been overwritten in the database. Otherwise
 * returns null.
 */
function staleRead(story: Story) {
  const written = story.last('writes')
  const read = story.last('hit', ({ atUs }) => atUs > AGAIN * MS)
  if (written === null || read === null || read.fields.version >= written.fields.version) return null
  return captionMoment(read.row, read.node, [read.fields.version, written.fields.version])
}

export const lateFill: Scenario = {
  id: 'load/late-fill',
  sim: 'load',
  title: 'Cache invalidation: how does a stale value come back?',
  blurb: 'A write invalidates a cached key. A moment later, the cache holds the old value.',
  question: 'A write invalidates the cached key. Can a later read still return the old value?',
  learnt:
    'A slow read can fill the cache with a stale value after an invalidation. Versions or leases let the cache reject it.',
  minutes: 3,
  seed: '1',
  line: LINE,
  topology: nodesFromLine(LINE),
  settings: {},
  rules: ['fillsBlindly'],
  interventions: [
    {
      id: 'slow',
      atUs: 90 * MS,
      do: { kind: 'latency', links: [['db', 'cache']], latency: { kind: 'constant', us: 300 * MS } },
    },
    ask('read', 100, 'reader'),
    { id: 'well', atUs: 150 * MS, do: { kind: 'heal', fault: 'slow' } },
    ask('write', 200, 'writer'),
    ask('again', AGAIN, 'reader'),
  ],
  durationUs: END * MS,
  opensAt: (story) => story.intervention('read'),
  press: { label: 'Read, write, and read again', does: 'next' },
  beats: [
    {
      at: (story) => story.intervention('read'),
      say: 'reader requests a key that is not cached yet.',
    },
    {
      at: (story) => story.first('miss'),
      say: '{node} misses and queries the database. The response will be delayed in the network.',
    },
    {
      at: (story) => story.first('writes'),
      say: 'Meanwhile, writer updates the key, and {node} stores version {version}.',
      show: 'sequence',
    },
    {
      at: (story) => story.first('keepsOld'),
      say: 'The delayed response arrives with version {version}. {node} stores it, although version {latest} has replaced it.',
      show: 'sequence',
    },
    {
      at: staleRead,
      say: 'reader reads again and gets stale version {0} from {node}. The database has version {1}.',
    },
    {
      at: (story) => story.first('outdated'),
      say: 'The delayed response arrives with version {version}. {node} has seen version {latest}, so it discards the response.',
      isForChangedRuns: true,
    },
  ],
  predict: {
    at: (story) => (story.first('keepsOld') === null ? null : story.first('writes')),
    question: 'This write will invalidate the key in the cache. What does the next read return?',
    options: [
      {
        text: 'The new value, because the key was invalidated',
        feedback:
          'The first read’s response is still in flight, and it restores the old value after the invalidation.',
      },
      {
        text: 'The old value, for up to a minute',
        feedback:
          'The delayed response fills the cache with the old value, which stays until its TTL expires.',
      },
      {
        text: 'An error, because the two values conflict',
        feedback: 'This cache does not compare versions. It stores whichever response arrives last.',
      },
    ],
    answer: (story) => (staleRead(story) === null ? null : 1),
  },
  contrast: {
    say: 'This time, the cache checks the version before it stores a response',
    change: { add: [enforceRule('fillsBlindly')] },
    claims: [
      { text: 'The second read returns the new value', holds: (story) => staleRead(story) === null },
      guaranteesHold,
    ],
    tradeoff: {
      title: 'A version check stops a slow read from undoing an invalidation.',
      sides: [{ name: 'No version check' }, { name: 'Version check' }],
      rows: [
        { measure: (_, { staleReads }) => count('Stale reads', staleReads) },
        { measure: (story) => count('Cache misses', story.count('miss')), better: 'neither' },
      ],
    },
  },
  claims: [
    { text: 'The second read returns the old value', holds: (story) => staleRead(story) !== null },
    {
      text: 'The cache serves an invalidated value',
      holds: (story) => story.violations.some(({ invariant }) => invariant === 'fresh'),
    },
  ],
}
