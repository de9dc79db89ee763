// Divides a challenge's fixed traffic among a design's flows. A design chooses the paths, but not the request rate, the
// share of writes or the keys.

import type { Flow, Hop } from '../../../src/design/design.ts'
import { divideRate, rateOf } from '../../../src/design/flowRates.ts'
import {
  type Component,
  type Design,
  findComponent,
  isQueueKind,
  labelOf,
  type Options,
  type Result,
} from '../../../src/design/index.ts'
import { actionOf } from '../../../src/design/operations.ts'
import { FLOW_DEFAULTS, FLOW_OPTIONS } from '../../../src/design/options/flows.ts'
import { isSameJson } from '../../../src/kit/index.ts'
import { connectionOf, reachableHops } from '../compile/flowCalls.ts'
import { describeOption } from './optionText.ts'
import { listUsers } from './roles.ts'
export interface FixedFlows {
  readonly flows: readonly Flow[]
  readonly overrides: readonly string[]
}

/** The design's users must already have the challenge's options. */
export function fixFlows(design: Design): Result<FixedFlows> {
  const written = design.flows!
  const acting = written.find(actionOf)
  if (acting)
    return {
      ok: false,
      error: `This challenge sends only plain reads and writes. Remove the action and the other operations from the flow “${acting.name}”`,
    }
  const fixed = new Map<Flow, Flow>()
  for (const users of listUsers({ design })) {
    const own = written.filter((flow) => flow.from === users.name && reachableHops(design, flow).length > 0)
    if (own.length === 0)
      return {
        ok: false,
        error: `No flow carries the requests from ${labelOf(users)}. Add a flow that starts there`,
      }
    for (const [i, flow] of divideTraffic(design, users, own).entries()) fixed.set(own[i]!, flow)
  }
  const overrides = [...fixed].flatMap(([before, after]) => describeChanges(design, before, after))
  return { ok: true, value: { flows: written.map((flow) => fixed.get(flow) ?? flow), overrides } }
}

/** Reads go to the flows that read and writes to those that write, in proportion to their own rates. */
function divideTraffic(design: Design, { options }: Component, flows: readonly Flow[]): Flow[] {
  const ownRates = flows.map((flow) => (flows.some(rateOf) ? rateOf(flow) : 1))
  const shares = flows.map((flow) => writeShareOf(design, flow))
  const divide = (share: number, weights: readonly number[]) =>
    divideRate(Number(options.rate) * share, weights.some((weight) => weight > 0) ? weights : ownRates)
  const writes = divide(
    Number(options.writes),
    ownRates.map((rate, i) => rate * shares[i]!),
  )
  const reads = divide(
    1 - Number(options.writes),
    ownRates.map((rate, i) => rate * (1 - shares[i]!)),
  )
  return flows.map((flow, i) => {
    const rate = round(reads[i]! + writes[i]!)
    const share = rate === 0 ? shares[i]! : round(writes[i]! / rate)
    // A request with a write step is never checked for stale reads, so such a step could hide them.
    const hops = reads[i] === 0 ? flow.hops : flow.hops.map(withoutForcedWrite)
    // So could writes that never touch the keys that are read.
    const { newKeys = false } = options
    const keyChoice = (flow.options.newKeys ?? false) !== newKeys && { newKeys }
    return {
      ...flow,
      hops,
      options: { ...flow.options, rate, writes: share, keys: options.keys!, ...keyChoice },
    }
  })
}

function round(value: number): number {
  return Number(value.toFixed(4))
}

function withoutForcedWrite(hop: Hop): Hop {
  const { operation, ...plain } = hop
  return operation === 'write' ? plain : hop
}

/** A flow that waits for a write to a database is all writes. A side effect, such as counting a click, is not enough. */
function writeShareOf(design: Design, flow: Flow): number {
  const kindOf = (name: string) => findComponent(design, name)!.kind
  const hops = flow.hops.filter(
    (hop) => !connectionOf(design, hop)?.isAsync && !isQueueKind(kindOf(hop.from)),
  )
  const isWrite = ({ to, operation }: Hop) => operation === 'write' && kindOf(to) === 'store'
  return reachableHops(design, { ...flow, hops }).some(isWrite)
    ? 1
    : Number(flow.options.writes ?? FLOW_DEFAULTS.writes)
}

function describeChanges(design: Design, before: Flow, after: Flow): string[] {
  const was: Options = { ...FLOW_DEFAULTS, ...before.options, writes: writeShareOf(design, before) }
  const is: Options = { ...FLOW_DEFAULTS, ...after.options }
  const changed = FLOW_OPTIONS.filter(({ key }) => was[key] !== is[key])
  const list = (values: Options) => changed.map((spec) => describeOption(spec, values[spec.key]!)).join(', ')
  const flow = `The flow “${after.name}”`
  return [
    ...(changed.length === 0 ? [] : [`${flow} runs with ${list(is)} instead of ${list(was)}.`]),
    ...(isSameJson(before.hops, after.hops)
      ? []
      : [`${flow} carries reads, so its write steps use each request’s own operation.`]),
  ]
}

/** Gives `follower` copies of the flows of `leader`, in place of its own. */
export function copyFlows(flows: readonly Flow[], leader: string, follower: string): Flow[] {
  const copies = flows
    .filter(({ from }) => from === leader)
    .map((flow) => {
      const name = `${flow.name} (${follower})`
      return { ...renameUsers(flow, (each) => (each === leader ? follower : each)), name }
    })
  return [...flows.filter(({ from }) => from !== follower), ...copies]
}

export function renameUsers(flow: Flow, rename: (name: string) => string): Flow {
  return {
    ...flow,
    from: rename(flow.from),
    hops: flow.hops.map((hop) => ({ ...hop, from: rename(hop.from) })),
  }
}
