// Serializes a design and its scorecard for storage. Only the grader version that wrote the text can read it, so there
// are no old formats to parse. Parsing rejects corrupt data, another version's result and another challenge's
// scorecard.

import { Fingerprint } from '../../../engine/fingerprint.ts'
import type { Grammar } from '../../../kit/topology/grammar.ts'
import type { Scorecard } from './types.ts'

/** The design as it was submitted, and its scorecard. */
export interface Grade {
  readonly text: string
  /** The grammar of `text`. It is 1 only if the text has the same meaning in the latest grammar. */
  readonly grammar: Grammar
  readonly card: Scorecard
}

export function serializeGrade(grade: Grade, graderVersion: string): string {
  const checksum = new Fingerprint()
  checksum.text(JSON.stringify([graderVersion, grade]))
  return JSON.stringify({ checksum: String(checksum), grade })
}

export function parseGrade(saved: string, challenge: string, graderVersion: string): Grade | null {
  try {
    const { grade } = JSON.parse(saved) as { grade: Grade }
    return serializeGrade(grade, graderVersion) === saved && grade.card.challenge === challenge ? grade : null
  } catch {
    return null
  }
}
