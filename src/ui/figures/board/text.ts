// Measures and wraps user text without the DOM, so that the page and an exported picture break lines alike.

import { textWidth } from '../shared/textWidth.ts'

export const TITLE_PX = 15
export const TEXT_PX = 14
export const LINE_PX = 17

const FULL_WIDTH = /[\u2e80-\ud7a3\uff00-\uff60]|\p{Extended_Pictographic}/gu
/** XML cannot represent most control characters, even escaped. */
const UNPRINTABLE = /[\p{Cc}\p{Cs}\ufffe\uffff]/gu

export function measureText(text: string, sizePx = TEXT_PX): number {
  return 0.95 * textWidth(text, sizePx) + 0.6 * sizePx * (text.match(FULL_WIDTH)?.length ?? 0)
}

export function measureLines(lines: readonly string[], sizePx = TEXT_PX): number {
  return Math.max(0, ...lines.map((line) => measureText(line, sizePx)))
}

/** Breaks at spaces and hyphens, and inside a word only if the word is longer than a line. */
export function wrapText(text: string, widthPx: number, sizePx = TEXT_PX, maxLines = Infinity): string[] {
  const fits = (line: string) => measureText(line.trimEnd(), sizePx) <= widthPx
  const lines = text.split('\n').flatMap((paragraph) => {
    const words = paragraph.replace(UNPRINTABLE, ' ').match(/[^ -]*[ -]?/g) ?? []
    const wrapped = ['']
    for (const part of words.flatMap((word) => (fits(word) ? [word] : [...word])))
      if (fits(wrapped.at(-1) + part)) wrapped[wrapped.length - 1] += part
      else wrapped.push(part)
    return wrapped.map((line) => line.trimEnd())
  })
  return lines.length > maxLines ? [...lines.slice(0, maxLines - 1), `${lines[maxLines - 1]}…`] : lines
}

/** The narrowest form of a label, with a line for each word. A number stays with its unit. */
export function stackWords(lines: readonly string[]): string[] {
  return lines.flatMap((line) => line.split(/(?<!\d) /))
}
