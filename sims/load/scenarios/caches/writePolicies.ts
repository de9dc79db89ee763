// Lesson: cache write policies. The sequence is write, read, crash the cache, read again. It runs first with
// write-through and then with write-back. The variant runs both rounds with cache-aside, where the API calls the
// database itself.

import { type CachePlan, cachePlan } from '../../../../src/design/plan.ts'
import { count, crash, duration, MS, restart, tell, withFields } from '../../../../src/kit/index.ts'
import { S } from '../../../../src/kit/util/time.ts'
import { lazyDesignNodes } from '../../design/compile.ts'
import type { Scenario, Story } from '../../system.ts'
import { nodeAt, plan } from '../measure.ts'

const LINE = `writer (0 req/s, 1 key, 100% writes) -> api (1ms, constant, no health checks) -> cache (write-through) -> db (30ms, constant)
reader (0 req/s, 1 key, 0% writes) -> api`

type Round = 1 | 2
const ROUND_MS = 1000
/**
 * The time of each step, in milliseconds from the start of its round. Reads must be at least 250 ms apart to be
 * recorded in the history.
 */
const AT = { write: 100, read: 250, crash: 400, restart: 500, reread: 600 }

const timeMs = (round: Round, step: keyof typeof AT) => (round - 1) * ROUND_MS + AT[step]

const roundOf = (round: Round) => [
  tell(`write ${round}`, timeMs(round, 'write'), 'writer', { name: 'ask' }),
  tell(`read ${round}`, timeMs(round, 'read'), 'reader', { name: 'ask' }),
  crash(`crash ${round}`, timeMs(round, 'crash'), 'cache'),
  restart(`restart ${round}`, timeMs(round, 'restart'), 'cache'),
  tell(`reread ${round}`, timeMs(round, 'reread'), 'reader', { name: 'ask' }),
]

/** The moment at which a round's request succeeded, with the resulting state, or null if it did not succeed. */
function response(story: Story, round: Round, step: 'write' | 'read' | 'reread') {
  const sentRow = story.intervention(`${step} ${round}`)
  const operation = story.history.find(({ invokedRow }) => invokedRow === sentRow)
  if (operation?.outcome !== 'ok') return null
  const row = operation.completedRow!
  return withFields(
    { row },
    {
      tookMs: Math.round(Number(operation.result) / MS),
      stored: nodeAt(story, 'db', row, 'store').memory?.versions.k1 ?? 0,
      isHit: story.first('hit', (hit) => hit.row > sentRow! && hit.row < row) !== null,
      policy: cachePlan(nodeAt(story, 'cache', row)).policy,
    },
  )
}

/**
 * Returns the write from the given round of the lesson, if it was acknowledged under this cache policy. Only write-back
 * acknowledges a write before the database has it.
 */
function acknowledged(story: Story, round: Round, policy: CachePlan['policy']) {
  const write = response(story, round, 'write')
  return write?.fields.policy === policy && (write.fields.stored === round) === (policy !== 'back')
    ? write
    : null
}

function readAfterWrite(story: Story, round: Round, policy: CachePlan['policy']) {
  const read = acknowledged(story, round, policy) && response(story, round, 'read')
  return read?.fields.isHit === (policy !== 'aside') ? read : null
}

function readAfterCrash(story: Story, round: Round, storedWrites: number) {
  const read = response(story, round, 'write') && response(story, round, 'reread')
  return read?.fields.isHit === false && read.fields.stored === storedWrites ? read : null
}

const lostWrite = (story: Story) => acknowledged(story, 2, 'back') && readAfterCrash(story, 2, 1)

const topology = lazyDesignNodes(LINE)

