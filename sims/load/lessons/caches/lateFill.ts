// Lesson: a key is written while the database's reply to an earlier read is in flight. The cache invalidates the old
// value, and then the late reply puts the old value back in the cache.

import { count, guaranteesHold, type Intervention, MS, tell } from '../../../../src/kit/index.ts'
import { withDesign, withoutCacheFallback } from '../../compile/builtIn.ts'
import type { Scenario, Story } from '../../system.ts'
import { captionMoment, enforceRule, heal, plan } from '../measure.ts'

const DESIGN = `
  reader: users [rate=0/s, writes=0%, keys=1]
  cache: cache [ttl=1min]
  db: database [service-time=5ms, distribution=constant]
  writer: users [rate=0/s, writes=100%, keys=1]
  reader -> cache -> db
  writer -> cache`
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

const slowReplies = (id: string, ms: number): Intervention => ({
  id,
  atUs: 90 * MS,
  do: { kind: 'latency', links: [['db', 'cache']], latency: { kind: 'constant', us: ms * MS } },
})

/** The network recovers while the database's first reply is still in flight. */
function replyInFlight(story: Story) {
  const [row, late] = [story.intervention('well'), story.first('keepsOld') ?? story.first('outdated')]
  return row !== null && late !== null && row < late.row ? row : null
}

/** The write is acknowledged before the late reply arrives. */
function writeAcknowledged(story: Story) {
  const done = story.first('orderedSucceeds', ({ node }) => node === 'writer')
  return done !== null && done.row < (story.first('keepsOld')?.row ?? -1) ? done : null
}

