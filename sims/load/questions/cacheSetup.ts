// What the caching and backup questions have in common: their scenario, single requests, and how they write times.

import { HEADER } from '../../../src/design/text/detect.ts'
import { type Intervention, tell } from '../../../src/kit/index.ts'

/** `statements` is design text without its header. */
export function ownDesign(statements: string): { scenario: string; topology: string } {
  return { scenario: 'load/own', topology: `${HEADER}\n${statements}` }
}

export function sendRequest(id: string, atMs: number, users: string): Intervention {
  return tell(id, atMs, users, { name: 'ask' })
}

export function formatMs(ms: number): string {
  return ms < 1000 ? `${ms} ms` : `${ms / 1000} s`
}
