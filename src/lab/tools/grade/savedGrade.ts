// A scorecard and its design as text for storage. Only the grader that wrote it can read it, so no old format needs
// parsing: one checksum rejects damaged data, another challenge's scorecard, and the verdict of another version.

import { Fingerprint } from '../../../engine/fingerprint.ts'
import type { Grammar } from '../../../kit/topology/grammar.ts'
import type { Scorecard } from './types.ts'

/** The design as it was submitted, and its scorecard. */
export interface Grade {
  readonly text: string
  /** 1 only for a text that means the same in the latest grammar. */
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
