// Everything that the command line prints. Labels and file names come from other people, and a terminal would execute
// the control characters in them.

const CONTROL_CHARACTER = /[^\P{Cc}\n\t]/gu

/** Uses JSON's notation, so that JSON output keeps its meaning. */
export function escapeControls(text: string): string {
  return text.replace(CONTROL_CHARACTER, (each) => `\\u${each.charCodeAt(0).toString(16).padStart(4, '0')}`)
}

export function writeOutput(text: string): void {
  process.stdout.write(escapeControls(text))
}

export function printLine(text: string): void {
  writeOutput(`${text}\n`)
}

export function printError(text: string): void {
  process.stderr.write(`${escapeControls(text)}\n`)
}
