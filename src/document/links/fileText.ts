// Decodes a text file of unknown encoding. Files from Windows may have a byte order mark, or use UTF-16 or
// Windows-1252.

export interface FileText {
  readonly text: string
  /** The encoding that was assumed if the file is neither UTF-8 nor UTF-16. Otherwise null. */
  readonly guessed: string | null
}

const WINDOWS = 'windows-1252'

export function fileText(bytes: Uint8Array): FileText {
  const wide = wideEncoding(bytes)
  if (wide !== null) return { text: new TextDecoder(wide).decode(bytes), guessed: null }
  try {
    return { text: new TextDecoder('utf-8', { fatal: true }).decode(bytes), guessed: null }
  } catch {
    return { text: new TextDecoder(WINDOWS).decode(bytes), guessed: WINDOWS }
  }
}

/** Detects UTF-16 from the byte order mark, or from alternating zero bytes at the start. Returns null otherwise. */
function wideEncoding([first, second, third, fourth]: Uint8Array): string | null {
  if (first === 0xff && second === 0xfe) return 'utf-16le'
  if (first === 0xfe && second === 0xff) return 'utf-16be'
  if (first !== 0 && second === 0 && third !== 0 && fourth === 0) return 'utf-16le'
  return first === 0 && second !== 0 && third === 0 && fourth !== 0 ? 'utf-16be' : null
}
