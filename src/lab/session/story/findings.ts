// Computes the correct answer to a user-written question by querying the run. The query (a probe) can ask who the
// leader is, who can write, whether data was lost, or what value a field has.

import type { Place } from '../../../document/document.ts'
import type { Probe } from '../../../document/ownStory.ts'
import type { World } from '../../../engine/world.ts'
import type { ScenarioNode } from '../../../kit/story/scenario.ts'
import { fieldProblem, valueAtPath } from '../until/field.ts'

export type Finding = {
  readonly says: string
} /** `nodes` is the subset of `among` that satisfies the probe. `isOne` is true if at most one node can satisfy it. */ & (
  | {
      readonly kind: 'nodes'
      readonly nodes: readonly string[]
      readonly among: readonly ScenarioNode[]
      readonly isOne: boolean
    }
  | { readonly kind: 'value'; readonly value: string }
  /** The run does not determine an answer. */
  | { readonly kind: 'unknown' }
)

/**
 * Evaluates a probe, the query that determines a question's correct answer. `world` must be at the probe's time, and
 * `askedUs` is the time of the question.
 */
export function evaluateProbe(probe: Probe, place: Place, world: World, askedUs: number): Finding {
  switch (probe.kind) {
    case 'leader':
      return leader(place, world)
    case 'writers':
      return writers(place, world, askedUs)
    case 'lost':
    case 'stale':
      return wrongAnswer(probe.kind === 'stale', probe.key.trim(), place, world)
    case 'guarantee':
      return guarantee(probe.id, place, world)
    case 'field':
      return field(probe, world)
  }
}

function leader({ sim, scenario }: Place, world: World): Finding {
  const id = sim.leader(world.nodes)
  const among = scenario.topology.filter(({ process }) => sim.servers.includes(process))
  const region = among.find((node) => node.id === id)?.region
  const says = `${id ?? 'Nobody'}${region === undefined ? '' : ` in ${region}`} leads.`
  return { kind: 'nodes', nodes: id === null ? [] : [id], among, isOne: true, says }
}

/**
 * Finds the clients that completed a write after the question. Writes already in progress are ignored, because their
 * replies may have been in flight.
 */
function writers({ sim, scenario }: Place, { history }: World, askedUs: number): Finding {
  const among = scenario.topology.filter(({ process }) => !sim.servers.includes(process))
  const written = history.filter(
    ({ f, invokedUs, outcome }) => f !== 'read' && invokedUs >= askedUs && outcome === 'ok',
  )
  const nodes = among.map(({ id }) => id).filter((id) => written.some(({ client }) => client === id))
  const says = `Since the question, ${nodes.length === 0 ? 'no client' : nodes.join(' and ')} got an OK for a new write.`
  return { kind: 'nodes', nodes, among, isOne: false, says }
}

function wrongAnswer(isRead: boolean, key: string, { sim }: Place, world: World): Finding {
  const wrong = sim.wrong(world.truth, world.violations)
  const ofKey = world.history.filter((operation) => key === '' || operation.key === key)
  if (key !== '' && ofKey.length === 0)
    return { kind: 'unknown', says: `No client has used the key “${key}”.` }
  const isSo = ofKey.some(({ id, f }) => (f === 'read') === isRead && wrong[id] !== undefined)
  const of = key === '' ? '' : ` of ${key}`
  const says = isRead
    ? `${isSo ? 'A' : 'No'} read${of} was stale.`
    : `${isSo ? 'An' : 'No'} acknowledged write${of} is lost.`
  return { kind: 'value', value: yesOrNo(isSo), says }
}

function guarantee(id: string, { sim }: Place, { violations, settings }: World): Finding {
  const spec = sim.invariants.find((one) => one.id === id)
  if (spec === undefined) return { kind: 'unknown', says: `There is no guarantee “${id}”.` }
  const holds = !violations.some(({ invariant }) => invariant === id)
  const unless = spec.unless?.(settings) ?? null
  if (holds && unless !== null)
    return { kind: 'unknown', says: `“${spec.title}” is not checked, for ${unless}.` }
  return { kind: 'value', value: yesOrNo(holds), says: `“${spec.title}” ${holds ? 'holds' : 'is broken'}.` }
}

function field({ node: id, path }: Extract<Probe, { kind: 'field' }>, world: World): Finding {
  const node = world.nodes.find((one) => one.id === id)
  if (node === undefined) return { kind: 'unknown', says: `There is no node “${id}”.` }
  const problem = fieldProblem({ kind: 'field', node: id, path, sign: 'changes', value: null }, world.nodes)
  if (problem !== null) return { kind: 'unknown', says: `${problem}.` }
  const status = node.up ? (node.paused ? 'paused' : 'up') : 'crashed'
  const part = valueAtPath({ status, disk: node.disk, memory: node.memory }, path) ?? 'nothing'
  const name = `${path.join('.')} of ${id}`
  if (typeof part === 'object' || typeof part === 'function')
    return { kind: 'unknown', says: `${name} is no single value.` }
  const value = typeof part === 'boolean' ? yesOrNo(part) : String(part)
  return { kind: 'value', value, says: `The field ${name} is ${part}.` }
}

function yesOrNo(isSo: boolean): string {
  return isSo ? 'yes' : 'no'
}
