// "Did you mean" suggestions: finds the known names that are spelled most like the user's input.

/** Only this many characters of the input are compared. No known name is longer than this limit. */
const MAX_COMPARED_LENGTH = 60

/** Returns up to `most` names, closest first by edit distance. Ties keep their original order. */
export function nearest(typed: string, names: readonly string[], most: number): readonly string[] {
  const wanted = typed.slice(0, MAX_COMPARED_LENGTH)
  return names
    .map((name, place) => ({ name, place, distance: editDistance(wanted, name) }))
    .sort((a, b) => a.distance - b.distance || a.place - b.place)
    .slice(0, most)
    .map(({ name }) => name)
}

/** A sentence to append to a list of the known `names`, if `typed` looks like a typo of one. Otherwise empty. */
export function suggestTypo(typed: unknown, names: readonly string[]): string {
  if (typeof typed !== 'string' || typed.length > MAX_COMPARED_LENGTH) return ''
  const [closest] = nearest(typed, names, 1)
  const isTypo = names.length > 1 && editDistance(typed, closest!) <= closest!.length / 4
  return isTypo ? `. Did you mean ${closest}?` : ''
}

/** Returns the Levenshtein distance: the number of insertions, deletions and substitutions that turn `a` into `b`. */
export function editDistance(a: string, b: string): number {
  const distances: number[] = []
  for (let column = 0; column <= b.length; column++) distances.push(column)
  for (let row = 0; row < a.length; row++) {
    const letter = a.charCodeAt(row)
    let diagonal = distances[0]!++
    for (let column = 1; column <= b.length; column++) {
      const changed = diagonal + (letter === b.charCodeAt(column - 1) ? 0 : 1)
      diagonal = distances[column]!
      distances[column] = Math.min(changed, diagonal + 1, distances[column - 1]! + 1)
    }
  }
  return distances[b.length]!
}
