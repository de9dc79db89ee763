// Lesson: the same three servers, first all active and then with an elected leader. The lease lasts as long as three
// health checks, so both designs take about the same time to detect the crash. They differ in how many requests the
// crash affects.

import { boxPlan } from '../../../../src/design/plan.ts'
import { count, crash, MS, once, percent, share, withFields } from '../../../../src/kit/index.ts'
import { S } from '../../../../src/kit/util/time.ts'
import { nodesFromText, withDesign } from '../../compile/builtIn.ts'
import type { Scenario, Story } from '../../system.ts'
import { isMostlySuccessful, plan, requestStatsOf, serverStatsOf } from '../measure.ts'
import { failedRequests } from '../tradeoffRows.ts'

const design = (options: string) => `
  users: users [rate=30/s, writes=100%, keys=1, arrivals=evenly-spaced]
  lb: balancer
  api: service * 3 [workers=1, service-time=20ms, distribution=constant${options}]
  db: database
  users -> lb -> api -> db`
const SERVERS = ['api1', 'api2', 'api3']
const CRASH = 4
const END = 12
/** Requests sent after the crash hit their timeout during this window. */
const OUTAGE = [CRASH + 1.2, CRASH + 2.2] as const

/**
 * Builds an intervention that gives these nodes the configuration that they have in the design with leader election.
 */
function enableElection(name: string, ids: readonly string[]) {
  const node = nodesFromText(design(', leader-election, lease=3s')).find(({ id }) => id === ids[0])!
  return plan(name, 0, name, ids, node.plan!)
}

const electionChange = once(() => ({
  add: [enableElection('api to leader election', SERVERS), enableElection('lb to follow the leader', ['lb'])],
}))

/** The utilization of each server that did any work in the seconds before the crash. */
export function utilizations(story: Story): number[] {
  return SERVERS.map((id) => serverStatsOf(story, id, 1, CRASH - 1)?.busy ?? 0).filter((busy) => busy > 0)
}

const hasElection = (story: Story) => story.nodes.some((node) => boxPlan(node).election !== undefined)
const takeover = (story: Story) => story.first('acquires', ({ node }) => node !== 'api1', CRASH * S)
const removal = (story: Story) => story.first('takenOut', ({ fields }) => fields.server === 'api1', CRASH * S)

function normalOperation(story: Story, activeServers: number) {
  const busy = utilizations(story)
  return busy.length === activeServers && isMostlySuccessful(story, 1, CRASH - 1, 1)
    ? withFields({ row: story.at((CRASH - 1) * S) }, { busy: percent(Math.max(...busy)) })
    : null
}

function outage(story: Story, minShare: number, maxShare: number) {
  const failed = 1 - (requestStatsOf(story, ...OUTAGE)?.share ?? 1)
  return failed >= minShare && failed <= maxShare ? story.at(OUTAGE[1] * S) : null
}

const partialOutage = (story: Story) => outage(story, 0.28, 0.39)
const fullOutage = (story: Story) => (normalOperation(story, 1) === null ? null : outage(story, 1, 1))

function recovery(story: Story) {
  const failed = requestStatsOf(story, CRASH, END)?.failed ?? 0
  return failed > 0 && isMostlySuccessful(story, END - 2, END, 1)
    ? withFields({ row: story.at(END * S) }, { failed })
    : null
}

