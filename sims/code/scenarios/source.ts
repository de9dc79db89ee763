// Wraps the members of a starter or a solution in a complete file.

export function sourceOf(members: string, declarations = ''): string {
  const head = "import { Node, type Request } from 'netsplit/code'"
  return `${head}\n${declarations}\nexport default class extends Node {${members}}\n`
}
