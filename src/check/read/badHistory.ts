// The error for a history that cannot be parsed, with the line number.

export class BadHistory extends Error {
  /** `line` is 1-based, or null if the problem concerns the whole history. */
  constructor(line: number | null, problem: string) {
    super(line === null ? problem : `line ${line}: ${problem}`)
  }
}

const MAX_SHOWN = 40

export function inputExcerpt(text: string): string {
  return text.length > MAX_SHOWN ? `${text.slice(0, MAX_SHOWN - 1)}…` : text
}
