// Queries on a finished run, and common assertions (claims) about it. The stories of all systems share them.

import type { Scalar } from '../../engine/json.ts'
import type { NodeView, Operation } from '../../engine/observer.ts'
import type { AnySystem, GuaranteeId, SystemTypes } from '../../engine/systemTypes.ts'
import { asProcess } from '../system/nodes.ts'
import type { Claim, NarratedMoment, Row, Story, StoryNote } from './scenario.ts'

/**
 * Returns the node with this id from a story or view. Throws if there is no such node, or if `process` is given and the
 * node runs another process.
 */
export function nodeNamed<N extends NodeView, P extends N['process'] = N['process']>(
  { nodes }: { readonly nodes: readonly N[] },
  id: string,
  process?: P,
): N & { readonly process: P } {
  const node = nodes.find((one) => one.id === id)
  if (node === undefined) throw new Error(`assertion failed: the run has no node ${id}`)
  return asProcess(node, process ?? (node.process as P))
}

/** Returns a client's nth operation, counted from 0, or null if there is none. */
export function operation(story: Story, client: string, nth = 0): Operation | null {
  return story.history.filter((one) => one.client === client)[nth] ?? null
}

export function isOk(story: Story, client: string, nth = 0): boolean {
  return operation(story, client, nth)?.outcome === 'ok'
}

export function isWaiting(operation: Operation | null, row: Row): boolean {
  if (operation === null || operation.invokedRow > row) return false
  return operation.completedRow === null || operation.completedRow > row
}

export function by(node: string): (note: StoryNote) => boolean {
  return (note) => note.node === node
}

export const guaranteesHold: Claim = {
  text: 'Every guarantee holds',
  holds: (story) => story.violations.length === 0,
}

export function breaks<S extends SystemTypes = AnySystem>(
  invariant: NoInfer<GuaranteeId<S>>,
  text: string,
): Claim<S> {
  return {
    text: `Guarantee violated: ${text}`,
    holds: (story) => story.violations.some((violation) => violation.invariant === invariant),
  }
}

/** Adds computed values to a moment, so that a step's caption can refer to them. */
export function withFields<Moment extends NarratedMoment, Added extends Readonly<Record<string, Scalar>>>(
  moment: Moment,
  added: Added,
): Moment & { readonly fields: Added } {
  const params = [...(moment.params ?? []), ...Object.values(added)]
  return { ...moment, fields: { ...moment.fields, ...added }, params }
}
