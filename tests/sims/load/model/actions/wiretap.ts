// Records a run's requests from its messages alone, without the ledger or the nodes' reports.

import { compileDesign } from '../../../../../sims/load/compile/compile.ts'
import { sim } from '../../../../../sims/load/sim.ts'
import { createWorld } from '../../../../../src/engine/world.ts'
import { measureOutcome } from '../../../../../src/kit/outcome/measure.ts'
import { defaultSettings, worldSpec } from '../../../../../src/kit/system/worldSpec.ts'
import { need } from '../../../../design/designs.ts'
import { OWN } from '../../compile/running.ts'

export function runTapped(design, seed, interventions, untilUs) {
  const topology = need(compileDesign(design).nodes)
  const spec = worldSpec(
    sim,
    { ...OWN.scenario, topology },
    String(seed),
    defaultSettings(sim),
    [],
    interventions,
  )
  const requests = new Map()
  const now = () => ({ row: world.rows, us: world.nowUs })
  const onSend = (node, message) => {
    const { type, n, why, tags, data, row } = message
    if (node === 'users' && type === 'Ask' && !requests.has(n))
      requests.set(n, { n, ...tags.data, sent: now(), charges: [] })
    if (type !== 'Answer' || why !== '') return
    const request = requests.get(n)
    if (node === 'push') request.push ??= { ...now(), ...data }
    if (node === 'provider' && !message.isRefused) request.charges.push(now())
    if (node.startsWith('db') && row?.writer === n) request.record ??= now()
    if (node.startsWith('db') && row?.value === n) request.result ??= now()
  }
  const tap = (onMessage) => (state, from, reply, ctx) => {
    const { inTime } = state.memory
    onMessage(state, from, reply, ctx)
    if (state.memory.inTime > inTime)
      requests.get(reply.n).reply = { ...now(), ...reply.data, value: reply.row?.value }
  }
  const nodes = spec.nodes.map((node) =>
    node.id === 'users'
      ? { ...node, process: { ...node.process, onMessage: tap(node.process.onMessage) } }
      : node,
  )
  const world = createWorld({ ...spec, nodes })
  for (const { ctx } of world.nodes) {
    const send = ctx.send.bind(ctx)
    ctx.send = (to, message) => {
      onSend(ctx.id, message)
      send(to, message)
    }
  }
  world.advanceTo(untilUs)
  return { requests: [...requests.values()], world, outcome: measureOutcome(sim, world).outcome }
}
