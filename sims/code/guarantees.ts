// Turns an exercise's requirements into guarantees, and checks them after every event.

import { CODE_ERROR } from '../../src/kit/code/program.ts'
import {
  defineGuarantees,
  type NodeView,
  type Observer,
  type Sim,
  type WorldView,
} from '../../src/kit/index.ts'
import { checkProgram, PROGRAM_GUARANTEES } from './observer/program.ts'
import type { ClientMemory } from './protocol/client.ts'
import { explainWaivedDeadline } from './settings.ts'
import type { Completion, Requirement, Truth } from './system.ts'

export function listGuarantees(requirements: readonly Requirement[]): Sim['invariants'] {
  const own = requirements.map(({ id, title, formal, hasDeadline }) => ({
    id,
    title,
    formal,
    paper: '',
    fields: ['message'],
    broken: '{message}',
    ...(hasDeadline && { unless: explainWaivedDeadline }),
  }))
  return [...defineGuarantees(own), ...PROGRAM_GUARANTEES]
}

export function createObserver(requirements: readonly Requirement[]): Observer<Truth> {
  return {
    haltsOn: CODE_ERROR,
    start: () => ({
      agreed: {},
      leaders: {},
      terms: {},
      budget: { interval: 0, sentBefore: 0 },
      windows: {},
      roles: {},
      violated: {},
    }),
    after(truth, world, index, report) {
      checkProgram(truth, world, index, report)
      const node = world.nodes[index]!
      if (node.memory === null) return
      const isClient = node.process === 'client'
      const completion = isClient ? findCompletion(node, world) : null
      for (const { id, hasDeadline, checkRequest, checkNode } of requirements) {
        if (id in truth.violated) continue
        const problem = isClient
          ? completion && checkRequest?.(completion, world, truth)
          : checkNode?.(node, world, truth)
        if (!problem || (hasDeadline && explainWaivedDeadline(world.settings))) continue
        const {
          text,
          requests = [],
          decisions = [],
        } = typeof problem === 'string' ? { text: problem } : problem
        truth.violated[id] = completion
          ? { requests: [...requests, completion.operation.id], decisions }
          : { decisions: [...decisions, world.row] }
        report.violate(id, text)
      }
    },
  }
}

function findCompletion(client: NodeView, { history, row }: WorldView): Completion | null {
  const { finished } = client.memory as ClientMemory
  const operation = finished && history[finished.operation]!
  return operation?.completedRow === row ? { operation, node: finished!.node } : null
}
