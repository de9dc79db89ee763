// Determines the order in which clients saw writes acknowledged. That order can differ from the order of the writes'
// version numbers.

import type { Version } from '../protocol/versions.ts'
import type { PictureView } from '../system.ts'

export function wasAckedAfter({ puts }: PictureView['truth'], later: Version, earlier: Version): boolean {
  const ackedRowOf = ({ writer, n }: Version) =>
    puts.findLast(({ version }) => version.writer === writer && version.n === n)?.ackedRow ?? -1
  const earlierRow = ackedRowOf(earlier)
  return earlierRow >= 0 && ackedRowOf(later) > earlierRow
}
