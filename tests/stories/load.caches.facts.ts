// What the stories of load say of rate limits and of caches, sentence by sentence.

import type { CacheMemory } from '../../sims/load/model/caching/cache.ts'
import { entryOf } from '../../sims/load/model/caching/entries.ts'
import type { StoreMemory } from '../../sims/load/model/databases/store.ts'
import type { CachePlan } from '../../src/design/plan.ts'
import { always, type Fact, type Facts, type Moment } from './facts.ts'
import { box, callOf, failed, isNear, planOf, said, waiting, who } from './loadMoments.ts'

const S = 1_000_000

// Limits.

const passed = (m: Moment, id: string, row = m.row) => box(m, id, row).limits.passed

/** By second: requests that a box has answered since then. */
function served(m: Moment, id: string, second: number): number {
  return box(m, id).served - box(m, id, m.story.at(second * S)).served
}

/** The gateways add up to more than the limit, because nobody counts for all of them. */
const isMultiplied: Fact = (m) =>
  ['gate1', 'gate2', 'gate3'].every((gate) => isNear(passed(m, gate) / (m.atUs / S), 50, 10)) &&
  m.story.violations.some(({ invariant }) => invariant === 'limitKept')

const delays: Fact = (m) => planOf(m, 'gate').limiter === 'leaky' && planOf(m, 'gate').undelayed === 0

// Caches.

const cache = (m: Moment, row = m.row): CacheMemory => m.story.node('cache', row).memory
const cachePlan = (m: Moment) => m.node('cache').plan as unknown as CachePlan
const isEmptyOf: Fact = (m) => cache(m).missed !== null && !cachePlan(m).oneFill

/** What the database holds, and what the cache does. */
function versions(m: Moment): { readonly stored: number; readonly cached: number | null } {
  const { versions }: StoreMemory = m.node('db').memory
  return { stored: versions.k1 ?? 0, cached: entryOf(cache(m).entries, 1)?.version ?? null }
}

/** Far more comes to the database than it can do, because the cache has nothing. */
const isOverloaded: Fact = (m) => {
  const { misses } = m.story.node('cache', m.story.at(m.story.endUs)).memory as CacheMemory
  return misses / 25 > 1.5 * 40
}

const lastOf = (m: Moment, client: string) => m.operations.findLast(({ key }) => key === client)!
const tookAsSaid = (m: Moment, client: string) =>
  isNear(Number(lastOf(m, client).result) / 1000, said(m, 0), 0.5)
const isDown: Fact = (m) => m.node('cache').memory === null
const missesWith = (stored: number) => (m: Moment) =>
  cache(m).hits === 0 && cache(m).misses === 1 && versions(m).stored === stored
const losesSecondWrite: Fact = (m) =>
  m.story.count('writes') === 1 && lastOf(m, 'writer').outcome === 'ok' && lastOf(m, 'writer').value === 2
const writesDirectly = (stored: number) => (m: Moment) =>
  tookAsSaid(m, 'writer') && versions(m).stored === stored && box(m, 'cache').calls[0]!.asked === 0

