// Read repair (§5): after replying to the client, the coordinator sends the newest versions to each replica that
// returned stale ones.

import { type QuorumCtx, type Request, type State, summarizeVersions, versionsAt } from './state.ts'
import { store } from './store.ts'
import { hasAll } from './versions.ts'
import { sendWrite } from './writes.ts'

/** Repairs every home replica whose read reply was missing some of the newest versions. */
export function repair(state: State, request: Request, ctx: QuorumCtx): void {
  if (ctx.broken.noReadRepair === true) return
  const { conflicts } = ctx.settings
  const { home, heard, newest, key } = request
  for (const node of home) {
    const has = node === ctx.id && Object.hasOwn(heard, node) ? versionsAt(state.disk, key) : heard[node]
    if (has === undefined || hasAll(has, newest, conflicts)) continue
    heard[node] = newest
    if (node === ctx.id) store(state, key, newest, 'repair', ctx.id, ctx)
    else {
      ctx.note('repairs', node, key, summarizeVersions(has).shows, summarizeVersions(newest).shows)
      sendWrite(request, node, newest, 'repair', null, ctx)
    }
  }
}
