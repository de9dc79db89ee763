// How far a system goes: the same one at up to twelve loads, with the box that gives in first.

import { SIMS } from '../app/registry.ts'
import { findKnee } from '../lab/batch/knee.ts'
import type { Knee, LoadPoint } from '../sim/knee.ts'
import { quoted } from '../sim/result.ts'
import { milliseconds } from '../sim/words.ts'
import { BadInput } from './badInput.ts'
import { type ChangeOptions, runNamed } from './source.ts'

export interface KneeOptions extends ChangeOptions {
  readonly json?: boolean
}

export async function knee(name: string, options: KneeOptions): Promise<number> {
  const found = findKnee(SIMS, await runNamed(name, options))
  if (found === null) throw new BadInput(`${quoted(name)} is under no load; try load/own`)
  if (options.json) console.log(JSON.stringify(found))
  else print(found)
  return 0
}

function print({ points, most, over }: Knee): void {
  console.log('    asked   in time        p99  busiest')
  for (const point of points) console.log(line(point))
  if (over === null) console.log('\nIt answers in time at every load that was tried.')
  else if (most === null) console.log('\nIt is too much at every load that was tried.')
  else {
    const [first] = over.boxes
    const box = first === undefined ? '' : `; ${first.box} gives in first, ${percent(first.busy)} busy`
    console.log(`\nIt goes up to about ${Math.round(most.offered)} a second${box}.`)
  }
}

function line({ offered, inTime, p99Us, boxes: [first] }: LoadPoint): string {
  const wait = p99Us === null ? '-' : `${milliseconds(p99Us)} ms`
  const busiest = first === undefined ? '' : `${first.box} ${percent(first.busy)}`
  return `${rate(offered)} ${rate(inTime)} ${wait.padStart(10)}  ${busiest}`
}

function rate(perS: number): string {
  return `${Math.round(perS)}/s`.padStart(9)
}

function percent(share: number): string {
  return `${Math.round(100 * share)} %`
}
