// A reference state machine that computes values, sessions and session expiry from the committed entries, independently
// of any server.

import { toScalar } from '../protocol/apply.ts'
import { isJsonEqual, isWrite, sessionName, valueAfter } from '../protocol/machine.ts'
import type { Entry } from '../protocol/state.ts'
import type { Report } from '../system.ts'
import { indexForKey, type Truth } from './truth.ts'

/** Records an entry as committed. The record is permanent, even if servers later overwrite the entry. */
export function commit(state: Truth, entry: Entry, term: number, atUs: number, report: Report): void {
  const { committed, executed, latest } = state
  const index = committed.length + 1
  if (entry.timeUs !== undefined) expire(state, entry.timeUs)
  if (entry.op === 'register') {
    state.sessions[sessionName(index)] = { ttlUs: Number(entry.value), activeUs: 0 }
    touchSession(state, sessionName(index), -1, index)
  }
  const isCopy = isWrite(entry) && entry.sequenceNum <= (executed[entry.clientId]?.sequenceNum ?? -1)
  const isExecuted =
    isWrite(entry) && !isCopy && (entry.timeUs === undefined || entry.clientId in state.sessions)
  const previous = isExecuted ? indexForKey(latest, entry.key) : 0
  const old = previous === 0 ? null : committed[previous - 1]!.value
  const value = isExecuted ? valueAfter(entry, old) : null
  if (isExecuted) {
    touchSession(state, entry.clientId, entry.sequenceNum, index)
    latest[entry.key] = index
  }
  committed.push(
    Object.freeze({ entry, term, isExecuted, isCopy, atUs, sessionSum: state.sessionSum, value, previous }),
  )
  if (!isJsonEqual(old, value)) report.note('truth', entry.key, toScalar(value), index)
}

function touchSession(state: Truth, id: string, sequenceNum: number, index: number): void {
  state.sessionSum += index - (state.executed[id]?.index ?? 0)
  state.executed[id] = { sequenceNum, index }
  const session = state.sessions[id]
  if (session !== undefined) state.sessions[id] = { ttlUs: session.ttlUs, activeUs: state.timeUs! }
}

function expire(state: Truth, timeUs: number): void {
  state.timeUs = Math.max(state.timeUs ?? timeUs, timeUs)
  for (const [id, { ttlUs, activeUs }] of Object.entries(state.sessions)) {
    if (activeUs + ttlUs >= state.timeUs) continue
    delete state.sessions[id]
    state.sessionSum -= state.executed[id]!.index
  }
}
