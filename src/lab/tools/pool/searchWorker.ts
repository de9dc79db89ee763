// Entry point of a search worker. The search code is loaded when the first task arrives.

import type { Registry } from '../../../document/registry.ts'
import type { Wire } from '../wire.ts'
import type { SearchHost } from './host.ts'
import type { Task } from './tasks.ts'

export function serveSearch(registry: Registry, wire: Wire): void {
  let host: Promise<SearchHost> | undefined
  wire.addEventListener('message', async ({ data }) => {
    host ??= import('./host.ts').then(({ SearchHost }) => new SearchHost(registry))
    wire.postMessage(await (await host).run(data as Task))
  })
  wire.start?.()
}