export const writePolicies: Scenario = {
  id: 'load/write-policies',
  sim: 'load',
  title: 'Cache-aside, write-through or write-back?',
  blurb: 'A write is acknowledged, and then the cache crashes. The write policy decides whether it survives.',
  question: 'The cache crashes just after a write was acknowledged. Is the write still there?',
  learnt:
    'Write-through stores a write before acknowledging it. Write-back acknowledges first: it is faster, but a crash loses whatever was not flushed.',
  minutes: 4,
  after: 'load/late-fill',
  seed: '1',
  line: LINE,
  grammar: 2,
  get topology() {
    return topology()
  },
  settings: {},
  rules: [],
  interventions: [
    ...roundOf(1),
    plan('write-back', 1, 'cache to write-back', ['cache'], { policy: 'back' }),
    ...roundOf(2),
  ],
  durationUs: 2.5 * S,
  opensAt: (story) => story.intervention('write 1'),
  press: { label: 'Follow the write', does: 'next' },
  beats: [
    { at: (story) => story.intervention('write 1'), say: 'writer updates a key.' },
    {
      at: (story) => acknowledged(story, 1, 'through'),
      say: 'Write-through: the cache waits until db has stored the write, so it takes {tookMs} ms.',
      show: 'sequence',
    },
    {
      at: (story) => acknowledged(story, 1, 'aside'),
      say: 'Cache-aside: api writes to db itself, then invalidates the cached key. The write takes {tookMs} ms.',
      show: 'sequence',
      isForChangedRuns: true,
    },
    {
      at: (story) => readAfterWrite(story, 1, 'through'),
      say: 'The cache kept the new value too, so the next read is a hit.',
      show: 'sequence',
    },
    {
      at: (story) => readAfterWrite(story, 1, 'aside'),
      say: 'The next read misses, so api reads db and fills the cache. The read takes {tookMs} ms.',
      show: 'sequence',
      isForChangedRuns: true,
    },
    { at: (story) => story.intervention('crash 1'), say: 'The cache crashes and loses its contents.' },
    {
      at: (story) => readAfterCrash(story, 1, 1),
      say: 'After the restart, a read misses and gets the new value from db. Nothing was lost.',
    },
    {
      at: (story) => acknowledged(story, 2, 'back'),
      say: 'The cache switches to write-back. It acknowledges a second write in {tookMs} ms, before db has it.',
    },
    {
      at: (story) => acknowledged(story, 2, 'aside'),
      say: 'The second write also goes straight to db, and takes {tookMs} ms.',
      isForChangedRuns: true,
    },
    {
      at: (story) => readAfterWrite(story, 2, 'back'),
      say: 'reader already sees the second write. The cache has the only copy until its next flush.',
    },
    { at: (story) => story.intervention('crash 2'), say: 'The cache crashes again.' },
    {
      at: lostWrite,
      say: 'reader gets the previous value from db. The second write was acknowledged, and is lost.',
    },
    {
      at: (story) => readAfterCrash(story, 2, 2),
      say: 'reader gets the second write from db. The cache never had the only copy.',
      isForChangedRuns: true,
    },
  ],
  predict: {
    at: (story) => acknowledged(story, 2, 'back'),
    question: 'The cache will crash again in 300 ms. What does a read return after the restart?',
    options: [
      {
        text: 'The second write',
        feedback: 'The cache flushes a write after one second, and it crashes before that.',
      },
      { text: 'The first write', feedback: 'db never receives the second write, so it returns what it has.' },
      { text: 'An error', feedback: 'Neither db nor the restarted cache knows that a write is missing.' },
    ],
    answer: (story) => (lostWrite(story) === null ? null : 1),
  },
  contrast: {
    say: 'This time, api uses cache-aside',
    change: {
      without: ['write-back'],
      add: [
        plan('lookaside', 0, 'cache to cache-aside', ['cache'], { policy: 'aside', origins: ['db'] }),
        plan('direct', 0, 'api to call db itself', ['api'], {
          calls: {
            cache: { only: 'reads', cache: { mode: 'lookaside' } },
            db: { onlyIfDown: 0, unlessHit: 1 },
          },
        }),
      ],
    },
    claims: [
      {
        text: 'Both writes survive',
        holds: (story) => readAfterWrite(story, 2, 'aside') !== null && readAfterCrash(story, 2, 2) !== null,
      },
    ],
    tradeoff: {
      title:
        'Write-back is fast but can lose writes. Cache-aside, like write-through, waits for the database.',
      sides: [
        {
          name: 'Write-back',
          chooseWhen: 'Writes are frequent, and losing the last few is acceptable, as with view counters.',
          systems: 'Hazelcast with write-behind',
        },
        {
          name: 'Cache-aside',
          chooseWhen: 'No write may be lost. Choose write-through if new values are read right away.',
          systems: 'Memcached at Facebook',
        },
      ],
      rows: [
        { measure: (_, { lostWrites }) => count('Acknowledged writes lost', lostWrites) },
        { measure: (story) => duration('Latency of the second write', latencyUs(story, 'write')) },
        { measure: (story) => duration('Latency of the read after it', latencyUs(story, 'read')) },
      ],
      pictureAt: (story) => response(story, 2, 'write')?.row ?? null,
    },
  },
  claims: [
    { text: 'The write-through write survives', holds: (story) => readAfterCrash(story, 1, 1) !== null },
    { text: 'The write-back write is lost', holds: (story) => lostWrite(story) !== null },
    {
      text: 'Write-back is more than three times as fast',
      holds: (story) =>
        3 * (acknowledged(story, 2, 'back')?.fields.tookMs ?? Infinity) <
        (acknowledged(story, 1, 'through')?.fields.tookMs ?? 0),
    },
  ],
}

function latencyUs(story: Story, step: 'write' | 'read'): number | null {
  const found = response(story, 2, step)
  return found && found.fields.tookMs * MS
}
