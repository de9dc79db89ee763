// Caches each run's columnar trace data on the main thread. An entry lives as long as its scenario is open, so
// reopening a view needs no refetch.

import type { Lab } from '../../lab/remote/lab.ts'
import { RunColumns } from '../../lab/run/diagram/columns.ts'

/** Keyed by the `ScenarioCard` object, which is created anew for every opened run. */
const columnsCache = new WeakMap<object, RunColumns>()

export function getCachedColumns(scenario: object): RunColumns {
  const columns = columnsCache.get(scenario) ?? new RunColumns()
  columnsCache.set(scenario, columns)
  return columns
}

/** The pause between chunks, so that input handling and rendering can run. */
const PAUSE_MS = 8

/** Fetches the missing column data from the lab, chunk by chunk. Stops early if `onPart` returns false. */
export async function fillColumns(
  lab: Lab,
  columns: RunColumns,
  onPart: (columns: RunColumns) => boolean = () => true,
): Promise<void> {
  for (;;) {
    const { version } = columns
    const part = await lab.diagram(columns.have)
    // If a concurrent call has updated the columns meanwhile, drop this chunk so that nothing is added twice.
    if (columns.version === version) columns.add(part)
    if (!onPart(columns) || columns.isWhole) return
    await new Promise((go) => setTimeout(go, PAUSE_MS))
  }
}
