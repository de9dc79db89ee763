// Service discovery: a client asks one member which instances are up, caches the list, and sends requests round robin.

import * as kit from '../../../src/kit/index.ts'
import type { ClientMemory, Ctx, System, Task } from '../system.ts'

export const client = kit.retryingClient<System, Task>({
  format: () => ({}),
  boot(ctx) {
    const members = ctx.nearest('member')
    return {
      // Start from the clock, so that request numbers exceed all those used before a crash.
      n: ctx.now(),
      registry: members[ctx.group('client').indexOf(ctx.id) % members.length]!,
      instances: [],
      fetchedUs: null,
      isLookingUp: false,
      target: null,
      requestCount: 0,
      lookupCount: 0,
    }
  },
  parseOrder: ({ name }) => (name === 'request' || name === 'lookup' ? name : null),
  drawTask: () => 'request',
  begin({ memory }, task) {
    memory.n++
    return { f: task, key: 'service', value: null }
  },
  send({ memory }, task, ctx) {
    const isCached = memory.fetchedUs !== null && ctx.now() - memory.fetchedUs < ctx.settings.cacheTtlUs
    if (task === 'request' && isCached) sendRequest(memory, ctx)
    else lookUp(memory, ctx)
  },
  beforeRetry: ({ memory }, _task, ctx) => ctx.note('retries', awaitedBy(memory)),
  giveUp({ memory }, _task, ctx) {
    ctx.note('givesUp', awaitedBy(memory))
    return 'unknown'
  },
  onReply({ memory }, from, m, ctx) {
    if (!('n' in m) || memory.task === null || m.n !== memory.n) return ctx.note('ignoresReply', from)
    if (m.type !== 'Instances') {
      ctx.note('served', from)
      return { outcome: 'ok', result: from }
    }
    if (!memory.isLookingUp) return ctx.note('ignoresReply', from)
    memory.isLookingUp = false
    memory.instances = m.instances
    memory.fetchedUs = ctx.now()
    ctx.note('discovers', from, m.instances.length)
    if (memory.task === 'lookup') return { outcome: 'ok', result: m.instances.length }
    sendRequest(memory, ctx)
    ctx.setTimer('retry', ctx.settings.clientTimeoutUs)
  },
})

export function awaitedBy({ isLookingUp, registry, target }: ClientMemory): kit.NodeId {
  return isLookingUp || target === null ? registry : target
}

/** Requests the instance list. Moves on to the next member if the previous lookup got no reply. */
function lookUp(memory: ClientMemory, ctx: Ctx): void {
  const members = ctx.group('member')
  if (memory.isLookingUp) memory.registry = members[(members.indexOf(memory.registry) + 1) % members.length]!
  memory.isLookingUp = true
  memory.lookupCount++
  ctx.note('looksUp', memory.registry)
  ctx.send(memory.registry, { type: 'Lookup', n: memory.n })
}

function sendRequest(memory: ClientMemory, ctx: Ctx): void {
  memory.isLookingUp = false
  memory.target = memory.instances[memory.requestCount++ % memory.instances.length]!
  ctx.note('requests', memory.target)
  ctx.send(memory.target, { type: 'Request', n: memory.n })
}
