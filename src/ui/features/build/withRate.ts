// Applies an estimated request rate to a design. This module is loaded on demand, because it needs the design parser.

import { completeDesign } from '../../../design/complete.ts'
import { setOption } from '../../../design/edit.ts'
import { parseDesign } from '../../../design/legacy/grammar2/parse.ts'
import { serializeDesign } from '../../../design/legacy/grammar2/serialize.ts'

/**
 * Rates are clamped to this value. The clamped rate is still too high to simulate, so the lab rejects it and reports
 * its usual error message.
 */
const MAX_TYPED_PER_S = 1_000_000_000

/** Sets the request rate of the design's first `users` component. The design must be runnable. */
export function withRate(text: string, perS: number): string {
  const reading = parseDesign(text)
  if (!reading.ok) return text
  const { design } = completeDesign(reading.value.design)
  const users = design.components.find(({ kind }) => kind === 'users')?.name ?? ''
  const edited = setOption(design, users, 'rate', Math.min(perS, MAX_TYPED_PER_S))
  return edited.ok ? serializeDesign(edited.value) : text
}
