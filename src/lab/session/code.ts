// What the page shows of a run's code: its source, its first error, and the handler of the current event.

import type { Violation } from '../../engine/observer.ts'
import { CODE_ERROR, type CodeProblem } from '../../kit/code/program.ts'
import type { Sim } from '../../kit/system/sim.ts'
import { isSameJson } from '../../kit/util/sameJson.ts'
import type { Recording } from '../run/recording/recording.ts'
import { describeViolation } from '../run/words/violations.ts'

export interface CodePicture {
  readonly exercise: NonNullable<Sim['code']>['exercise']
  readonly source: string
  /** True if the document has no code, so that the starter code runs. */
  readonly isStock: boolean
  /** The error that halts the run, even if the playhead has not reached it. */
  readonly error: (CodeProblem & { readonly row: number }) | null
  /** The run's first violation, which may also lie ahead of the playhead. */
  readonly violation: { readonly text: string; readonly row: number } | null
}

export interface Handler {
  readonly method: string
  readonly line: number
}

let latest: CodePicture | null = null

/** Returns the same object until it changes, so that the worker does not resend it with every frame. */
export function describeCode({ place, document, timeline }: Recording): CodePicture | null {
  const { code } = place.sim
  if (code === undefined) return null
  const halt = timeline.end.violations.find(({ invariant }) => invariant === CODE_ERROR)
  const [first] = timeline.end.violations
  const picture = {
    exercise: code.exercise,
    source: code.program.source,
    isStock: document.code === undefined,
    error: halt
      ? { message: toSentence(place.sim, halt), line: Number(halt.params[1]), row: halt.row }
      : null,
    violation: first ? { text: toSentence(place.sim, first), row: first.row } : null,
  }
  if (!isSameJson(picture, latest)) latest = picture
  return latest
}

const toSentence = (sim: Sim, violation: Violation): string =>
  describeViolation(sim, violation).replace(/[^.?]$/, '$&.')

export function findHandler({ place, timeline }: Recording, row: number): Handler | null {
  const methods = place.sim.code?.program.methods
  if (methods === undefined || row < 0) return null
  const method = timeline.trace.notes(row).find(({ code }) => code === 'handles')?.params[0]
  return typeof method === 'string' && Object.hasOwn(methods, method)
    ? { method, line: methods[method]! }
    : null
}
