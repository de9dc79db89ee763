// Grades code in this thread, and derives variants of an exercise's starter and solution.

import { SYSTEMS } from '../../../../src/app/systems.ts'
import {
  findPlace,
  type RunDocument,
  stockDocument,
  withTopology,
} from '../../../../src/document/document.ts'
import { gradeCode } from '../../../../src/lab/tools/pool/gradeCode.ts'
import { createLocalRunner } from '../../../../src/lab/tools/pool/local.ts'

export const SIMS = await SYSTEMS.of('code/echo')

export const exerciseOf = (name: string) => findPlace(SIMS, `code/${name}`)!.sim.code!.exercise

export function grade(name: string, source: string, previous?: RunDocument) {
  return gradeCode([createLocalRunner(SYSTEMS)], { exercise: `code/${name}`, source, previous })
}

export type Edit = readonly [from: string | RegExp, to: string]

export function edit(source: string, ...edits: readonly Edit[]): string {
  return edits.reduce((text, [from, to]) => {
    const edited = text.replace(from, to)
    if (edited === text) throw new Error(`The source has no ${from}`)
    return edited
  }, source)
}

export const NAMES = SIMS.map(({ code }) => code!.exercise.id.slice('code/'.length))

export function documentOf(name: string, source: string): RunDocument {
  return withTopology(stockDocument(findPlace(SIMS, `code/${name}`)!), { code: { api: 1, source } })
}
