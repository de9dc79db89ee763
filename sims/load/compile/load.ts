// The load slider. It multiplies the users' traffic by a factor of its own, so that it combines with the faults that
// override their rate or spike a flow, and stays when those are healed.

import { MAX_TOTAL_RATE } from '../../../src/design/limits.ts'
import { closedLoopRateOf } from '../../../src/design/offeredLoad.ts'
import { type UsersPlan, usersPlan } from '../../../src/design/plan.ts'
import type { LiveNode } from '../../../src/design/support.ts'
import { type Command, formatThousands } from '../../../src/kit/index.ts'
import type { Load } from '../../../src/kit/pictures/flowPicture.ts'
import { arrivalRateOf, peopleOf, realPeopleOf, realRateOf, weightOf } from '../model/users/flows.ts'

/** The slider reaches from a tenth of the design's load to a thousand times it. */
const MAX_DIVISOR = 10
const MAX_FACTOR = 1_000

/** The load of the whole design, and then of each flow that has any. */
export function measureLoads(nodes: readonly LiveNode[], slice: number): readonly Load[] {
  const users = nodes.filter(({ process }) => process === 'users')
  const flows = users.flatMap((node) => Object.values(usersPlan(node).flows ?? {}).map(({ name }) => name))
  return [null, ...new Set(flows)].flatMap((flow) => measureLoad(users, flow, slice) ?? [])
}

/** Returns the command that brings the load to `value`, or an error message. */
export function planLoad(
  nodes: readonly LiveNode[],
  slice: number,
  value: number,
  flow: string | null,
): Command | string {
  const load = measureLoads(nodes, slice).find((each) => each.flow === flow)
  if (load === undefined) return flow === null ? 'this design has no load' : `no flow “${flow}” has any load`
  const { min, max, unit } = load
  if (!(value >= min && value <= max))
    return `the load must be from ${formatLoad(min)} to ${formatLoad(max)} ${unit}`
  const users = nodes.filter((node) => node.process === 'users' && shareOf(usersPlan(node), flow) > 0)
  const plan = usersPlan(users[0]!)
  const [index, own] = Object.entries(plan.flows ?? {}).find(([, { name }]) => name === flow) ?? []
  const change = { load: Number(((((own ?? plan).load ?? 1) * value) / load.uncapped).toPrecision(6)) }
  return {
    kind: 'plan',
    name: `${flow === null ? '' : `“${flow}” `}load to ${formatLoad(value)} ${unit}`,
    nodes: users.map(({ id }) => id),
    plan: { ...(index === undefined ? change : { flows: { [index]: change } }), canSample: true },
  }
}

function measureLoad(users: readonly LiveNode[], flow: string | null, slice: number): Load | null {
  const sum = (amountOf: (plan: UsersPlan, own: UsersPlan) => number) =>
    slice * users.reduce((all, node) => all + amountOf(usersPlan(node), usersPlan({ plan: node.ownPlan })), 0)
  const isOpenLoop = sum((_, own) => own.rate * shareOf(own, flow)) > 0
  const amountOf = ({ rate, people }: UsersPlan) => (isOpenLoop ? rate : people)
  const designed = sum((_, own) => amountOf(own) * shareOf(own, flow))
  const uncapped = sum((plan) => amountOf(plan) * (plan.load ?? 1) * weightOf(plan, flow))
  if (!(designed > 0 && uncapped > 0)) return null
  const [real, capped] = isOpenLoop ? [realRateOf, arrivalRateOf] : [realPeopleOf, peopleOf]
  const inEffect = (plan: UsersPlan) => ((plan.sample ?? 1) > 1 ? real : capped)(plan)
  const designedPerS = isOpenLoop
    ? designed
    : sum((_, own) => closedLoopRateOf(own.people, own.thinkUs) * shareOf(own, flow))
  return {
    flow,
    unit: isOpenLoop ? 'req/s' : 'users',
    value: sum((plan) => (inEffect(plan) * weightOf(plan, flow)) / (weightOf(plan) || 1)),
    uncapped,
    designed,
    min: Math.max(designed / MAX_DIVISOR, isOpenLoop ? 0 : Math.min(designed, slice)),
    max: Math.max(
      designed,
      Math.min(designed * MAX_FACTOR, Math.round((designed * MAX_TOTAL_RATE) / designedPerS)),
    ),
  }
}

function shareOf({ flows = {} }: UsersPlan, flow: string | null): number {
  return flow === null ? 1 : (Object.values(flows).find(({ name }) => name === flow)?.share ?? 0)
}

function formatLoad(value: number): string {
  return value < 100 ? String(Number(value.toPrecision(2))) : formatThousands(Math.round(value))
}
