// Loads the frozen grammars on demand. Documents are validated synchronously, so whoever receives one loads them first.

type Grammars = typeof import('./compile/legacy/read.ts')

let loaded: Grammars | undefined

export async function loadGrammars(): Promise<void> {
  loaded ??= await import('./compile/legacy/read.ts')
}

export function frozenGrammars(): Grammars {
  if (loaded === undefined) throw new Error('assertion failed: the frozen grammars were loaded')
  return loaded
}
