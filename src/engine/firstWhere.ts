// Binary search.

/**
 * The first index in [0, count) for which the predicate is true, or `count` if there is none. The predicate must also
 * be true for all later indices.
 */
export function firstWhere(count: number, isSo: (index: number) => boolean): number {
  let [low, high] = [0, count]
  while (low < high) {
    const middle = (low + high) >> 1
    if (isSo(middle)) high = middle
    else low = middle + 1
  }
  return low
}
