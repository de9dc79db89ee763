// Shortens labels and lists them in sentences.

import { quoted } from '../../kit/util/result.ts'
import { titleOf } from '../title.ts'
import type { Load } from './imported.ts'

export { titleOf }

/** The title without its count and options. */
export function nameOf(label: string): string {
  const title = titleOf(label)
  return title.split(/\(| [x×] ?\d/)[0]!.trim() || title
}

export function mention(...labeled: readonly { readonly label: string }[]): string {
  return labeled
    .map(({ label }) => (label === '' ? 'an unlabeled shape' : `“${quoted(titleOf(label))}”`))
    .join(', ')
}

export function describeLoad({ text, hitRate }: Load): string {
  return hitRate === undefined ? text : `${text}, ${Math.round(100 * hitRate)}% hit rate`
}

export function shorten(text: string, length: number): string {
  return text.length <= length ? text : `${text.slice(0, length - 1).replace(/\p{Cs}$/u, '')}…`
}
