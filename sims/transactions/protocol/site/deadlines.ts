// A site's deadlines. Thousands may be pending, so they are stored in one sorted list and the next deadline is found
// without a scan. Deletion is lazy: a deadline that was postponed or is no longer needed stays in the list until it
// expires or the list is compacted.

import { firstWhere } from '../../../../src/kit/index.ts'
import type { Memory } from '../state.ts'

/** The maps in `Memory` whose entries have a `dueUs` deadline. */
const WATCHED = ['tasks', 'deals', 'errands', 'holds', 'sagas', 'proposals', 'outbox'] as const
export type Watched = (typeof WATCHED)[number]

export interface DeadlineEntry {
  readonly atUs: number
  readonly of: Watched
  readonly id: string
}

export interface Deadlines {
  /** Sorted by time, earliest first. */
  appointments: DeadlineEntry[]
  /** The list is compacted, removing stale entries, when it reaches this length. */
  most: number
}

/** Stale deadlines are not purged until the list has at least this many entries. */
const MIN_COMPACTION_LENGTH = 64

export function freshDeadlines(): Deadlines {
  return { appointments: [], most: MIN_COMPACTION_LENGTH }
}

export function addDeadline(memory: Memory, appointment: DeadlineEntry): void {
  const { agenda } = memory
  if (agenda.appointments.length >= agenda.most) dropStaleDeadlines(memory)
  const { appointments } = agenda
  const place = placeAfter(appointments, appointment.atUs)
  if (place === appointments.length) appointments.push(appointment)
  else appointments.splice(place, 0, appointment)
}

/** Registers the deadlines of everything that was recovered from the log. */
export function addRecoveredDeadlines(memory: Memory): void {
  for (const of of WATCHED)
    for (const id of Object.keys(memory[of])) {
      const { dueUs } = memory[of][id]!
      if (dueUs >= 0) addDeadline(memory, { atUs: dueUs, of, id })
    }
}

function dropStaleDeadlines(memory: Memory): void {
  const { agenda } = memory
  agenda.appointments = agenda.appointments.filter((one) => isCurrentDeadline(memory, one))
  agenda.most = Math.max(MIN_COMPACTION_LENGTH, 2 * agenda.appointments.length)
}

function isCurrentDeadline(memory: Memory, { of, id, atUs }: DeadlineEntry): boolean {
  return memory[of][id]?.dueUs === atUs
}

/** The index of the first deadline after `atUs`. A new deadline usually belongs at the end of the list. */
function placeAfter(appointments: readonly DeadlineEntry[], atUs: number): number {
  return firstWhere(appointments.length, (place) => appointments[place]!.atUs > atUs)
}

export type Due = Readonly<Record<Watched, readonly string[]>>

/** Removes and returns all expired entries. Some of them may be stale. */
export function takeDue({ agenda }: Memory, nowUs: number): Due {
  const due: Record<Watched, string[]> = {
    tasks: [],
    deals: [],
    errands: [],
    holds: [],
    sagas: [],
    proposals: [],
    outbox: [],
  }
  const past = agenda.appointments.splice(0, placeAfter(agenda.appointments, nowUs))
  for (const { of, id } of past) due[of].push(id)
  return due
}

/**
 * Yields the items that are still due, in insertion order. Each item is checked just before it is yielded, because
 * handling an earlier item may change its deadline.
 */
export function* stillDue<T extends { readonly dueUs: number }>(
  all: Readonly<Record<string, T>>,
  due: readonly string[],
  nowUs: number,
): Generator<T> {
  for (const id of inOrderOf(all, due)) {
    const one = all[id]
    if (one !== undefined && one.dueUs >= 0 && one.dueUs <= nowUs) yield one
  }
}

function inOrderOf(all: Readonly<Record<string, unknown>>, due: readonly string[]): readonly string[] {
  if (due.length < 2) return due
  const wanted = new Set(due)
  return Object.keys(all).filter((id) => wanted.has(id))
}

/** The time of the next deadline, or null if there is none. Drops the stale entries that precede that deadline. */
export function nextDeadlineUs(memory: Memory): number | null {
  const { appointments } = memory.agenda
  const first = appointments.findIndex((one) => isCurrentDeadline(memory, one))
  appointments.splice(0, first < 0 ? appointments.length : first)
  return appointments[0]?.atUs ?? null
}
