// Evaluates a row operation at the leader, against the end of its log. The result is then replicated as a plain write,
// so the protocols need no conditional operations of their own.

import type { HostedRequest } from '../../../../src/kit/system/hosted.ts'
import { type Access, applyAccess, type Row } from '../actions/rows.ts'
import type { Replica } from '../backups/replicated.ts'
import { type Payload, parsePayload } from './payload.ts'
import { indexOf } from './versions.ts'

export type Evaluation =
  | { readonly kind: 'accepted'; readonly payload: Payload }
  /** The log already has this write. */
  | { readonly kind: 'resent' }
  /** `isCommitted` is false if the row that caused the refusal could still be lost. */
  | { readonly kind: 'refused'; readonly row: Row | null; readonly isCommitted: boolean }

export function evaluate(
  replica: Replica,
  { session, serial, key }: HostedRequest,
  access: Access,
  wallUs: number,
): Evaluation {
  const { state } = replica
  const { protocol } = replica.scope
  const log = protocol.log!
  const origin = `${session} ${serial}`
  const unapplied = log.entriesOn(state.disk).slice(log.applied(state.memory))
  // A resent write must be recognized first, or its own effect would make its condition fail.
  if (
    log.session(state.memory, session)?.sequenceNum === serial ||
    unapplied.some(({ value }) => String(value).includes(`"${origin}"`))
  )
    return { kind: 'resent' }
  const latest = rowAtVersion(replica, key, protocol.latest(state, key))
  const row = applyAccess(latest, access, wallUs)
  if (row !== null) return { kind: 'accepted', payload: { row, origin } }
  return { kind: 'refused', row: latest ?? null, isCommitted: unapplied.every((entry) => entry.key !== key) }
}

export function rowAtVersion(
  { memory: { backup }, state, scope }: Replica,
  key: string,
  version: number,
): Row | undefined {
  if (backup && indexOf(version) < backup.restoredIndex) return parsePayload(backup.table.base.rows[key]).row
  return parsePayload(scope.protocol.log!.entriesOn(state.disk)[indexOf(version) - 1]?.value).row
}
