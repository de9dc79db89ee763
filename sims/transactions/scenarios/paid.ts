// Shared helpers for the payment lessons: the shop's topology with an external provider, and queries of the provider's
// ledger.

import type { ScenarioNode } from '../../../src/kit/index.ts'
import { nodeNamed } from '../../../src/kit/index.ts'
import { takenFrom } from '../protocol/payment/provider.ts'
import type { Story } from '../system.ts'
import { shop, topology } from './cluster.ts'

export const PROVIDER = 'psp'

/** Coordinators, the shop's databases, a payment provider, and clients. */
export function providerTopology(clients: number, coordinators = 1, rows = shop(5)): readonly ScenarioNode[] {
  const nodes = topology(rows, clients, coordinators)
  const isClient = ({ process }: ScenarioNode) => process === 'client'
  const psp = { id: PROVIDER, process: 'provider' }
  return [...nodes.filter((node) => !isClient(node)), psp, ...nodes.filter(isClient)]
}

/** The net amount that the provider has charged to a card, or null while the provider is down. */
export function amountCharged(story: Story, card: string): number | null {
  const { memory } = nodeNamed(story, PROVIDER, 'provider')
  return memory === null ? null : takenFrom(memory, card)
}

/** On a steady network, the charge request is in flight at `REQUEST_MS` and its reply at `ANSWER_MS`. */
export const REQUEST_MS = 99
export const ANSWER_MS = 110
