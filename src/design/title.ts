// The one line of a label that sentences use. The first load needs it, so it imports nothing.

export function titleOf(label: string): string {
  const lines = label.split('\n')
  return lines.find((line) => /[\p{L}\p{N}]/u.test(line)) ?? lines.join(' ')
}