export const facts: Readonly<Record<string, Facts>> = {
  'load/edge-of-window': {
    'New tokens keep arriving. Within its first second, the client gets {0} requests through.': (m) =>
      passed(m, 'gate') === said(m, 0) && said(m, 0) > 10,
    'The saved tokens are gone after about 100 ms, and rejections begin.': (m) =>
      isNear(m.atUs, S, 20_000) && box(m, 'gate').refused === 1,
    'The bucket is full. This time, the client sends 100 req/s and does not stop.': (m) =>
      passed(m, 'gate') === 0 && m.story.intervention('quiet') === null,
    'Nine more pass. Neither window has exceeded its limit of 10.': (m) =>
      passed(m, 'gate') === 20 && box(m, 'gate').limits.limiters.gate!.value === 10,
    'A new window starts, and the counter resets. The eleventh request counts as the first.': (m) =>
      passed(m, 'gate') === 11 && box(m, 'gate').limits.limiters.gate!.value === 1,
    'The first request is admitted, and the counter goes to 1.': (m) => passed(m, 'gate') === 1,
    'The bucket is empty and does not reset at the boundary, so {node} rejects the next request.': (m) =>
      planOf(m, 'gate').limiter === 'bucket' && box(m, 'gate').limits.limiters.gate!.value < 1,
    'The burst is over, and {0} of its {1} requests were admitted.': (m) =>
      box(m, 'gate').came === said(m, 1) && m.story.count('refused') === said(m, 1) - said(m, 0),
    'Send 20 requests within 200 ms': always,
    'A rate limiter protects a service: {node} allows {0} requests per fixed one-second window. A burst starts late in this window.':
      (m) =>
        planOf(m, who(m)).limit === said(m, 0) &&
        planOf(m, who(m)).limiter === 'fixed' &&
        m.node('users').plan.rate === 100,
    '{node} has admitted {0} requests in 100 ms, which uses up its allowance.': (m) =>
      passed(m, 'gate') === said(m, 0) && box(m, 'gate').came === said(m, 0) && m.atUs < S,
    'Yet {node} has admitted {0} requests in 200 ms, with a limit of 10 per second.': (m) =>
      passed(m, 'gate') === said(m, 0) && passed(m, 'gate', m.story.at(0.9 * S)) === 0 && m.atUs <= 1.15 * S,
    'The limit is reached. Ten more requests arrive just after the window ends. How many are admitted?': (
      m,
    ) => isNear(passed(m, 'gate'), 10, 1),
    'A sliding window would reject them. A fixed window only counts requests since the last boundary.': (m) =>
      planOf(m, 'gate').limiter === 'fixed',
    'That is how a token bucket behaves: it gains one token every 100 ms.': always,
    'Each window has its own quota, regardless of the previous one.': (m) =>
      planOf(m, 'gate').limiter === 'fixed',
  },

  'load/three-gates': {
    'Run for 10 seconds': always,
    '{node} spreads 240 req/s. The limit is 50 req/s.': (m) =>
      m.node('users').plan.rate === 240 &&
      callOf(m, who(m), 'gate').to.length === 3 &&
      planOf(m, 'gate1').limit === 50,
    '{node} correctly admits {0} req/s, but so do the other two gateways.': (m) =>
      isMultiplied(m) && isNear(served(m, who(m), 3) / 6, said(m, 0), 5),
    '{node} receives {0} req/s, because the gateways do not share their counts.': (m) =>
      isMultiplied(m) && isNear(served(m, who(m), 3) / 7, said(m, 0), 5),
    'Each gateway admits 50 req/s. How many requests per second reach the service?': always,
    'That would require each gateway to know what the other two have admitted.': isMultiplied,
    'Each gateway enforces the limit, but only on its own traffic.': isMultiplied,
    'Each gateway receives 80 req/s and rejects everything above 50.': isMultiplied,
  },

  'load/polite-limiter': {
    'Send 20 requests at once': always,
    'Users send 20 requests within 20 ms. Each takes the gateway 1 ms to process.': (m) =>
      m.node(who(m)).plan.rate === 1_000 && planOf(m, 'gate').workUs === 1_000,
    '{node} admits request {request} but delays it by {waitUs:ms}. The leaky bucket releases one request every 100 ms.':
      (m) => delays(m) && box(m, who(m)).delayed.some(({ atUs }) => isNear(atUs - m.atUs, said(m, 1), 1)),
    'Request {request} is delayed by {waitUs:ms}, although {node} is idle.': (m) =>
      delays(m) && waiting(m, who(m)) === 0 && box(m, who(m)).workers.busy <= 1 && said(m, 1) > S,
    'All {0} requests succeed, but the mean latency is {1} ms.': (m) =>
      failed(m, 0, 4) === 0 &&
      box(m, 'gate').refused === 0 &&
      box(m, 'gate').served === said(m, 0) &&
      said(m, 1) > 500,
    'Twenty requests arrive together, and the burst size is 20. What happens to the last one?': (m) =>
      planOf(m, 'gate').burst === 20,
    'That requires nodelay. By default, a burst is accepted but released at the configured rate.': delays,
    'It waits for all earlier requests, which are released 100 ms apart.': delays,
    'Only requests beyond the burst size are rejected.': delays,
  },

  'load/stampede': {
    '{0} requests now wait at the cache, while the database runs just one query.': (m) =>
      cache(m).fills.k1!.waiting.length + 1 === said(m, 0) && box(m, 'db').workers.busy === 1,
    'The key never expires, and the hit rate stays near 100%.': (m) =>
      m.story.count('miss', ({ atUs }) => atUs > 3 * S) === 0,
    'The database runs one query. Meanwhile, everyone else still gets the cached value.': (m) =>
      box(m, 'db').workers.busy === 1 && cache(m).hits > cache(m, m.row - 20).hits,
    'With early refresh, each read has a small chance of recomputing the value before it expires. This read does.':
      (m) => cachePlan(m).beta === 1 && m.notes.some(({ code }) => code === 'refreshes'),
    'The first result refills the cache, and requests hit again.': (m) =>
      cache(m).hits > cache(m, m.row - 1).hits,
    'Another request misses before that query returns. The database starts the same query again.': (m) =>
      box(m, 'db').workers.busy === 2,
    'Another request misses too, but waits for the query that is already in flight.': (m) =>
      Object.values(cache(m).fills).some(({ waiting }) => waiting.length > 0),
    'Wait for the key to expire': always,
    'A cache keeps the result of a slow query under key k1. It served {0} requests in the last second, and the database none.':
      (m) =>
        isNear(cache(m).hits - cache(m, m.story.at(4.5 * S)).hits, said(m, 0)) &&
        box(m, 'db').came === box(m, 'db', m.story.at(4.5 * S)).came,
    'The key’s time to live (TTL) expires. The next request misses, so {node} queries the database, which takes 500 ms.':
      (m) =>
        cache(m).missed?.why === 'stale' &&
        cache(m).missed?.n === said(m, 0) &&
        planOf(m, 'db').workUs === 500_000,
    '{node} is running ten copies of the same query, with 40 more queued. It starts rejecting requests.': (
      m,
    ) => box(m, who(m)).workers.busy === 10 && waiting(m, who(m)) === 40,
    '{node} received {0} queries for one key, and {1} user requests failed: they were rejected or waited too long.':
      (m) =>
        isNear(box(m, who(m)).came - box(m, who(m), m.story.at(5.5 * S)).came, said(m, 0), 3) &&
        isNear(
          m.story.count('gaveUp', ({ atUs }) => atUs > 5.5 * S),
          said(m, 1),
        ),
    'Recomputing the value takes 500 ms. How many queries does the database receive for it?': (m) =>
      planOf(m, 'db').workUs === 500_000,
    'That requires request coalescing. This cache sends a query for every miss.': isEmptyOf,
    'The other queries arrive too, and wait in the queue until it is full.': isEmptyOf,
    'Every request in those 500 ms misses the cache.': isEmptyOf,
  },

  'load/cold-cache': {
    'The response to request {request} is too late for its user, but {node} stores it for the next one.': (
      m,
    ) => entryOf(cache(m).entries, said(m, 1)) !== null && m.notes.some(({ code }) => code === 'tooLate'),
    'Restart the cache': always,
    '{node} serves {0}% of 150 req/s. The database receives {1} req/s and can handle 40.': (m) =>
      m.node('users').plan.rate === 150 &&
      said(m, 0) >= 60 &&
      said(m, 1) < 40 &&
      planOf(m, 'db').workUs === S / 40,
    '{node} restarts empty, so every request now goes to the database.': (m) =>
      cache(m).entries.list.length === 0,
    'The database takes over a second to answer request {request}. {node} has already timed out and discards the value.':
      (m) =>
        callOf(m, who(m), 'db').timeoutUs === S &&
        m.notes.every(({ code }) => code !== 'fillsLate') &&
        !m.story.follows('coldStart'),
    '{node} receives {0} req/s and responds too late, so the cache never warms up.': (m) =>
      said(m, 0) > 100 && failed(m, 42, 50) > 0.85,
    'The cache is back up, but empty. When does the service recover?': (m) =>
      cache(m).entries.list.length === 0,
    'The database can handle 40 req/s and now receives far more.': isOverloaded,
    'Only responses that beat the timeout fill the cache, and the database queue soon makes all of them late.':
      isOverloaded,
    'The empty cache overloads the database, and the overloaded database cannot fill the cache.':
      isOverloaded,
  },

  'load/write-policies': {
    'The second write also goes straight to db. When the cache crashes after it, version 2 is safe.': (m) =>
      isDown(m) && m.node('db').memory.versions.k1 === 2,
    'The second write also waits for db, and takes {tookMs} ms.': (m) =>
      versions(m).stored === 2 && tookAsSaid(m, 'writer'),
    'Follow the write': always,
    'writer updates key k1. There is a fast cache and a durable database. Which must have the write before writer gets an OK?':
      (m) => lastOf(m, 'writer').outcome === 'pending',
    'Write-through: the cache waits until db has stored the write, so it takes {tookMs} ms.': (m) =>
      cachePlan(m).policy === 'through' && versions(m).stored === 1 && tookAsSaid(m, 'writer'),
    'Cache-aside: api writes to db itself, then invalidates the cached key. The write takes {tookMs} ms.':
      writesDirectly(1),
    'The cache kept the new value too, so the next read is a hit.': (m) =>
      versions(m).cached === 1 && cache(m).hits === 1 && cache(m).misses === 0,
    'The next read misses, so api reads db and fills the cache. The read takes {tookMs} ms.': (m) =>
      missesWith(1)(m) &&
      tookAsSaid(m, 'reader') &&
      cache(m, m.story.intervention('crash 1')! - 1).entries.list.length === 1,
    'The cache crashes and loses its contents.': isDown,
    'After the restart, a read misses and gets the new value from db. Nothing was lost.': missesWith(1),
    'The cache switches to write-back. It acknowledges a second write, version 2, in {tookMs} ms. db will get it one second later.':
      (m) => cache(m).unsaved.length === 1 && versions(m).stored === 1 && tookAsSaid(m, 'writer'),
    'reader already sees the second write. The entry is dirty: the cache has the only copy until it flushes it to db.':
      (m) => cache(m).unsaved.length === 1 && cache(m).hits === 1 && versions(m).stored === 1,
    'The cache crashes again.': isDown,
    'After the restart, reader gets version 1 from db. Version 2 was acknowledged, and is lost.': (m) =>
      missesWith(1)(m) && losesSecondWrite(m),
    'reader gets the second write from db. The cache never had the only copy.': (m) =>
      missesWith(2)(m) && cachePlan(m).policy !== 'back',
    'The cache will crash again in 300 ms. What does a read return after the restart?': (m) =>
      isNear(m.trace.atUs(m.story.intervention('crash 2')!) - m.atUs, 300_000, 20_000),
    'The cache flushes a write after one second, and it crashes before that.': (m) =>
      cachePlan(m).saveUs === S && losesSecondWrite(m),
    'db never receives the second write, so it returns what it has.': losesSecondWrite,
    'Neither db nor the restarted cache knows that a write is missing.': (m) => m.story.count('gaveUp') === 0,
  },

  'load/late-fill': {
    'The cache fetches version 1, and agrees with the database again.': (m) =>
      versions(m).cached === 1 && versions(m).stored === 1,
    'But the stale value soon expires, and a third read misses.': (m) => cache(m).missed?.why === 'stale',
    'The TTL is now 600 ms instead of a minute. The same race happens, and reader gets stale version 0.': (
      m,
    ) => versions(m).cached === 0 && versions(m).stored === 1 && cachePlan(m).ttlUs === 600_000,
    'The cache invalidates k1, which means deleting its copy. It has none yet, so nothing changes. writer gets an OK.':
      (m) => versions(m).cached === null && lastOf(m, 'writer').outcome === 'ok',
    'The network recovers, but the response with version 0 is still on its way.': (m) =>
      versions(m).cached === null,
    'The delayed response arrives with version {version}. {node} has seen version {latest}, so it passes the response on without storing it.':
      (m) => versions(m).cached !== said(m, 1) && versions(m).stored === said(m, 2),
    'Read, write, and read again': always,
    'reader asks for key k1, which is not cached yet. The database has version 0.': (m) =>
      versions(m).cached === null,
    '{node} misses and queries the database. The response will be delayed in the network.': (m) =>
      cache(m).misses === 1 && m.story.intervention('slow') !== null,
    'Meanwhile, writer updates the key, and {node} stores version {version}.': (m) =>
      versions(m).stored === said(m, 1),
    'The delayed response arrives with version {version}. {node} stores it, although version {latest} has replaced it.':
      (m) => versions(m).cached === said(m, 1) && versions(m).stored === said(m, 2),
    'reader reads again and gets stale version {0} from {node}. The database has version {1}.': (m) =>
      versions(m).cached === said(m, 0) && versions(m).stored === said(m, 1),
    'This write will invalidate the key in the cache. What does the next read return?': (m) =>
      versions(m).stored === 1,
    'The first read’s response is still in flight, and it restores the old value after the invalidation.': (
      m,
    ) => m.story.first('keepsOld') !== null,
    'The delayed response fills the cache with the old value, which stays until its TTL expires.': (m) =>
      cachePlan(m).ttlUs === 60 * S && m.story.first('keepsOld') !== null,
    'This cache does not compare versions. It stores whichever response arrives last.': (m) =>
      m.story.first('keepsOld') !== null,
  },
}
