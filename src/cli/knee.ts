// The knee command: a design's capacity limit and its bottleneck.

import { SYSTEMS } from '../app/systems.ts'
import type { Settings } from '../engine/process.ts'
import type { Knee } from '../kit/metrics/knee.ts'
import {
  describeKnee,
  describeLatencyGoal,
  formatPoint,
  KNEE_COLUMNS,
  NO_FIXED_RATE,
} from '../kit/metrics/kneeText.ts'
import { quoted } from '../kit/util/result.ts'
import { findKnee } from '../lab/explain/knee.ts'
import { BadInput } from './badInput.ts'
import { printLine } from './output.ts'
import { type ChangeOptions, loadRunDocument, specOf } from './source.ts'

export interface KneeOptions extends ChangeOptions {
  readonly json?: boolean
}

export async function knee(name: string, options: KneeOptions): Promise<number> {
  const document = await loadRunDocument(name, options)
  const found = findKnee(SYSTEMS.loaded(), document)
  if (found === null)
    throw new BadInput(`${quoted(name)} has no request rate to vary. ${NO_FIXED_RATE} Try load/own.`)
  if (options.json) printLine(JSON.stringify(found))
  else print(found, specOf(document).settings)
  return 0
}

function print(found: Knee, { goalUs }: Settings): void {
  const rows = [KNEE_COLUMNS, ...found.points.map(formatPoint)]
  const widthOf = (column: number) => Math.max(9, ...rows.map((cells) => cells[column]!.length + 1))
  for (const cells of rows) {
    const numbers = cells.slice(0, -1).map((cell, column) => cell.padStart(widthOf(column)))
    printLine(`${numbers.join(' ')}  ${cells.at(-1)}`)
  }
  printLine(`\n${describeKnee(found).join('\n')}`)
  if (typeof goalUs === 'number') printLine(describeLatencyGoal(found, goalUs))
}
