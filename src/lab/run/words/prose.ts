// Finds the sentences in JSON data.

/** Only these fields are rewritten. Others may hold identifiers that commands and scripts depend on. */
const PROSE_FIELDS = new Set([
  'also',
  'ask',
  'detail',
  'endTitle',
  'explanation',
  'help',
  'how',
  'mechanism',
  'reason',
  'say',
  'says',
  'text',
  'title',
])
const COMMAND_FIELDS = new Set(['do', 'command'])

/** Rewrites a sentence, or the prose fields of JSON data. */
export function mapProse<T>(value: T, rewrite: (text: string) => string): T {
  const visit = (each: unknown, isProse: boolean): unknown => {
    if (typeof each === 'string') return isProse ? rewrite(each) : each
    if (typeof each !== 'object' || each === null) return each
    if (Array.isArray(each)) return each.map((item) => visit(item, isProse))
    return Object.fromEntries(
      Object.entries(each).map(([key, field]) => [
        key,
        COMMAND_FIELDS.has(key) ? field : visit(field, PROSE_FIELDS.has(key)),
      ]),
    )
  }
  return visit(value, true) as T
}
