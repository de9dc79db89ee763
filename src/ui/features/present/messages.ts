// Messages between the speaker and audience windows. They use `postMessage` directly, which also works on file: URLs.

import type { Cue } from './cue.ts'

/** A navigation command. Either window can request a command, and the speaker's window executes it. */
export type Move = { readonly kind: 'next' | 'back' } | { readonly kind: 'choose'; readonly option: number }

export type Message = Move | { readonly kind: 'hello' } | { readonly kind: 'cue'; readonly cue: Cue }

/**
 * The interval between the audience window's hello messages, which let the speaker's window reconnect after a reload.
 */
export const HELLO_MS = 500

/** A page loaded from a file: URL has no origin to target. */
const hasOrigin = () => window.origin.startsWith('http')

export function post(to: Window | null, talk: string, message: Message): void {
  to?.postMessage({ talk, message }, hasOrigin() ? window.origin : '*')
}

/** Listens for this presentation's messages. Returns a function that stops listening. */
export function listen(talk: string, hear: (message: Message, from: Window) => void): () => void {
  const onMessage = ({ data, origin, source }: MessageEvent) => {
    if (data?.talk === talk && (!hasOrigin() || origin === window.origin))
      hear(data.message, source as Window)
  }
  addEventListener('message', onMessage)
  return () => removeEventListener('message', onMessage)
}
