// Keeps each challenge's open hints and last scorecard in this browser. Each has its own key, so that a tab never
// overwrites what it did not change. Where storage is blocked or full, they last as long as the page.

import { type Grade, parseGrade, serializeGrade } from '../../../lab/tools/grade/savedGrade.ts'

const HINTS_KEY = 'netsplit.hints.v1.'
const GRADE_KEY = 'netsplit.scorecard.v1.'

export function loadHintCount(challenge: string): number {
  const count = Number(read(HINTS_KEY + challenge))
  return Number.isInteger(count) && count > 0 ? count : 0
}

export function saveHintCount(challenge: string, count: number): void {
  write(HINTS_KEY + challenge, count === 0 ? null : String(count))
}

export function loadGrade(challenge: string): Grade | null {
  return parseGrade(read(GRADE_KEY + challenge), challenge, import.meta.env.GRADER_VERSION)
}

export function saveGrade(challenge: string, grade: Grade | null): void {
  write(GRADE_KEY + challenge, grade && serializeGrade(grade, import.meta.env.GRADER_VERSION))
}

function read(key: string): string {
  try {
    return localStorage.getItem(key) ?? ''
  } catch {
    return ''
  }
}

function write(key: string, text: string | null): void {
  try {
    // If the new value does not fit, a reload must not bring back the old one.
    localStorage.removeItem(key)
    if (text !== null) localStorage.setItem(key, text)
  } catch {
    // Grading again takes seconds, so this is not worth a warning.
  }
}
