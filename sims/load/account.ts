// How "What happened" reads a design.

import { type AccountHooks, pluralize } from '../../src/kit/index.ts'
import { leaderTitle, listShards } from './model/databases/status.ts'
import { clusterOf } from './model/kafka/status.ts'
import { isKafka } from './model/roles.ts'
import type { LoadSystem } from './system.ts'
import { countLed } from './view/brokers.ts'
import { keyEvents } from './view/keyEvents.ts'
import { status } from './view/status.ts'

export const account: AccountHooks<LoadSystem> = {
  events: keyEvents,
  status,
  role(id, { nodes }) {
    const shard = listShards(nodes).find(({ leader }) => leader?.id === id)
    if (shard !== undefined) return `the ${leaderTitle(shard.plan)}`
    const node = nodes.find((each) => each.id === id)!
    const led = isKafka(node) ? countLed(clusterOf(node, nodes), id) : 0
    return led === 0 ? null : `the leader of ${pluralize(led, 'partition')}`
  },
  isCommand: ({ isBroken }) => isBroken === true,
  arrivalTimers: ['next', 'think'],
  requestFields: { note: 'request', message: 'n' },
}
