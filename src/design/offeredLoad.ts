// The load that a design states. It decides the sample factor, so a change here changes stored runs.

import { MS, S } from '../kit/util/time.ts'
import type { Component, Design, Flow } from './design.ts'
import { FLOW_DEFAULTS } from './options/flows.ts'
import { USERS_OPTIONS } from './options/servers.ts'
import { defaultsOf } from './options/spec.ts'

export interface OfferedLoad {
  readonly users: Component
  /** Null for the users' own workload, and for their closed-loop requests. */
  readonly flow: Flow | null
  readonly isOpenLoop: boolean
  /** From all of the component's nodes together. */
  readonly perS: number
}

/** Closed-loop users also wait for each response, which is assumed to take this long. */
const RESPONSE_US = 10 * MS

export function closedLoopRateOf(people: number, thinkUs: number): number {
  return (people * S) / (thinkUs + RESPONSE_US)
}

export function listOfferedLoads({ components, flows }: Design): OfferedLoad[] {
  return components
    .filter(({ kind }) => kind === 'users')
    .flatMap((users) => {
      const { rate, concurrentUsers, thinkUs } = {
        ...defaultsOf(USERS_OPTIONS, users.options),
        ...users.options,
      }
      const closed = closedLoopRateOf(Number(concurrentUsers), Number(thinkUs))
      const own = (flows ?? []).filter(({ from }) => from === users.name)
      return [
        { flow: null, isOpenLoop: false, perS: closed },
        { flow: null, isOpenLoop: true, perS: flows === undefined ? Number(rate) : 0 },
        ...own.map((flow) => ({
          flow,
          isOpenLoop: true,
          perS: Number(flow.options.rate ?? FLOW_DEFAULTS.rate),
        })),
      ].map((load) => ({ ...load, users, perS: load.perS * users.count }))
    })
}

export function offeredRateOf(design: Design): number {
  return listOfferedLoads(design).reduce((sum, { perS }) => sum + perS, 0)
}
