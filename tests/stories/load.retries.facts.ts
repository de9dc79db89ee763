// What the stories of load say of retries, deadlines, circuit breakers and pools, sentence by sentence.

import { activeJobCount } from '../../sims/load/model/servers/jobs.ts'
import { always, type Facts, type Moment } from './facts.ts'
import {
  box,
  callOf,
  comeAndCan,
  failed,
  isNear,
  nearlyAllAnswered,
  planOf,
  queuesAsSaid,
  said,
  succeedsAsSaid,
  waiting,
  who,
} from './loadMoments.ts'

const S = 1_000_000

const hangs = (m: Moment) => planOf(m, who(m)).hangs
const isWell = (m: Moment) => !planOf(m, 'db').hangs

/** What came to a box, or was answered by it, since that second. */
function since(m: Moment, id: string, second: number, what: 'came' | 'served'): number {
  return box(m, id)[what] - box(m, id, m.story.at(second * S))[what]
}

/** More retries come than new requests, or as many. */
const allRetry = ({ story }: Moment) => story.count('again', ({ atUs }) => atUs > 20 * S) > 0

export const facts: Readonly<Record<string, Facts>> = {
  'load/stays-down': {
    'Now {success}% of requests succeed.': succeedsAsSaid(25, 35),
    'While db hangs, clients retry as before. But the full queue rejects them, so the backlog stays at 50.': (
      m,
    ) => hangs(m) && waiting(m, 'db') === 50,
    'db does useful work again, and {success}% of requests succeed.': succeedsAsSaid(30, 35),
    'Now db checks deadlines: it drops requests whose clients have given up. The queue falls to {waiting}.': (
      m,
    ) => queuesAsSaid(m) && box(m, 'db').expired > 500,
    'Nine seconds after the hang ends, {waiting:number} requests are still queued, and requests still time out.':
      (m) => queuesAsSaid(m) && isWell(m) && failed(m, 16, 24) > 0.9,
    'The long queue is back, but clients have a retry budget: one retry per ten successes. While db hangs, they exhaust it.':
      (m) => callOf(m, 'users', 'db').budget === 0.1 && box(m, 'users').calls[0]!.tokens < 1_000,
    'db is working on requests whose clients gave up long ago. New ones join a queue of {waiting:number} and time out too.':
      queuesAsSaid,
    'Now requests keep timing out, and each is retried once. The load doubles: this is retry amplification.':
      (m) => m.story.count('timedOut', ({ atUs }) => atUs > 9 * S && atUs <= 10 * S) > 150,
    '{node} drops the expired requests without processing them.': (m) =>
      box(m, 'db').expired > box(m, 'db', m.row - 1).expired,
    'The retry budget is exhausted. Only successful calls refill it, so clients stop retrying.': (m) =>
      box(m, 'users').calls[0]!.tokens < 1_000,
    'Hang the database for 10 seconds': always,
    'The database can handle 150 req/s, and traffic averages 140. Nearly all requests succeed. Can it survive a short fault?':
      (m) => comeAndCan(m, 'db', 140, 150) && nearlyAllAnswered(4)(m),
    '{node} hangs: it accepts requests but does not process them.': hangs,
    'A request times out after one second, and the client retries. The original stays in the queue, as a red ring.':
      (m) => m.notes.some(({ code, params }) => code === 'timedOut' && params[0] === said(m, 0)),
    '{node} has recovered, with {0:number} requests in its queue.': (m) =>
      isWell(m) && isNear(waiting(m, 'db'), said(m, 0)),
    'The outage sustains itself. In 10 seconds, {node} answered {0:number} requests, all too late, while {1:number} more arrived.':
      (m) =>
        failed(m, 25, 35) > 0.9 &&
        isNear(since(m, 'db', 25, 'served'), said(m, 0)) &&
        isNear(since(m, 'db', 25, 'came'), said(m, 1)) &&
        said(m, 1) > 1.7 * 1_400,
    'db has recovered and runs at full speed. When do requests succeed again?': (m) =>
      comeAndCan(m, 'db', 140, 150),
    'New requests queue behind the backlog and time out before db reaches them.': (m) =>
      waiting(m, 'db') > 150,
    'The queue never drains, because retries double the load.': allRetry,
    'Every request times out and is retried, which keeps the load above the capacity of db.': allRetry,
  },

  'load/backoff-not-enough': {
    '{node} drops the expired requests without processing them.': (m) =>
      box(m, 'db').expired > box(m, 'db', m.row - 1).expired,
    'The retry budget is exhausted. Only successful calls refill it, so clients stop retrying.': (m) =>
      box(m, 'users').calls[0]!.tokens < 1_000,
    'Hang the database for 10 seconds': always,
    '{node} hangs for ten seconds. Requests time out after one second.': (m) =>
      hangs(m) && callOf(m, 'users', 'db').timeoutUs === S,
    'Request {request} is retried after a random backoff of up to one second. This jitter spreads retries out.':
      (m) => callOf(m, 'users', 'db').backoffUs === S && callOf(m, 'users', 'db').jitter,
    '{node} has recovered. It can handle 150 req/s, and new traffic averages 140.': (m) =>
      isWell(m) && comeAndCan(m, 'db', 140, 150),
    '{node} receives {0} req/s and answers all of them too late. Backoff only postponed the retries.': (m) =>
      failed(m, 25, 35) > 0.85 && isNear(since(m, 'db', 25, 'came') / 10, said(m, 0)) && allRetry(m),
    'db has recovered, and retries use backoff and jitter. When do requests succeed again?': (m) =>
      isWell(m) && callOf(m, 'users', 'db').jitter,
    'Backoff buys db one second at most. After that, the retry rate is the same as without it.': allRetry,
    'Every request that times out is still sent twice, which exceeds the capacity of db.': allRetry,
    'The retries are already spread out, but they still double the load.': allRetry,
  },

  'load/ten-seconds': {
    '{node} drops the expired requests without processing them.': (m) =>
      box(m, 'db').expired > box(m, 'db', m.row - 1).expired,
    'Hang the database for 10 seconds': always,
    '{node} can handle 30 req/s and receives 28. Every request succeeds.': (m) =>
      comeAndCan(m, 'db', 28, 30) && failed(m, 0, 4) === 0,
    '{node} hangs for ten seconds. Clients time out after one second, but their requests stay queued.': hangs,
    '{node} has recovered with a backlog of {0} requests, and 28 more arrive every second.': (m) =>
      isWell(m) && isNear(waiting(m, 'db'), said(m, 0)),
    'A minute later, {0} requests are still queued. {node} has only 2 req/s of spare capacity.': (m) =>
      isNear(waiting(m, 'db'), said(m, 0)) && comeAndCan(m, 'db', 28, 30),
    'Requests finally succeed again, {0} seconds after db recovered.': (m) =>
      failed(m, 15 + said(m, 0), 20 + said(m, 0)) < 0.5 && failed(m, 15, 10 + said(m, 0)) > 0.95,
    'db has recovered. How long until requests succeed again?': isWell,
    'New requests queue behind the backlog from the outage.': (m) => waiting(m, 'db') > 30,
    'That would be true at 50% utilization, but new traffic takes 28 of the 30 req/s.': (m) =>
      comeAndCan(m, 'db', 28, 30),
    'A backlog of about 280 requests drains at only 2 req/s.': (m) =>
      comeAndCan(m, 'db', 28, 30) && isNear(waiting(m, 'db'), 280, 15),
  },

  'load/three-layers': {
    'Follow the request': always,
    'A user sends one request. web calls orders, orders calls stock, and stock calls db.': (m) =>
      m.operations.length === 1 &&
      [callOf(m, 'web', 'orders'), callOf(m, 'orders', 'stock'), callOf(m, 'stock', 'db')].every(
        ({ optional }) => !optional,
      ),
    '{server} returns an error, so {node} retries: attempt {attempt} of 4.': (m) =>
      box(m, who(m, 1)).failed === 1 && callOf(m, who(m), who(m, 1)).tries === 4,
    '{server} gives up after 4 attempts. {node} retries, so {server} starts over.': (m) =>
      box(m, 'db').came === 4 && box(m, who(m, 1)).failed === 1,
    '{node} retries too, so {server} and stock repeat all of their attempts.': (m) =>
      box(m, who(m, 1)).failed === 1 && who(m, 1) === 'orders',
    'The user gets an error. This one request called stock {1:times} and db {0:times}.': (m) =>
      m.operations[0]!.outcome === 'fail' &&
      box(m, 'db').came === said(m, 0) &&
      box(m, 'stock').came === said(m, 1),
    'db has received four calls so far. How many will this one user request cause in total?': (m) =>
      box(m, 'db').came === 4,
    'Those four came from a single call to stock, which orders is now retrying.': (m) =>
      box(m, 'stock').failed === 1,
    'Attempts multiply across layers instead of adding up: 4 × 4 × 4.': always,
    'web makes 4 attempts, orders makes 4 for each of those, and stock makes 4 for each of those.': (m) =>
      [callOf(m, 'web', 'orders'), callOf(m, 'orders', 'stock'), callOf(m, 'stock', 'db')].every(
        ({ tries }) => tries === 4,
      ),
  },

  'load/gave-up': {
    'Request {request} is past its deadline, so {node} drops it without doing the work.': (m) =>
      box(m, 'db').expired > box(m, 'db', m.row - 1).expired,
    'Run the traffic': always,
    'Users send 60 req/s through api to db, which can handle 50. Its queue starts to grow.': (m) =>
      comeAndCan(m, 'db', 60, 50),
    'Request {request} times out after {waitUs:ms}. Neither api nor db knows that the client gave up.': (m) =>
      said(m, 2) >= callOf(m, 'users', 'api').timeoutUs && !callOf(m, 'users', 'api').deadline,
    'api responds to request {request} after the client has timed out, so the work was wasted.': (m) =>
      m.story.first('gaveUp', ({ params }) => params[0] === said(m, 0))!.row < m.row,
    '{node} processed {0} requests in the last 10 seconds, and {1} of them met the client’s deadline.': (m) =>
      isNear(since(m, 'db', 10, 'served'), said(m, 0)) && failed(m, 10, 20) > 0.85 && said(m, 1) < 60,
    'db receives 60 req/s and can handle 50. How many requests per second will succeed?': (m) =>
      comeAndCan(m, 'db', 60, 50),
    'db does process 50 req/s, but it takes the oldest ones, which have already timed out.': (m) =>
      planOf(m, 'db').order === 'oldest',
    'The queue keeps growing, so soon every request waits longer than its timeout.': (m) =>
      failed(m, 10, 20) > 0.85,
    'The queue grows until every request times out before db reaches it.': (m) => failed(m, 10, 20) > 0.85,
  },

  'load/breaker-too-wide': {
    '{node} opens the circuit breaker for the failing shard only. Calls to that shard now fail fast.': (m) =>
      box(m, 'api').calls[0]!.breakers.filter(({ state }) => state === 'open').length === 1 && !isOpen(m),
    'Hang one shard': always,
    '{node} routes each request by key to one of ten shards. Nearly all requests succeed.': (m) =>
      callOf(m, 'api', 'shard').choose === 'key' && nearlyAllAnswered(2)(m),
    '{node} hangs. It serves 10% of the requests.': (m) =>
      hangs(m) && callOf(m, 'api', 'shard').to.length === 10,
    'The failure rate reaches 10%, so {node} opens its circuit breaker and rejects calls to every shard.': (
      m,
    ) => callOf(m, 'api', 'shard').breakAt === 0.1 && isOpen(m) && box(m, 'api').calls[0]!.bad >= 10,
    'The circuit breaker becomes half-open: {node} allows 10 probe requests to test for recovery.': (m) =>
      box(m, 'api').calls[0]!.breakers.some(({ state }) => state === 'half') &&
      callOf(m, 'api', 'shard').probes === 10,
    'Only {0}% of requests succeeded in the last 6 seconds, although nine of ten shards are healthy.': (m) =>
      isNear(100 * (1 - failed(m, 8, 14)), said(m, 0), 4) &&
      m.story.nodes.filter(({ id, plan }) => id.startsWith('shard') && plan.hangs === true).length === 1,
    'shard4 hangs, and the circuit breaker is open. Which requests succeed now?': (m) =>
      isOpen(m) && planOf(m, 'shard4').hangs,
    'The circuit breaker counts errors across all shards and cannot tell which one failed.': (m) =>
      box(m, 'api').calls[0]!.breakers.length === 1,
    'An open breaker rejects everything, and one of its ten probes is likely to hit shard4 and reopen it.':
      always,
    'shard4 never responds, and an open circuit breaker rejects every call.': (m) =>
      planOf(m, 'shard4').hangs,
  },

  'load/hanging-friend': {
    'The threads are free again, and {success}% of requests succeed, without recommendations.': (m) =>
      succeedsAsSaid(9, 14)(m) && since(m, 'recs', 9, 'came') === 0,
    'Half of the recent calls failed, so shop’s breaker for recs has opened. shop sends recs nothing until a later test, or probe.':
      (m) =>
        callOf(m, 'shop', 'recs').breakAt === 0.5 &&
        m.told.fields?.state === 'open' &&
        since(m, 'recs', m.atUs / S - 1, 'came') === 0,
    'Instead of a bulkhead, shop has a circuit breaker, which counts failed calls. recs hangs, and still blocks {0} threads.':
      (m) => box(m, 'shop').calls.at(-1)!.active === said(m, 0),
    'Each call to recs now holds on to its thread. After 400 ms, {0} threads are blocked.': (m) =>
      box(m, 'shop').calls.at(-1)!.active === said(m, 0),
    'A request needs a worker only to compute. But it holds one of shop’s 20 threads throughout, even while waiting for another service.':
      (m) => planOf(m, 'shop').threads === 20,
    'Five requests fill the bulkhead and will time out. The rest skip recs, and succeed without recommendations.':
      (m) => box(m, 'shop').calls.at(-1)!.active === 5 && callOf(m, 'shop', 'recs').pool === 5,
    'Follow the requests': always,
    'A shop checks stock for every request. For 30% of them, it also asks recs for recommendations, which are optional.':
      (m) =>
        callOf(m, 'shop', 'stock').share === 1 &&
        callOf(m, 'shop', 'recs').share === 0.3 &&
        planOf(m, 'shop').threads === 20 &&
        nearlyAllAnswered(3)(m),
    '{node} hangs. shop waits one second before it gives up on a call. Users also give up after one second.':
      (m) =>
        hangs(m) && callOf(m, 'shop', 'recs').timeoutUs === S && callOf(m, 'users', 'shop').timeoutUs === S,
    '{0} threads in {node} are blocked on recs. The thread pool is exhausted, so all other requests queue.': (
      m,
    ) => activeJobCount(box(m, 'shop').jobs) === 20 && box(m, 'shop').calls.at(-1)!.active === said(m, 0),
    'Only 30% of requests call recs, but far more are failing now. Even requests that never call it time out, waiting for a thread.':
      (m) => callOf(m, 'shop', 'recs').share === 0.3 && failed(m, 8, 14) > 0.38,
    'recs is optional, and only 30% of requests call it. Which requests are affected when it hangs?': (m) =>
      callOf(m, 'shop', 'recs').optional && callOf(m, 'shop', 'recs').share === 0.3,
    'Each call to recs still blocks a thread until its one-second timeout.': (m) =>
      callOf(m, 'shop', 'recs').timeoutUs === S,
    '30 req/s that each block for one second need 30 threads, and shop has 20.': (m) =>
      planOf(m, 'shop').threads === 20,
    'Calls to recs occupy every thread, leaving none for other requests.': always,
  },
}

function isOpen(m: Moment): boolean {
  return box(m, 'api').calls[0]!.breakers.every(({ state }) => state === 'open')
}
