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

/** Returns the Levenshtein distance: the number of insertions, deletions and substitutions that turn `a` into `b`. */
export function editDistance(a: string, b: string): number {
  let above = Array.from({ length: b.length + 1 }, (_, i) => i)
  for (let row = 1; row <= a.length; row++) {
    const here = [row]
    for (let column = 1; column <= b.length; column++) {
      const changed = above[column - 1]! + (a[row - 1] === b[column - 1] ? 0 : 1)
      here.push(Math.min(changed, above[column]! + 1, here[column - 1]! + 1))
    }
    above = here
  }
  return above[b.length]!
}
