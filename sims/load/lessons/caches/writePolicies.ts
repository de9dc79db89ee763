// Lesson: cache write policies. The sequence is write, read, crash the cache, read again. It runs first with
// write-through and then with write-back. The follow-up uses cache-aside, where the API calls the database itself.

import { type CachePlan, cachePlan } from '../../../../src/design/plan.ts'
import { count, crash, duration, MS, restart, tell, withFields } from '../../../../src/kit/index.ts'
import { S } from '../../../../src/kit/util/time.ts'
import { withDesign } from '../../compile/builtIn.ts'
import type { Scenario, Story } from '../../system.ts'
import { nodeAt, plan } from '../measure.ts'

const DESIGN = `
  writer: users [rate=0/s, writes=100%, keys=1]
  api: service [service-time=1ms, distribution=constant, health-check=none]
  cache: cache [write-policy=write-through]
  db: database [service-time=30ms, distribution=constant]
  reader: users [rate=0/s, writes=0%, keys=1]
  writer -> api -> cache -> db
  reader -> api`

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
export function acknowledged(story: Story, round: Round, policy: CachePlan['policy']) {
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

export const writePolicies: Scenario = withDesign(DESIGN, {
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
    {
      at: (story) => story.intervention('write 1'),
      say: 'writer updates key k1. There is a fast cache and a durable database. Which must have the write before writer gets an OK?',
      about: ['writer', 'db/entries: k1 v0'],
      why: 'A cache keeps data in memory, which is fast but does not survive a crash. Its write policy decides when a write reaches the database’s disk.',
    },
    {
      at: (story) => acknowledged(story, 1, 'through'),
      say: 'Write-through: the cache waits until db has stored the write, so it takes {tookMs} ms.',
      about: ['cache/entries: k1 v1', 'db/entries: k1 v1'],
      why: 'The acknowledgement comes only after the write is durable. Every write therefore pays the full latency of the database.',
      playMs: 4000,
    },
    {
      at: (story) => readAfterWrite(story, 1, 'through'),
      say: 'The cache kept the new value too, so the next read is a hit.',
      about: 'cache/entries: k1 v1',
      why: 'The write passed through the cache, which kept a copy. That helps when new data is read soon after it is written.',
      playMs: 2000,
    },
    {
      at: (story) => story.intervention('crash 1'),
      say: 'The cache crashes and loses its contents.',
      about: 'cache',
      why: 'Everything in the cache was in memory. With write-through, all of it was only a copy.',
    },
    {
      at: (story) => readAfterCrash(story, 1, 1),
      say: 'After the restart, a read misses and gets the new value from db. Nothing was lost.',
      about: 'db/entries: k1 v1',
      why: 'The database has every acknowledged write. Losing the cache costs only some slower reads while it refills.',
      playMs: 3000,
    },
    {
      at: (story) => acknowledged(story, 2, 'back'),
      say: 'The cache switches to write-back. It acknowledges a second write, version 2, in {tookMs} ms. db will get it one second later.',
      about: ['cache/entries: dirty', 'db/entries: k1 v1'],
      why: 'The cache marks the entry as dirty and writes it to the database later, which is called a flush. Many writes to one key can share a single flush.',
      playMs: 3000,
    },
    {
      at: (story) => acknowledged(story, 2, 'through'),
      say: 'The second write also waits for db, and takes {tookMs} ms.',
      about: 'db/entries: k1 v2',
      why: 'The entry is never dirty. By the time writer gets its OK, version 2 is on disk.',
      playMs: 3000,
      isForChangedRuns: true,
    },
    {
      at: (story) => readAfterWrite(story, 2, 'back'),
      say: 'reader already sees the second write. The entry is dirty: the cache has the only copy until it flushes it to db.',
      about: ['cache/entries: dirty', 'db/entries: k1 v1'],
      why: 'Reads go through the cache, so everything looks correct. Clients cannot tell that the database is behind.',
      playMs: 2000,
    },
    {
      at: (story) => story.intervention('crash 2'),
      say: 'The cache crashes again.',
      about: ['cache', 'db/entries'],
      why: 'The crash erases the cache’s memory, as before. Only what has reached the database survives.',
    },
    {
      at: lostWrite,
      say: 'After the restart, reader gets version 1 from db. Version 2 was acknowledged, and is lost.',
      about: ['db/entries: k1 v1', 'reader'],
      why: 'The crash came before the flush, and erased the only copy. The writer already has its OK, so it will not retry.',
      playMs: 3000,
    },
    {
      at: (story) => readAfterCrash(story, 2, 2),
      say: 'reader gets the second write from db. The cache never had the only copy.',
      isForChangedRuns: true,
      about: 'db/entries: k1 v2',
      why: 'The restarted cache is empty and asks the database. This time the database is up to date.',
      playMs: 3000,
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
    say: 'This time, the cache stays with write-through',
    change: { without: ['write-back'] },
    about: 'cache',
    why: 'The writes and the crashes happen at the same times. Only the policy for the second write differs.',
    claims: [
      {
        text: 'Both writes survive',
        holds: (story) =>
          readAfterWrite(story, 2, 'through') !== null && readAfterCrash(story, 2, 2) !== null,
        about: 'db/entries: k1 v2',
        why: 'Each write was on disk before it was acknowledged. No crash of the cache can undo that.',
      },
    ],
    tradeoff: {
      title: 'Write-back is fast but can lose writes. Write-through waits for the database.',
      sides: [
        {
          name: 'Write-back',
          chooseWhen: 'Writes are frequent, and losing the last few is acceptable, as with view counters.',
          systems: 'Hazelcast with write-behind',
        },
        {
          name: 'Write-through',
          chooseWhen: 'No acknowledged write may be lost.',
        },
      ],
      rows: [
        (_, { lostWrites }) => count('Acknowledged writes lost', lostWrites),
        (story) => duration('Latency of the second write', secondWriteUs(story)),
      ],
      pictureAt: (story) => response(story, 2, 'write')?.row ?? null,
    },
  },
  ending: {
    control: {
      label: 'Flush delay',
      prompt:
        'The write-back cache crashes 300 ms after the write. Change how long it waits before flushing.',
      options: [50, 150, 250, 350, 600, 1000].map((ms) => ({
        label: `${ms} ms`,
        value: ms,
        change: {
          add: [plan('flush delay', 0, `cache to flush after ${ms} ms`, ['cache'], { saveUs: ms * MS })],
        },
      })),
      measure: (_, { lostWrites }) => count('Acknowledged writes lost', lostWrites),
      result(story) {
        const { row, fields } = response(story, 2, 'reread')!
        const say =
          fields.stored === 2
            ? 'The flush comes before the crash, so db has version 2. An earlier crash would still lose it.'
            : 'The crash comes before the flush, so db still has version 1.'
        return { row, say, about: `db/entries: k1 v${fields.stored}` }
      },
      replayFrom: (story) => story.intervention('write 2')!,
    },
    question: 'Would you use a write-through or a write-back cache?',
    answer: [
      'Write-through waits for the database, so writes are slower but a cache crash loses nothing.',
      'Write-back acknowledges from memory and can batch writes, but a crash loses everything since the last flush.',
      'I would use write-back for data such as view counters, and never for orders or payments.',
    ],
    followUp: {
      question: 'A cache such as Memcached cannot write to your database. What do you do then?',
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
      steps: [
        {
          at: (story) => acknowledged(story, 1, 'aside'),
          say: 'Cache-aside: api writes to db itself, then invalidates the cached key. The write takes {tookMs} ms.',
          about: ['api>db', 'db/entries: k1 v1'],
          why: 'The application talks to both stores, and the cache never calls the database. Deleting the key is safer than updating it, because concurrent updates can arrive out of order.',
        },
        {
          at: (story) => readAfterWrite(story, 1, 'aside'),
          say: 'The next read misses, so api reads db and fills the cache. The read takes {tookMs} ms.',
          about: ['api>db', 'cache'],
          why: 'Only reads put values in the cache. It therefore holds only what somebody has asked for, but the first read after a write is slow.',
          playMs: 4000,
        },
        {
          at: (story) => story.intervention('crash 2'),
          say: 'The second write also goes straight to db. When the cache crashes after it, version 2 is safe.',
          about: ['cache', 'db/entries: k1 v2'],
          why: 'The cache never holds the only copy. Its crashes cost extra misses, but no data.',
          playMs: 3000,
        },
      ],
      answer:
        'Use cache-aside: write to the database, delete the cached key, and fill it on the next read. It is as durable as write-through, with one more miss.',
    },
    seedNote: 'Network delays vary. With other seeds, the write-back write takes 4 to 6 ms.',
  },
})

function secondWriteUs(story: Story): number | null {
  const found = response(story, 2, 'write')
  return found && found.fields.tookMs * MS
}
