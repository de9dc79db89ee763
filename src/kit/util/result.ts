// Invalid input is reported as a value, not an exception. The error is one sentence that names the field and the
// offending value.

export type Result<T> =
  { readonly ok: true; readonly value: T } | { readonly ok: false; readonly error: string }

/** Summarizes several problems in one sentence: the first in full, and a count of the rest. */
export function summarizeProblems(problems: readonly string[]): string {
  const [first = '', ...others] = problems
  return others.length === 0 ? first : `${first}; and ${others.length} more`
}

/** Formats an untrusted value for an error message: on one line, and at most 60 characters long. */
export function quoted(value: unknown): string {
  const text = (typeof value === 'string' ? value : (JSON.stringify(value) ?? String(value))).replace(
    /\s+/g,
    ' ',
  )
  return text.length > 60 ? `${text.slice(0, 57)}…` : text
}

/** Adds thousands separators: 10000000 becomes "10,000,000". */
export function formatThousands(value: number | string): string {
  const [whole = '', rest] = String(value).split('.')
  const commas = whole.replace(/\B(?=(\d{3})+$)/g, ',')
  return rest === undefined ? commas : `${commas}.${rest}`
}
