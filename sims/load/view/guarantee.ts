// Describes a design's guarantees for the sandbox.

import type { ActionId } from '../../../src/design/actions.ts'
import { boxPlan, cachePlan, type ShardPlan, usersPlan } from '../../../src/design/plan.ts'
import { streamPlan } from '../../../src/design/stream.ts'
import type { ScenarioNode } from '../../../src/kit/index.ts'

type Node = Pick<ScenarioNode, 'process'> & { readonly plan: NonNullable<ScenarioNode['plan']> }

const GOALS: Partial<Record<ActionId, string>> = {
  count: 'lose no update',
  buy: 'sell exactly the stock',
  'request-ride': 'give each driver one rider',
  shorten: 'resolve every code to its own URL',
  'send-message': 'deliver every message in order',
  'check-presence': 'show who is really online',
  pay: 'charge each payment exactly once',
  'read-feed': 'keep every feed fresh',
}

export function describeGuarantee(topology: readonly ScenarioNode[]): string {
  const nodes = topology.map(({ process, plan = {} }): Node => ({ process, plan }))
  const shards = nodes.flatMap((node) => boxPlan(node).shard ?? [])
  const sentences = [describeWrites(nodes, shards), describeReads(nodes, shards)].filter(Boolean)
  const given =
    sentences.join(' ') || 'Every request succeeds, fails or times out. Overload can make all of them fail.'
  return given + describeInvariants(nodes)
}

/** No component provides an invariant by itself, so it is stated as an obligation. */
function describeInvariants(nodes: readonly Node[]): string {
  const flows = nodes.flatMap((node) => Object.values(usersPlan(node).flows ?? {}))
  const goals = new Set(flows.flatMap(({ action }) => (action && GOALS[action]) ?? []))
  return goals.size === 0 ? '' : ` The invariant is up to your design: ${[...goals].join(', and ')}.`
}

/** Describes the write guarantee, which is determined by the weakest part of the design. */
function describeWrites(nodes: readonly Node[], shards: readonly ShardPlan[]): string | null {
  if (nodes.some((node) => node.process === 'cache' && cachePlan(node).policy === 'back'))
    return 'A cache crash can lose acknowledged writes.'
  if (nodes.some((node) => boxPlan(node).persistIntervalUs)) return 'A crash can lose acknowledged writes.'
  if (nodes.some(({ plan }) => plan.pubSub)) return 'A subscriber that is down can miss messages.'
  if (shards.some(({ settings }) => settings.acks === 'none'))
    return 'A failover can lose acknowledged writes.'
  const streams = nodes.filter(({ process }) => process === 'controller').map(streamPlan)
  if (streams.some(({ acks }) => acks === '1')) return 'A broker crash can lose acknowledged records.'
  if (streams.some(({ uncleanElection }) => uncleanElection))
    return 'An unclean election can lose acknowledged records.'
  if (shards.some(({ settings }) => settings.semiSyncTimeoutUs))
    return 'Acknowledged writes survive a crash, unless the primary has fallen back to async.'
  if (nodes.some(({ process }) => process === 'queue' || process === 'log' || process === 'broker'))
    return 'Queued jobs survive a crash, but can be delivered more than once.'
  return shards.length > 0 ? 'Acknowledged writes survive a crash.' : null
}

function describeReads(nodes: readonly Node[], shards: readonly ShardPlan[]): string | null {
  if (nodes.some(({ process }) => process === 'cache')) return 'Cached reads can be stale.'
  if (shards.some(({ settings }) => settings.reads === 'anywhere')) return 'Replica reads can be stale.'
  const hasWeakQuorum = shards.some(
    ({ protocol, members, settings }) =>
      protocol === 'quorum' && Number(settings.r) + Number(settings.w) <= members.length,
  )
  return hasWeakQuorum ? 'Reads can be stale, because R + W ≤ N.' : null
}
