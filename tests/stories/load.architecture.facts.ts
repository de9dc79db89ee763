// What the lessons on leader election and on service chains say, step by step.

import * as leaderVsBalancer from '../../sims/load/lessons/architecture/leaderVsBalancer.ts'
import { busyUsAt } from '../../sims/load/model/servers/work.ts'
import { always, type Fact, type Facts, type Moment, required } from './facts.ts'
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

export const facts: Facts = {
  'load/leader-vs-balancer': {
    steps: [
      (m) =>
        m.node('users').plan.rate === 30 && callOf(m, 'lb', 'api').choose === 'turns' && leaders(m) === '',
      (m) => leaders(m) === 'api1' && box(m, 'lb').calls[0]!.servers[0]!.asked === box(m, 'lb').came,
      (m) =>
        SERVERS.every((id) => isNear(busyPercent(m, id), said(m, 0)) && box(m, id).calls[0]!.good > 0) &&
        m.story.count('writes', ({ fields }) => fields.key !== 1) === 0,
      (m) =>
        isNear(busyPercent(m, 'api1'), said(m, 0)) && busyPercent(m, 'api2') + busyPercent(m, 'api3') === 0,
      (m) => !m.node('api1').up,
      required((m) => box(m, 'lb').calls[0]!.usable.length === 3 && failsAtApi1Only(m)),
      (m) =>
        failed(m, 5.2, 6.2) > 0.95 &&
        areOthersUp(m) &&
        planOf(m, 'api2').election !== undefined &&
        leaders(m) === '',
      required((m) => !box(m, 'lb').calls[0]!.usable.includes(0)),
      (m) => planOf(m, who(m)).election?.leaseUs === 3 * S && leaders(m) === who(m),
      required(
        (m) => failed(m, 10, 12) === 0 && m.story.count('gaveUp', ({ atUs }) => atUs > 4 * S) === said(m, 0),
      ),
    ],
    question: (m) => !m.node('api1').up && box(m, 'lb').calls[0]!.usable.includes(0),
    feedback: [
      (m) => callOf(m, 'lb', 'api').fall > 1 && m.story.count('again') === 0,
      failsAtApi1Only,
      failsAtApi1Only,
    ],
    atEnd: { 'All three servers write': ({ story }) => leaderVsBalancer.utilizations(story).length === 3 },
  },
  'load/monolith-vs-services': {
    steps: [
      (m) =>
        SERVICES.every((id) => box(m, id).served > 0) &&
        box(m, 'monolith').came === 0 &&
        isNear(m.node('users').memory.waitedUs / m.node('users').memory.inTime / 1000, said(m, 0)),
      (m) =>
        planOf(m, 'monolith').workUs === SERVICES.reduce((sum, id) => sum + planOf(m, id).workUs, 0) &&
        took(m, 0, 2, said(m, 0) * 1000),
      stalls('web'),
      stalls('monolith'),
      stalls('billing'),
      (m) => isOnlyOneDown('web')(m) && areUp99Percent(m),
      (m) => !m.node('monolith').up && areUp99Percent(m) && failed(m, 0, 17) === 0,
      isOnlyOneDown('billing'),
      required(succeed(96)),
      required(
        (m) =>
          took(m, 0, 3, said(m, 0) * 1000) && said(m, 1) > 2 * said(m, 0) && said(m, 1) < said(m, 0) + 130,
      ),
      (m) => succeed(99)(m) && took(m, 0, 3, said(m, 0) * 1000),
    ],
    question: areUp99Percent,
    feedback: [always, always, succeed(96)],
  },
}
