// Exports the client history as JSON Lines, with the same fields and values as the EDN export.

import type { ExportSource } from '../../run/recording/exportSource.ts'
import { jepsenOps } from './operations.ts'

export function* historyLines(run: ExportSource): Generator<string> {
  for (const { type, f, value, answer, process, time, index, client, initial, judged } of jepsenOps(run))
    yield JSON.stringify({ type, f, value, answer, process, time, index, client, initial, judged })
}
