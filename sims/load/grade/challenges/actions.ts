// The conditions, drills and design text that the challenges with actions share.

import type { ActionId } from '../../../../src/design/actions.ts'
import { actionOf } from '../../../../src/design/operations.ts'
import { S } from '../../../../src/kit/util/time.ts'
import { designText, parseBuiltIn } from '../../compile/builtIn.ts'
import type { Challenge, Drill, FixedFlow, Limit, Requirement } from '../challenge.ts'
import type { Prompt } from '../prompts/prompt.ts'

function listFixedFlows({ design }: Prompt): FixedFlow[] {
  return parseBuiltIn(design).flows!.map((flow) => {
    const { rate, keys } = flow.options
    return {
      name: flow.name,
      action: actionOf(flow)!,
      rate: Number(rate),
      ...(keys && { keys: Number(keys) }),
    }
  })
}

/** The drills are far shorter than the default timers of queues and logs. */
export function conditionsOf(
  prompt: Prompt,
): Pick<Challenge, 'flows' | 'workload' | 'sample' | 'sessionUs' | 'visibilityUs'> {
  const flows = listFixedFlows(prompt)
  const { sample } = parseBuiltIn(prompt.design)
  return {
    flows,
    workload: `users: users [rate=${flows.reduce((sum, { rate }) => sum + rate, 0)}/s, keys=none]`,
    ...(sample && { sample }),
    sessionUs: 2 * S,
    visibilityUs: 2 * S,
  }
}

/**
 * A sampled server needs dozens of requests to notice that its load has changed, which takes seconds at these rates. A
 * drill that tests capacity therefore runs at its peak from the start.
 */
export function peak(text: string, factor: number, seconds: number, action?: ActionId): Drill {
  return { text, warmupS: 0, seconds, faults: [{ kind: 'traffic', factor, ...(action && { action }) }] }
}

export const LOST_RESPONSES: Drill = {
  text: 'A service does its work, but 5% of its responses are lost.',
  seconds: 4,
  faults: [{ kind: 'lostResponses', share: 0.05, target: 'api', isWhole: true }],
}

export const BROKER_LOSS: Drill = {
  text: 'A Kafka broker is destroyed, with its disk, just after it acknowledges a record.',
  warmupS: 1,
  seconds: 6,
  faults: [{ kind: 'destroy', target: 'log' }],
}

export const NO_LOST_RECORDS: Limit = { metric: 'lostRecords', max: 0 }
const NO_MISSING_RESULTS: Limit = { metric: 'missingResults', max: 0 }

export function cacheLoss(limits: readonly Limit[], action?: ActionId): Requirement {
  return {
    id: 'cache',
    title: 'Cache loss',
    goal: 'Stay correct when a cache restarts empty',
    drill: {
      text: 'Every server of a cache crashes, and restarts empty half a second later.',
      seconds: 4,
      faults: [
        { kind: 'crash', target: 'cache', isWhole: true, atS: 0.5, forS: 0.5, ...(action && { action }) },
      ],
    },
    limits,
  }
}

/** The drills for the parts that a design may add around a claim: several steps, a queue, a broker and a cache. */
export function claimDrills(exclusive: Limit, exhaustive: Limit): Requirement[] {
  return [
    {
      id: 'repeat',
      title: 'Half-finished requests',
      goal: 'Safely repeat a request that failed after its write',
      drill: {
        text: 'For half a second, a database applies writes but loses 20% of its responses, and push fails.',
        seconds: 6,
        faults: [
          { kind: 'lostResponses', share: 0.2, target: 'database', isWhole: true, forS: 0.5 },
          { kind: 'errors', share: 1, target: { name: 'push' }, isWhole: true, forS: 0.5 },
        ],
      },
      limits: [exclusive, exhaustive, NO_MISSING_RESULTS],
    },
    {
      id: 'broker',
      title: 'Broker loss',
      goal: 'Process every accepted request after the loss of a Kafka broker',
      drill: BROKER_LOSS,
      limits: [NO_MISSING_RESULTS, exclusive, { metric: 'errorRate', max: 0.05, afterS: 4.5 }],
    },
    cacheLoss([exclusive]),
  ]
}

export function failover(action: ActionId): Drill {
  return {
    text: 'A database’s replicas fall half a second behind. Then its primary is destroyed, with its disk.',
    seconds: 4.5,
    faults: [{ kind: 'failover', target: 'database', action, forS: 0.5 }],
  }
}

export const describeScaleOut = (load: string, servers: number): string =>
  `A server handles 2,000 req/s, and should stay under 70% of that. For ${load}, give api ${servers} servers, behind a load balancer.`

export const SEMI_SYNC = 'replication=semi-sync, replicas=2'
export const ASYNC = 'replication=async, replicas=2'
export const RAFT = 'replication=raft'

export const service = (name: string, count: number): string => `${name}: service * ${count}`
export const database = (options: string, name = 'db'): string => `${name}: database [${options}]`

/** Design text with a balancer in front of `api`, and retrying clients. Each of `paths` continues a flow from "users -> lb -> ". */
export function behindBalancer(
  prompt: Prompt,
  declarations: readonly string[],
  paths: readonly string[],
): string {
  const flows = listFixedFlows(prompt).map(
    ({ name, action, rate, keys }, i) =>
      `flow ${JSON.stringify(name)} from users [rate=${rate}/s, ${keys ? `keys=${keys}, ` : ''}action=${action}] { users -> lb -> ${paths[i]} }`,
  )
  const { sample } = parseBuiltIn(prompt.design)
  return designText(`
    ${sample ? `sample 1:${sample}` : ''}
    users: users
    lb: balancer
    ${declarations.join('\n')}
    users -> lb [timeout=600ms, retries=2] -> api [timeout=550ms]
    ${flows.join('\n')}`)
}
