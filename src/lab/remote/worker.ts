// The worker end of the connection. It passes calls from the main thread to a host and posts the replies.

import type { Registry } from '../../document/registry.ts'
import type { LabState } from '../session/state.ts'
import type { Wire } from '../tools/wire.ts'
import { Host } from './host.ts'
import { buffersOf, type Reply, type WireRequest } from './messages.ts'

/** Serves calls that arrive on `wire`. In a worker: `serveLab(registry, self)`. */
export function serveLab(registry: Registry, wire: Wire): void {
  const host = new Host(registry)
  let sent: LabState | null = null
  wire.addEventListener('message', async ({ data }) => {
    const { number, call } = data as WireRequest
    try {
      const { value, state, problem } = await host.answer(call)
      const reply: Reply = { number, value, problem, changed: changedParts(sent, state) }
      wire.postMessage(reply, { transfer: buffersOf(value) })
      sent = state
    } catch (error) {
      const reason = `The run could not be loaded. Check the connection. (${String(error)})`
      wire.postMessage({ number, error: reason } satisfies Reply)
    }
  })
  wire.start?.()
}

function changedParts(before: LabState | null, after: LabState): Partial<LabState> {
  if (before === null) return after
  const parts = Object.entries(after).filter(([key, value]) => before[key as keyof LabState] !== value)
  return Object.fromEntries(parts) as Partial<LabState>
}
