// The URL of a replay: a generated run with its story, and optionally the same run under a safer setting.

import { goTo } from './hooks/useRoute.ts'

export interface ReplayLinks {
  readonly run: string
  readonly safer: string | null
}

let pendingOrigin: string | null = null

/** Opens a replay. `origin` is the name of the current page, shown as "Back to …". */
export function openReplay({ run, safer }: ReplayLinks, origin: string): void {
  pendingOrigin = origin
  goTo(`#/replay?${new URLSearchParams({ run, ...(safer !== null && { safer }) })}`)
}

export function parseReplay(query: string): ReplayLinks {
  const parts = new URLSearchParams(query)
  return { run: parts.get('run') ?? '', safer: parts.get('safer') }
}

/**
 * The name of the page that Back leads to, or null. It is stored in the history entry, so it survives a reload but is
 * not part of a shared link.
 */
export function recallOrigin(): string | null {
  const origin = pendingOrigin ?? (history.state as { readonly origin?: string } | null)?.origin ?? null
  pendingOrigin = null
  try {
    history.replaceState({ origin }, '')
  } catch {
    // Some browsers do not let a framed page write to its history.
  }
  return origin
}
