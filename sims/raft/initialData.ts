// What clients of before have left in the logs. What all servers have is agreed on; of the rest nobody can say whether it
// will ever be committed.

import type { Before, Json } from '../../src/kit/index.ts'
import { execute, freshMachine, isWrite } from './protocol/machine.ts'
import type { Disk, Entry } from './protocol/state.ts'

export function before(disks: readonly Json[]): Before {
  const logs = (disks as unknown as readonly Disk[]).map(({ log }) => log)
  const [first = [], ...others] = logs
  const isEverywhere = (entry: Entry, index: number) => others.every((log) => log[index]?.term === entry.term)
  const parting = first.findIndex((entry, index) => !isEverywhere(entry, index))
  const agreed = parting < 0 ? first.length : parting
  const machine = freshMachine()
  first.slice(0, agreed).forEach((entry, index) => {
    if (isWrite(entry)) execute(machine, entry, index + 1)
  })
  return { held: machine.values, unsettled: distinct(logs, agreed) }
}

/** Entries of the same index and term are the same entry. */
function distinct(logs: readonly (readonly Entry[])[], from: number): Before['unsettled'] {
  const entries = new Map<string, Entry>()
  for (const log of logs)
    log.forEach((entry, index) => {
      if (index >= from && isWrite(entry)) entries.set(`${index} ${entry.term}`, entry)
    })
  return [...entries.values()].map(({ op, key, value, expect }) => {
    return { f: op, key, value: op === 'cas' ? [expect, value] : value }
  })
}
