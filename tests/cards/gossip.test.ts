// What the cards of gossip members and their clients must show.

import { sim } from '../../sims/gossip/sim.ts'
import type { ClientMemory, MemberMemory } from '../../sims/gossip/system.ts'
import { testCards } from './checkCards.ts'
import type { Oracle, Value } from './oracle.ts'

const STATES = { alive: 'committed', suspect: 'pending', dead: 'stale' } as const
const firstOf = ([first, ...others]: readonly string[]) =>
  others.length > 0 ? `${first} +${others.length}` : (first ?? null)

const oracle: Oracle = (node, { nodes, nowUs, settings }) => {
  if (node.process === 'client') {
    const { instances = [], fetchedUs = null }: Partial<ClientMemory> = node.memory ?? {}
    const leftUs = fetchedUs === null ? 0 : fetchedUs + Number(settings.cacheTtlUs) - node.clock.monotonicUs
    const isUp = (instance: string) => nodes.find(({ id }) => id === instance)!.up
    return {
      cached: { items: instances.map((text): Value => ({ text, state: isUp(text) ? 'committed' : 'lost' })) },
      'cache TTL': { dueUs: leftUs > 0 ? nowUs + leftUs : null },
    }
  }
  const { members = {}, awaited = [], transmissions = {} }: Partial<MemberMemory> = node.memory ?? {}
  const { [node.id]: own, ...peers } = members
  const deadlines = Object.entries(node.timers).flatMap(([name, timer]) =>
    name.startsWith('suspect') ? timer!.dueUs : [],
  )
  return {
    incarnation: own ? `#${own.incarnation}` : null,
    peers: {
      items: Object.values(peers).map(({ member, status, incarnation }) => ({
        text: `${member} ${status} #${incarnation}`.replace(' alive', '').replace(' #0', ''),
        state: STATES[status],
      })),
    },
    probing: firstOf(awaited),
    'updates to send': node.up ? Object.keys(transmissions).length : null,
    suspicion: { dueUs: deadlines.length > 0 ? Math.min(...deadlines) : null },
  }
}

testCards(sim, oracle, [
  { scenario: 'gossip/sandbox' },
  { scenario: 'gossip/sandbox', settings: { probing: 'all', periodUs: 200_000, indirectProbes: 0 } },
  { scenario: 'gossip/sandbox', settings: { probing: 'random', suspicionUs: 0, cacheTtlUs: 0 } },
])
