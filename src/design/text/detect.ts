// Recognizes design text without loading its parser.

import { DESIGN_VERSION } from '../version.ts'

export const HEADER = `design ${DESIGN_VERSION}`

/**
 * A flow counts too, so that text that only lacks its header gets an error instead of being read as free text. Markdown
 * with a design in a code block does not count, and goes through the import.
 */
export function isDesignText(text: string): boolean {
  const lines = text
    .split(/[\r\n]+/)
    .map((line) => line.trim())
    .filter((line) => !/^(?:#|\/\/|$)/.test(line))
  return (
    /^design\s+\d+\s*(?:$|;|#|\/\/)/.test(lines[0] ?? '') ||
    (lines.some((line) => /^flow (?:"[^"]*"|\S+) from [^{]+\{/.test(line)) &&
      !lines.some((line) => /^(?:```|~~~)/.test(line)))
  )
}
