// A bitset of small integers as plain data, which is fast to query and to copy.

export function isMarked(word: number, n: number): boolean {
  return ((word >>> (n & 31)) & 1) === 1
}

/** Returns `word` with the bit for `n` set. */
export function withMark(word: number, n: number): number {
  return word | (1 << (n & 31))
}

export function has(marks: readonly number[], n: number): boolean {
  return isMarked(marks[n >> 5] ?? 0, n)
}

export function add(marks: number[], n: number): void {
  const at = n >> 5
  while (marks.length <= at) marks.push(0)
  marks[at] = withMark(marks[at]!, n)
}
