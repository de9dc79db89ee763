// The replicated state machine: keys with values, and a session for each client (§8). Every server applies the same
// commands in the same order and so holds the same machine. It is the part a snapshot saves (§7).

import type { Json } from '../../../src/kit/index.ts'
import type { Entry } from './state.ts'

/** The latest request of a client that was executed: its serial number, its answer, and where it stands in the log. */
export interface Session {
  readonly sequenceNum: number
  readonly response: Json
  readonly index: number
  /** Of a registered session: how long it lasts without a request, and when the last one came. */
  readonly ttlUs?: number
  readonly activeUs?: number
}

/** By operator, the serial number of its latest leadership transfer. Travels as `$meta`, outside the fingerprint. */
export interface TransferIds {
  readonly transfers: Readonly<Record<string, number>>
}

export interface Machine {
  /** Completed transfers, so that a retry does not move the leadership again. */
  $meta?: TransferIds
  values: Record<string, Json>
  sessions: Record<string, Session>
  /** The latest time that a leader wrote into an entry. */
  timeUs?: number
  /** By operator: the serial number of its latest request that changed the members. */
  changes?: Readonly<Record<string, number>>
}

export function freshMachine(): Machine {
  return { values: {}, sessions: {} }
}

export function copyOfMachine(machine: Machine): Machine {
  return JSON.parse(JSON.stringify(machine))
}

/** Does it say what a key holds? Other entries are Raft's own. */
export function isWrite({ op }: Pick<Entry, 'op'>): boolean {
  return op === 'write' || op === 'cas' || op === 'append'
}

/** Dissertation §6.3: the index of its entry names a session. No client is called like that. */
export function sessionName(index: number): string {
  return `#${index}`
}

export function isRegistered(clientId: string): boolean {
  return clientId[0] === '#'
}

export function register(machine: Machine, entry: Entry, index: number): void {
  machine.sessions[sessionName(index)] = {
    sequenceNum: -1,
    response: null,
    index,
    ttlUs: Number(entry.value),
    activeUs: machine.timeUs!,
  }
}

/** Time never goes back, whatever the clock of the next leader says. Gives the sessions that have expired. */
export function advanceTime(machine: Machine, timeUs: number): readonly string[] {
  const nowUs = Math.max(machine.timeUs ?? timeUs, timeUs)
  machine.timeUs = nowUs
  const expired = Object.keys(machine.sessions).filter((id) => {
    const { ttlUs, activeUs = 0 } = machine.sessions[id]!
    return ttlUs !== undefined && nowUs - activeUs > ttlUs
  })
  for (const id of expired) delete machine.sessions[id]
  return expired
}

/** null stands for "nothing there". */
export function valueAtKey(values: Readonly<Record<string, Json>>, key: string): Json {
  return Object.hasOwn(values, key) ? values[key]! : null
}

/** §8: "if it receives a command whose serial number has already been executed". */
export function isExecuted(machine: Machine, clientId: string, sequenceNum: number): boolean {
  const session = machine.sessions[clientId]
  return session !== undefined && sequenceNum <= session.sequenceNum
}

/** Executes a command that was not executed before, and remembers its answer in the client's session. */
export function execute(machine: Machine, entry: Entry, index: number): Json {
  const old = valueAtKey(machine.values, entry.key)
  const value = effect(entry, old)
  machine.values[entry.key] = value
  const response = entry.op === 'cas' ? isSame(old, entry.expect) : entry.op === 'append' ? value : null
  const session = Object.freeze({ sequenceNum: entry.sequenceNum, response, index })
  machine.sessions[entry.clientId] =
    entry.timeUs === undefined
      ? session
      : { ...machine.sessions[entry.clientId], ...session, activeUs: machine.timeUs! }
  return response
}

/** What the key holds after the command. */
export function effect(entry: Entry, old: Json): Json {
  if (entry.op === 'cas') return isSame(old, entry.expect) ? entry.value : old
  if (entry.op === 'append') return Object.freeze([...(Array.isArray(old) ? old : []), entry.value])
  return entry.value
}

/** Equal as JSON. */
export function isSame(a: Json, b: Json): boolean {
  if (a === b) return true
  return typeof a === 'object' && typeof b === 'object' && JSON.stringify(a) === JSON.stringify(b)
}

export function recordTransfers(machine: Machine, completed: TransferIds): void {
  const transfers = { ...machine.$meta?.transfers }
  for (const [client, sequenceNum] of Object.entries(completed.transfers))
    transfers[client] = Math.max(transfers[client] ?? 0, sequenceNum)
  machine.$meta = { transfers }
}
