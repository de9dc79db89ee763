// The actions that the user can trigger on a client. Systems share the read and write actions, so that the keyboard
// shortcuts are the same everywhere.

import type { Operation } from '../../engine/observer.ts'
import type { Order } from '../../engine/process.ts'
import type { AnySystem, SystemTypes } from '../../engine/systemTypes.ts'
import type { ActionSpec } from '../system/sim.ts'

type ClientAction<S extends SystemTypes = AnySystem> = Omit<ActionSpec<S>, 'appliesTo'>

export function forClients<S extends SystemTypes = AnySystem>(
  actions: readonly NoInfer<ClientAction<S>>[],
): readonly ActionSpec<S>[] {
  return actions.map((action) => ({ ...action, appliesTo: ({ process, up }) => process === 'client' && up }))
}

export const WRITE: ClientAction = {
  id: 'write',
  title: 'Write a new value',
  key: 'W',
  order: (_, history) => nextWrite(history),
}

export const READ: ClientAction = {
  id: 'read',
  title: 'Read',
  key: 'Q',
  order: (_, history) => nextRead(history),
}

/** A unique value for the next write, based on the number of writes so far. */
export function nextValue(history: readonly Operation[]): number {
  return history.filter(({ f }) => f !== 'read').length + 1
}

export function nextWrite(history: readonly Operation[]): Order {
  return { name: 'write', key: 'x', value: nextValue(history) }
}

export function nextRead(history: readonly Operation[]): Order {
  return { name: 'read', key: history.findLast(({ f }) => f !== 'read')?.key ?? 'x' }
}
