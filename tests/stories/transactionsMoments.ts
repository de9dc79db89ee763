// What the sentences of transactions are asked of a moment: who holds what there, who waits, who was told.

import { type ProviderMemory, takenFrom } from '../../sims/transactions/protocol/payment/provider.ts'
import type { Memory, Task } from '../../sims/transactions/protocol/state.ts'
import type { Operation } from '../../src/engine/observer.ts'
import type { StoryNote } from '../../src/kit/story/scenario.ts'
import type { Fact, Moment } from './facts.ts'

export const SITES = ['stock', 'card', 'courier']

/** What the sentence says at this place of its numbers. */
export function said({ told }: Moment, place: number): string {
  return String(told.params![place])
}

export function value(m: Moment, site: string, key: string, row = m.row): number | null {
  return (m.story.node(site, row).memory as Memory | null)?.rows[key]?.value ?? null
}

export function task(m: Moment, site: string, tx: string, row = m.row): Task | undefined {
  return (m.story.node(site, row).memory as Memory | null)?.tasks[tx]
}

export function isPrepared(m: Moment, tx = 'c1.1', sites = SITES): boolean {
  return sites.every((site) => task(m, site, tx)?.phase === 'prepared')
}

export function isFree(m: Moment, tx = 'c1.1', sites = SITES): boolean {
  return sites.every((site) => task(m, site, tx) === undefined)
}

/** All sites have done their part of it. */
function isWorked({ story, row }: Moment, tx: string): boolean {
  const done = ({ code, params, row: at }: StoryNote) =>
    ['worked', 'workedFreely'].includes(code) && params[0] === tx && at <= row
  return story.notes.filter(done).length >= SITES.length
}

/** It waits for a lock somewhere. */
export function isWaiting(m: Moment, tx: string): boolean {
  return SITES.some((site) => task(m, site, tx)?.phase === 'waits')
}

/** What the card has paid, as the provider has it in its books. */
export function paid(m: Moment, card = 'c1', row = m.row): number {
  return takenFrom(m.story.node('psp', row).memory as ProviderMemory, card)
}

export function isUp(m: Moment, id: string): boolean {
  return m.node(id).up
}

export function latest({ operations }: Moment, client: string): Operation | undefined {
  return operations.filter((one) => one.client === client).at(-1)
}

export const asks: Fact = (m) => latest(m, m.told.node!)?.outcome === 'pending'

export function isTold(m: Moment, client: string, outcome: Operation['outcome'] = 'ok'): boolean {
  return m.operations.some(
    (one) => one.client === client && one.completedRow === m.row && one.outcome === outcome,
  )
}

export const isAnswered: Fact = (m) => isTold(m, m.told.node!)

export function isRunning(protocol: string): Fact {
  return ({ story }) => story.settings.protocol === protocol
}

/** Changes that were made for everybody to see. */
export function changed(site: string, key: string, by: number): Fact {
  return (m) => value(m, site, key) === value(m, site, key, m.row - 1)! + by
}

export function isLost(from: string, to: string): Fact {
  return ({ trace, row }) => {
    for (let id = 0; id < trace.messages; id++) {
      const one = trace.messageAt(id)
      if (one.from === from && one.to === to && one.fate !== 'delivered' && one.endRow === row) return true
    }
    return false
  }
}

/** Neither side hears of the other between these two events. */
export function wentDown(id: string): Fact {
  return (m) => !isUp(m, id)
}

export const isBack =
  (id: string): Fact =>
  (m) =>
    isUp(m, id)

/** How often cards are charged from here on, whatever is asked. */
export const isPaidOnce: Fact = ({ story }) =>
  takenFrom(story.nodes.find(({ id }) => id === 'psp')!.memory, 'c1') === 40

export const asksToPay: Fact = (m) => asks(m) && paid(m) === 0
export const areChangesStaged: Fact = (m) => isWorked(m, said(m, 0))
