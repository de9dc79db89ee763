// What the lessons on leader election and on service chains say, sentence by sentence.

import { busyUsAt } from '../../sims/load/model/servers/work.ts'
import { always, type Fact, type Facts, type Moment } from './facts.ts'
import { box, callOf, failed, isNear, planOf, said, took, who } from './loadMoments.ts'

const S = 1_000_000
const SERVERS = ['api1', 'api2', 'api3']
const SERVICES = ['web', 'orders', 'stock', 'billing']

const busyPercent = (m: Moment, id: string) => (100 * busyUsAt(box(m, id).workers, m.atUs)) / m.atUs
const leaders = (m: Moment) => SERVERS.filter((id) => box(m, id)?.lease?.term).join()
const areOthersUp: Fact = (m) => m.node('api2').up && m.node('api3').up
const failsAtApi1Only: Fact = (m) =>
  m.story.count('timedOut', ({ node, fields }) => node === 'lb' && fields.server !== 'api1') === 0 &&
  isNear(failed(m, 5.2, 6.2), 1 / 3, 0.05)

/** How long the node's planned fault lasts. */
function lastsUs({ story, trace }: Moment, node: string, start: string, end: string): number {
  return (
    trace.atUs(story.intervention(`${node} ${end}`)!) - trace.atUs(story.intervention(`${node} ${start}`)!)
  )
}

const stalls = (node: string) => (m: Moment) =>
  m.node(node).paused && [...SERVICES, node].every((id) => lastsUs(m, id, 'stalls', 'resumes') === 120_000)
const areUp99Percent: Fact = (m) =>
  m.story.endUs === 20 * S &&
  [...SERVICES, 'monolith'].every((id) => lastsUs(m, id, 'crashes', 'restarts') === 200_000)
const isOnlyOneDown = (node: string) => (m: Moment) => SERVICES.every((id) => m.node(id).up === (id !== node))
const succeed = (percent: number) => (m: Moment) => isNear(100 - 100 * failed(m, 0, 20), percent, 0.5)

export const facts: Readonly<Record<string, Facts>> = {
  'load/leader-vs-balancer': {
    'Run the traffic': always,
    'lb spreads 30 req/s over three servers, round robin.': (m) =>
      m.node('users').plan.rate === 30 && callOf(m, 'lb', 'api').choose === 'turns' && leaders(m) === '',
    'api1 has acquired a lease in db, which makes it the leader. lb sends it every request.': (m) =>
      leaders(m) === 'api1' && box(m, 'lb').calls[0]!.servers[0]!.asked === box(m, 'lb').came,
    'Each server is about {busy}% busy. All three write to the same record, without coordinating.': (m) =>
      SERVERS.every((id) => isNear(busyPercent(m, id), said(m, 0)) && box(m, id).calls[0]!.good > 0) &&
      m.story.count('writes', ({ fields }) => fields.key !== 1) === 0,
    'The leader is the only writer, and is {busy}% busy. The two standbys add no capacity.': (m) =>
      isNear(busyPercent(m, 'api1'), said(m, 0)) && busyPercent(m, 'api2') + busyPercent(m, 'api3') === 0,
    'api1 crashes.': (m) => !m.node('api1').up,
    'lb still sends every third request to api1, and those time out. The others succeed.': (m) =>
      box(m, 'lb').calls[0]!.usable.length === 3 && failsAtApi1Only(m),
    'Every request fails. The standbys are healthy, but must wait for the lease to expire.': (m) =>
      failed(m, 5.2, 6.2) > 0.95 &&
      areOthersUp(m) &&
      planOf(m, 'api2').election !== undefined &&
      leaders(m) === '',
    'After {checks} failed health checks, lb takes api1 out of rotation.': (m) =>
      !box(m, 'lb').calls[0]!.usable.includes(0),
    'The 3 s lease has expired. {node} acquires it and becomes the leader.': (m) =>
      planOf(m, who(m)).election?.leaseUs === 3 * S && leaders(m) === who(m),
    'Requests succeed again. {failed} have failed since the crash.': (m) =>
      failed(m, 10, 12) === 0 && m.story.count('gaveUp', ({ atUs }) => atUs > 4 * S) === said(m, 0),
    'api1 is down, and lb does not know yet. How many requests fail until it finds out?': (m) =>
      !m.node('api1').up && box(m, 'lb').calls[0]!.usable.includes(0),
    'lb keeps using api1 until several health checks fail, and nobody retries.': (m) =>
      callOf(m, 'lb', 'api').fall > 1 && m.story.count('again') === 0,
    'Only the requests that are routed to api1 fail.': failsAtApi1Only,
    'api2 and api3 do not depend on api1, so they keep serving.': failsAtApi1Only,
  },

  'load/monolith-vs-services': {
    'Run the traffic': always,
    'Each request passes through four services and takes {meanMs} ms. The monolith gets no traffic yet.': (
      m,
    ) =>
      SERVICES.every((id) => box(m, id).served > 0) &&
      box(m, 'monolith').came === 0 &&
      isNear(m.node('users').memory.waitedUs / m.node('users').memory.inTime / 1000, said(m, 0)),
    'The monolith does the work of all four services in one process. A request takes {meanMs} ms.': (m) =>
      planOf(m, 'monolith').workUs === SERVICES.reduce((sum, id) => sum + planOf(m, id).workUs, 0) &&
      took(m, 0, 2, said(m, 0) * 1000),
    'web stalls for 120 ms, as in a garbage collection pause. Every process will do that once.':
      stalls('web'),
    'The monolith stalls for 120 ms, once, like each of the services.': stalls('monolith'),
    'billing is the fourth service to stall. Each stall holds up the whole chain.': stalls('billing'),
    'web crashes. Every process is down for 200 ms of this 20 s run, so each is 99% available.': (m) =>
      isOnlyOneDown('web')(m) && areUp99Percent(m),
    'The monolith crashes and is down for 200 ms. No other crash affects its requests.': (m) =>
      !m.node('monolith').up && areUp99Percent(m) && failed(m, 0, 17) === 0,
    'billing is the fourth service to crash. The other three are up, but cannot finish a request without it.':
      isOnlyOneDown('billing'),
    'Only 96% of requests succeed. Availabilities multiply along the chain: 0.99 × 0.99 × 0.99 × 0.99.':
      succeed(96),
    'Successful requests have a p50 of {p50} ms, but a p99 of {p99} ms. Four stalls delay more than 1% of them.':
      (m) => took(m, 0, 3, said(m, 0) * 1000) && said(m, 1) > 2 * said(m, 0) && said(m, 1) < said(m, 0) + 130,
    '99% of requests succeed. p50 latency is {p50} ms, and p99 is {p99} ms.': (m) =>
      succeed(99)(m) && took(m, 0, 3, said(m, 0) * 1000),
    'Each of the four services is up 99% of the time. What share of requests succeeds?': areUp99Percent,
    'That takes redundancy. These services cannot stand in for each other.': always,
    'That would require all four to be down at the same time, and never separately.': always,
    'A request needs all four, so their downtimes add up.': succeed(96),
  },
}
