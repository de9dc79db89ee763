// Derives the initial state from preloaded logs. Entries that are on every server count as applied. The remaining
// entries may or may not be committed later.

import type { InitialState, Json } from '../../src/kit/index.ts'
import { execute, freshMachine, isWrite } from './protocol/machine.ts'
import type { Disk, Entry } from './protocol/state.ts'

export function before(disks: readonly Json[]): InitialState {
  const logs = (disks as unknown as readonly Disk[]).map(({ log }) => log)
  const [first = [], ...others] = logs
  const isEverywhere = (entry: Entry, index: number) => others.every((log) => log[index]?.term === entry.term)
  const parting = first.findIndex((entry, index) => !isEverywhere(entry, index))
  const agreed = parting < 0 ? first.length : parting
  const machine = freshMachine()
  first.slice(0, agreed).forEach((entry, index) => {
    if (isWrite(entry)) execute(machine, entry, index + 1)
  })
  return { held: machine.values, unsettled: distinctWrites(logs, agreed) }
}

/** The distinct writes from position `from` on. Entries with the same index and term are identical. */
function distinctWrites(logs: readonly (readonly Entry[])[], from: number): InitialState['unsettled'] {
  const entries = new Map<string, Entry>()
  for (const log of logs)
    log.forEach((entry, index) => {
      if (index >= from && isWrite(entry)) entries.set(`${index} ${entry.term}`, entry)
    })
  return [...entries.values()].map(({ op, key, value, expect }) => {
    return { f: op, key, value: op === 'cas' ? [expect, value] : value }
  })
}