export const lateFill: Scenario = withDesign(DESIGN, {
  adjustNodes: withoutCacheFallback,
  id: 'load/late-fill',
  sim: 'load',
  title: 'Cache invalidation: how does a stale value come back?',
  blurb: 'A write invalidates a cached key. A moment later, the cache holds the old value.',
  question: 'A write invalidates the cached key. Can a later read still return the old value?',
  learnt:
    'A slow read can fill the cache with a stale value after an invalidation. A version check lets the cache reject it.',
  minutes: 3,
  seed: '1',
  settings: {},
  rules: ['fillsBlindly'],
  interventions: [
    slowReplies('slow', 300),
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
      say: 'reader asks for key k1, which is not cached yet. The database has version 0.',
      about: ['db/entries: k1 v0', 'cache'],
      why: 'The cache stores whatever it reads from the database, which is called a fill. To stay correct, it deletes a key whenever that key is written.',
    },
    {
      at: (story) => story.first('miss'),
      say: '{node} misses and queries the database. The response will be delayed in the network.',
      about: 'cache>db',
      why: 'Reading the database and filling the cache are two separate steps. A slow network or a paused process can put a long gap between them.',
      playMs: 2000,
    },
    {
      at: replyInFlight,
      say: 'The network recovers, but the response with version 0 is still on its way.',
      about: 'cache>db',
      why: 'The response was correct when the database sent it. Messages that are sent from now on can overtake it.',
      playMs: 2000,
    },
    {
      at: (story) => story.first('writes'),
      say: 'Meanwhile, writer updates the key, and {node} stores version {version}.',
      about: 'db/entries: k1 v{version}',
      why: 'The database is the source of truth. Any copy of the previous version is now stale, wherever it is.',
      playMs: 2500,
    },
    {
      at: writeAcknowledged,
      say: 'The cache invalidates k1, which means deleting its copy. It has none yet, so nothing changes. writer gets an OK.',
      about: ['cache/entries', 'writer'],
      why: 'Invalidation is meant to force the next read to the database. It cannot reach a copy that is still in the network.',
      playMs: 2000,
    },
    {
      at: (story) => story.first('keepsOld'),
      say: 'The delayed response arrives with version {version}. {node} stores it, although version {latest} has replaced it.',
      about: ['cache/entries: k1 v{version}', 'db/entries: k1 v{latest}'],
      why: 'The fill and the invalidation arrived in the wrong order. Without comparing versions, the cache treats this like any other fill.',
      source: 'Nishtala et al., Scaling Memcache at Facebook (2013)',
      playMs: 3000,
    },
    {
      at: staleRead,
      say: 'reader reads again and gets stale version {0} from {node}. The database has version {1}.',
      about: ['cache/entries: k1 v{0}', 'db/entries: k1 v{1}'],
      why: 'A hit never consults the database, and the invalidation has already happened. The stale value stays until the next write or the end of its 60-second TTL.',
      playMs: 2000,
    },
    {
      at: (story) => story.first('outdated'),
      say: 'The delayed response arrives with version {version}. {node} has seen version {latest}, so it passes the response on without storing it.',
      isForChangedRuns: true,
      about: 'cache/entries: has seen v{latest}',
      why: 'The invalidation left the new version number behind. An older fill is recognized for as long as the cache keeps that number. This reader asked before the write, so the old value is a valid answer for it.',
      playMs: 3000,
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
        text: 'The old value, until its TTL expires',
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
    about: 'cache',
    why: 'The cache remembers the latest version that was written to each key. The messages and their delays stay the same.',
    claims: [
      {
        text: 'The second read returns the new value',
        holds: (story) => staleRead(story) === null,
        about: 'cache/entries: k1 v1',
        why: 'The key stayed empty, so this read misses and goes to the database. One extra miss is the price of the correct value.',
        playMs: 2500,
      },
      guaranteesHold,
    ],
    tradeoff: {
      title: 'A version check stops a slow read from undoing an invalidation.',
      sides: [{ name: 'No version check' }, { name: 'Version check' }],
      rows: [
        (_, { staleReads }) => count('Stale reads', staleReads),
        (story) => count('Cache misses', story.count('miss')),
      ],
    },
  },
  ending: {
    control: {
      label: 'Response delay',
      prompt: 'Change how long the first response is delayed. The write comes 100 ms after the read.',
      options: [10, 50, 90, 120, 200, 300].map((ms) => ({
        label: `${ms} ms`,
        value: ms,
        change: {
          without: ['slow', 'well'],
          add: [slowReplies('delay', ms), heal('delay ends', 0.15, 'delay')],
        },
      })),
      measure: (_, { staleReads }) => count('Stale reads', staleReads),
      result: (story) => ({
        row: story.last('orderedSucceeds')!.row,
        say:
          staleRead(story) === null
            ? 'The fill arrives first, so the invalidation deletes it. The next read gets version 1.'
            : 'The fill arrives after the invalidation and stays. The next read gets stale version 0.',
        about: ['cache/entries', 'db/entries'],
      }),
    },
    question: 'You delete the cached key on every write. Can the cache still serve stale data?',
    answer: [
      'Yes, because a read can fetch the old value before the write and store it after the delete.',
      'I would make fills conditional, with a version check or a token that the cache issues on a miss and revokes on a delete.',
      'Reads that must never be stale, such as a balance before a payment, should go to the database.',
    ],
    followUp: {
      question: 'Your cache cannot check versions. How do you limit the damage?',
      change: {
        add: [
          plan('short ttl', 0, 'cache to a TTL of 600 ms', ['cache'], { ttlUs: 600 * MS }),
          ask('third read', 750, 'reader'),
        ],
      },
      steps: [
        {
          at: staleRead,
          say: 'The TTL is now 600 ms instead of a minute. The same race happens, and reader gets stale version 0.',
          about: 'cache/entries: k1 v0',
          why: 'A TTL does not change the order of the messages. Until it expires, the stale value looks valid.',
        },
        {
          at: (story) => story.last('miss'),
          say: 'But the stale value soon expires, and a third read misses.',
          about: 'cache/entries: expired',
          why: 'Expiry needs only the cache’s own clock. It works even if an invalidation was early, lost or never sent.',
          playMs: 2000,
        },
        {
          at: (story) => story.last('orderedSucceeds'),
          say: 'The cache fetches version 1, and agrees with the database again.',
          about: ['cache/entries: k1 v1', 'db/entries: k1 v1'],
          why: 'No write races with this fill. Correct values expire just as often, so a short TTL means more database reads.',
          playMs: 2500,
        },
      ],
      answer:
        'Set the TTL to the longest staleness that you can accept. It does not prevent the race, and a shorter TTL costs more misses.',
    },
  },
})
