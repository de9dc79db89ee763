// The size of the "unsafe variant" label, for layouts that must leave room for it.

import type { FigureSizes } from '../shared/sizes.ts'
import { textWidth } from '../shared/textWidth.ts'

export const UNSAFE_VARIANT_TEXT = 'unsafe variant'

export function plateSize(sizes: FigureSizes): { readonly w: number; readonly h: number } {
  return { w: textWidth(UNSAFE_VARIANT_TEXT, sizes.small) + 24, h: sizes.small * 1.9 }
}
