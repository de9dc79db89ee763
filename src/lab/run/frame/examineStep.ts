// Finds the fields that one event changes, by copying the nodes' state, running the event, and comparing the state with
// the copy. A write-tracking proxy is not used, because handler code runs at half speed once it has been called with a
// proxy.

import { copyFields, copyItems, isMutable } from '../../../engine/clone.ts'
import type { Node } from '../../../engine/node.ts'
import type { World } from '../../../engine/world.ts'
import type { NodeView } from '../../../kit/engineTypes.ts'
import type { Sim } from '../../../kit/system/sim.ts'
import { isSameJson } from '../../../kit/util/sameJson.ts'
import type { FieldChange } from '../frame.ts'
import { statusOf } from './clusterOf.ts'
import { copyTruncated } from './inspect.ts'

type Fields = Record<string, unknown>
/**
 * Maps each copied record or list to its live original. The map is used to detect that an object was replaced. A
 * replaced object is reported as one change instead of one change per field.
 */
type Originals = Map<unknown, unknown>
type IsSameObject = (was: unknown, is: unknown) => boolean
type Change = Omit<FieldChange, 'node'>

export interface StepChanges {
  readonly changes: readonly FieldChange[]
  readonly before: readonly NodeView[]
}

/** Runs the world's next event, and returns what it changed in the given nodes. */
export function examineStep(
  world: World,
  nodes: readonly Node[],
  decode?: Sim['readableState'],
): StepChanges {
  const originals: Originals = new Map()
  const states = nodes.map(({ state }) => copyTracked(state, originals))
  const before = nodes.map(({ id, process, up, paused, plan }, i) => ({
    id,
    process,
    up,
    paused,
    plan,
    ...states[i]!,
  }))
  world.step()
  const isSame: IsSameObject = decode ? isSameShape : (was, is) => originals.get(was) === is
  const read = decode ?? ((state: unknown) => state)
  const changes = nodes.flatMap((node, i) => {
    const [was, is] = [statusOf(before[i]!), statusOf(node)]
    const found: Change[] = was === is ? [] : [{ path: 'status', before: was, after: is }]
    // A crash or a boot replaces the whole state. In that case, report only the change of status.
    if (originals.get(states[i]) === node.state)
      compare(read(states[i]!), read(node.state), '', isSame, found)
    return found.map((change) => ({ node: node.id, ...change }))
  })
  return { changes, before }
}

/** Decoded state is always a new copy, so identity cannot tell whether an object was replaced. */
const isSameShape: IsSameObject = (was, is) =>
  isMutable(was) && isMutable(is) && Array.isArray(was) === Array.isArray(is)

function copyTracked<T>(value: T, originals: Originals): T {
  if (!isMutable(value)) return value
  const copyPart = (part: unknown) => copyTracked(part, originals)
  const copy = Array.isArray(value) ? copyItems(value, copyPart) : copyFields(value, copyPart)
  originals.set(copy, value)
  return copy as T
}

/** Appends the differences between two values to `found`, with paths such as "disk.log[3].term". */
function compare(was: unknown, is: unknown, path: string, isSame: IsSameObject, found: Change[]): void {
  if (is === undefined || !isSame(was, is)) {
    if (!isSameJson(was, is)) found.push({ path, before: copyTruncated(was), after: copyTruncated(is) })
  } else if (Array.isArray(was) && Array.isArray(is)) {
    for (let i = 0; i < Math.max(was.length, is.length); i++)
      if (was[i] !== is[i]) compare(was[i], is[i], `${path}[${i}]`, isSame, found)
  } else {
    const [before, after] = [was as Fields, is as Fields]
    for (const key of new Set([...Object.keys(before), ...Object.keys(after)]))
      if (before[key] !== after[key])
        compare(before[key], after[key], path === '' ? key : `${path}.${key}`, isSame, found)
  }
}
