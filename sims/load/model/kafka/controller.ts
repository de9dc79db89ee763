// The controller of a Kafka cluster in a design. Kafka's own process elects the leaders. The node also coordinates
// the consumer groups, with the same code as a log without brokers.

import type { ConsumerGroup, NodeId, NodeState } from '../../../../src/kit/index.ts'
import type { Ctx, Process } from '../../system.ts'
import { adaptServers, type Call, callsOf, type LoadCtx } from '../calls/callState.ts'
import { advanceGroups, type GroupsDisk, groupOf, loadGroups, onGroupMessage } from '../logs/coordinator.ts'
import { kafka } from './kafka.ts'
import { StreamScope } from './scope.ts'

export interface ControllerDisk extends kafka.ControllerDisk, GroupsDisk {
  /** Each group's latest assignment. As in Kafka, it is stored so that a restart does not force a rebalance. */
  readonly assignments: Record<
    string,
    { readonly generation: number; readonly members: readonly { id: NodeId; owned: readonly number[] }[] }
  >
}

export interface ControllerMemory {
  protocol: kafka.ControllerMemory
  groups: ConsumerGroup[]
  calls: Call[]
}

export const controller: Process<ControllerDisk, ControllerMemory> = {
  name: 'controller',
  format: () => ({ groups: {}, assignments: {}, ...kafka.controller.format() }),

  boot(disk, ctx) {
    const groups = loadGroups(disk, ctx)
    for (const group of groups)
      for (const { id, owned } of disk.assignments[group.box]?.members ?? [])
        group.members.push({ id, heardUs: ctx.now(), hasJoined: false, owned })
    const scope = new StreamScope(ctx)
    const protocol = kafka.controller.boot(disk, scope.ctx)
    scope.flush()
    return { protocol, groups, calls: callsOf(ctx as unknown as LoadCtx) }
  },

  onPlan: ({ memory }, ctx) => adaptServers(memory.calls, ctx),

  onMessage(state, from, m, ctx) {
    const { disk, memory } = state
    if (m.type !== 'Kafka') {
      onGroupMessage(state, groupOf(memory, from, ctx)!, from, m, ctx)
      return coordinate(state, ctx)
    }
    const scope = new StreamScope(ctx)
    for (const message of m.messages)
      kafka.controller.onMessage({ disk, memory: memory.protocol }, from, message, scope.ctx)
    scope.flush()
  },

  onTimer(state, timer, ctx) {
    if (timer === 'group') return coordinate(state, ctx)
    const scope = new StreamScope(ctx)
    kafka.controller.onTimer({ disk: state.disk, memory: state.memory.protocol }, 'sessions', scope.ctx)
    scope.flush()
  },
}

function coordinate(state: NodeState<ControllerDisk, ControllerMemory>, ctx: Ctx<ControllerDisk>): void {
  advanceGroups(state, ctx)
  for (const { box, generation, members } of state.memory.groups) {
    if (generation === (state.disk.assignments[box]?.generation ?? 0)) continue
    ctx.put('assignments', box, { generation, members: members.map(({ id, owned }) => ({ id, owned })) })
    ctx.sync()
  }
}
