// Groups failed and late requests by their cause and their client.

import type { Action } from './actions.ts'
import { type Finding, requestHarmOf } from './findings.ts'

/** The requests of one client that one action harmed. Under load, all users count as one client without a name. */
export interface Episode {
  readonly cause: Action
  readonly client: string | undefined
  readonly harms: readonly Finding[]
}

export function listEpisodes(cause: Action, findings: readonly Finding[]): readonly Episode[] {
  const harms = findings
    .filter((each) => requestHarmOf(each) !== null && !each.isAfterRecovery)
    .sort((a, b) => a.row - b.row)
  const clients = new Set(harms.map(({ node }) => node))
  return [...clients].map((client) => ({ cause, client, harms: harms.filter(({ node }) => node === client) }))
}
