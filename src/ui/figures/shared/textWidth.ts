// Estimates text width without the DOM, so that label placement can be pure. Widths approximate IBM Plex Sans by
// character class, rounded up so that a fallback font still fits.

const NARROW = new Set("iljtfrI1.,:;'|!()[] ")
const WIDE = new Set('mwMW@%→—')

function emOf(letter: string): number {
  if (NARROW.has(letter)) return 0.37
  if (WIDE.has(letter)) return 0.92
  return letter >= 'A' && letter <= 'Z' ? 0.7 : 0.6
}

export function textWidth(text: string, sizePx: number): number {
  let em = 0
  for (const letter of text) em += emOf(letter)
  return em * sizePx
}

/** Returns the width of monospace text, at about 0.6 em per character. */
export function dataWidth(text: string, sizePx: number): number {
  return [...text].length * 0.602 * sizePx
}

/** Shortens a name with an ellipsis in the middle. The end is preserved, because similar names usually differ there. */
export function truncateName(name: string, letters: number): string {
  return name.length <= letters ? name : `${name.slice(0, letters - 3)}…${name.slice(-2)}`
}

/** The maximum length of a name at the start of a lane or log row. */
export const MAX_ROW_NAME_CHARS = 11
