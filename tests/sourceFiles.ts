// The repository's source files as text, for the tests that lint them.

import { readdirSync, readFileSync } from 'node:fs'

export interface File {
  readonly path: string
  readonly text: string
}

export const sources = [...readFolder('src'), ...readFolder('sims')]

export function readFolder(folder: string): File[] {
  return readdirSync(folder, { recursive: true, encoding: 'utf8' })
    .filter((name) => /\.tsx?$/.test(name))
    .map((name) => `${folder}/${name.replaceAll('\\', '/')}`)
    .sort()
    .map((path) => ({ path, text: readFileSync(path, 'utf8') }))
}

/** `src/engine`, `src/ui` …; all sims are one layer. */
export function layerOf(path: string): string {
  const [first = '', second = ''] = path.split('/')
  return first === 'src' ? `${first}/${second}` : first
}

/** The text without comments and strings, line for line; of a template only what it computes. */
export function codeOf(text: string): string {
  const ignored =
    /\/\*[\s\S]*?\*\/|\/\/.*|'(?:\\.|[^'\\\n])*'|"(?:\\.|[^"\\\n])*"|`(?:\\.|[^`\\])*`|(?<=[(=:,|&!] ?)\/(?:\\.|\[[^\]\n]*\]|[^/\\\n])+\//g
  return text.replace(ignored, (part) => {
    const lines = '\n'.repeat(part.split('\n').length - 1)
    if (!part.startsWith('`')) return lines
    return [...part.matchAll(/\$\{([^}]*)\}/g)].map((match) => match[1]).join(' ') + lines
  })
}