export const leaderVsBalancer: Scenario = withDesign(design(''), {
  id: 'load/leader-vs-balancer',
  sim: 'load',
  title: 'Leader election or load balancing?',
  blurb: 'Three servers share the work, or elect one to do all of it. Then a server crashes.',
  question: 'You run three servers. Should they all take requests, or only an elected leader?',
  learnt:
    'With load balancing, every server adds capacity and a crash affects only its share. But the work must be safe to run concurrently.',
  minutes: 3,
  seed: '1',
  settings: {},
  rules: [],
  interventions: [crash('crash', (CRASH * S) / MS, 'api1')],
  durationUs: END * S,
  opensAt: (story) => story.at(S),
  press: { label: 'Run the traffic', does: 'next' },
  beats: [
    {
      at: (story) => (hasElection(story) ? null : story.at(S)),
      say: 'lb spreads 30 req/s over three servers, round robin.',
      about: 'lb',
    },
    {
      at: (story) =>
        story.first('acquires', ({ atUs }) => atUs < S)?.node === 'api1' ? story.at(2 * S) : null,
      say: 'api1 has acquired a lease in db, which makes it the leader. lb sends it every request.',
      isForChangedRuns: true,
      about: 'api1',
    },
    {
      at: (story) => normalOperation(story, 3),
      say: 'Each server is about {busy}% busy. All three write to the same record, without coordinating.',
      about: 'api',
    },
    {
      at: (story) => normalOperation(story, 1),
      say: 'The leader is the only writer, and is {busy}% busy. The two standbys add no capacity.',
      isForChangedRuns: true,
      about: 'api1',
    },
    {
      at: (story) => story.intervention('crash'),
      say: 'api1 crashes.',
      about: 'api1',
    },
    {
      at: partialOutage,
      say: 'lb still sends every third request to api1, and those time out. The others succeed.',
      about: 'api1',
      why: 'The balancer learns about a crash only from its health checks. Until then, the dead server keeps its turn.',
    },
    {
      at: fullOutage,
      say: 'Every request fails. The standbys are healthy, but must wait for the lease to expire.',
      isForChangedRuns: true,
      about: 'api',
      why: 'A standby cannot tell a crashed leader from a slow one. Taking over early could create two writers.',
    },
    {
      at: (story) => (partialOutage(story) === null ? null : removal(story)),
      say: 'After {checks} failed health checks, lb takes api1 out of rotation.',
      about: 'api1',
    },
    {
      at: takeover,
      say: 'The 3 s lease has expired. {node} acquires it and becomes the leader.',
      isForChangedRuns: true,
      about: '{node}',
    },
    {
      at: recovery,
      say: 'Requests succeed again. {failed} have failed since the crash.',
      show: 'chart',
      about: 'figure: failed',
    },
  ],
  predict: {
    at: (story) => story.intervention('crash'),
    question: 'api1 is down, and lb does not know yet. How many requests fail until it finds out?',
    options: [
      { text: 'None', feedback: 'lb keeps using api1 until several health checks fail, and nobody retries.' },
      { text: 'About a third', feedback: 'Only the requests that are routed to api1 fail.' },
      { text: 'All of them', feedback: 'api2 and api3 do not depend on api1, so they keep serving.' },
    ],
    answer: (story) => (partialOutage(story) === null ? null : 1),
  },
  contrast: {
    say: 'This time, the servers elect a leader, and the other two stand by',
    get change() {
      return electionChange()
    },
    claims: [
      {
        text: 'With a single active server, a failover is a full outage',
        holds: (story) =>
          [fullOutage(story), takeover(story), recovery(story)].every((moment) => moment !== null),
        about: 'figure',
        show: 'chart',
      },
    ],
    tradeoff: {
      title: 'Load balancing adds capacity. Leader election gives you a single writer.',
      sides: [
        {
          name: 'Load balancing',
          chooseWhen: 'Any server can handle any request, as in a stateless API.',
          systems: 'Web servers behind nginx or HAProxy',
        },
        {
          name: 'Leader election',
          chooseWhen:
            'Only one server may act at a time, as with a scheduler. Add fencing tokens in case it pauses.',
          systems: 'Kubernetes scheduler and controller manager',
        },
      ],
      rows: [
        (story) => count('Servers writing to the record', utilizations(story).length),
        (story) => share('Utilization of the busiest server', Math.max(0, ...utilizations(story))),
        failedRequests,
      ],
      pictureAt: (story) => story.at((CRASH - 1) * S),
    },
  },
})
