// Fetches the system actions available for the selected node, for the first client, and for the cluster as a whole.

import type { Offers } from '../state/offers.ts'
import type { Workspace } from '../state/workspace.ts'

function targets({ lab, view }: Workspace): { readonly node: string | null; readonly client: string | null } {
  const { selection } = view.get()
  const { nodes } = lab.getState().frame.cluster
  return {
    node: selection?.kind === 'node' ? selection.id : null,
    client: nodes.find(({ glyph }) => glyph === 'client')?.id ?? null,
  }
}

/** Returns the cache key for fetched actions, which depend on the playhead and the selection. */
export function offersKeyOf(workspace: Workspace): string {
  const { row, fingerprint } = workspace.lab.getState().frame
  const { node, client } = targets(workspace)
  return [row, fingerprint, node, client, workspace.view.get().selection?.isCompared].join(' ')
}

/** Caches the most recently fetched actions, because several components need the same ones. */
const offersCache = new WeakMap<Workspace, { readonly of: string; readonly offers: Promise<Offers> }>()

export function fetchOffers(workspace: Workspace): Promise<Offers> {
  const of = offersKeyOf(workspace)
  const latest = offersCache.get(workspace)
  if (latest?.of === of) return latest.offers
  const offers = fetchMenus(workspace, of)
  offersCache.set(workspace, { of, offers })
  return offers
}

async function fetchMenus(workspace: Workspace, of: string): Promise<Offers> {
  const { lab } = workspace
  const { node, client } = targets(workspace)
  const menuOf = (id: string | null, isCompared?: boolean) =>
    id === null ? Promise.resolve([]) : lab.menu(id, isCompared)
  const [onSelection, items, onAnything] = await Promise.all([
    menuOf(node, workspace.view.get().selection?.isCompared),
    menuOf(client),
    lab.menu(null),
  ])
  return { of, onSelection, onClient: client === null ? null : { id: client, items }, onAnything }
}
