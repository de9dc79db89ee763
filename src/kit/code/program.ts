// What the other layers know of a system that runs a user's code.

/** Raise it when a change to the API or the interpreter would change the runs of existing code. */
export const CODE_API_VERSION = 1
export const MAX_SOURCE_LENGTH = 50_000
/** The guarantee that an exception or an exceeded limit breaks. Its parameters are the message and the line, or 0. */
export const CODE_ERROR = 'codeRuns'

export interface StoredCode {
  readonly api: typeof CODE_API_VERSION
  readonly source: string
}

export interface CodeProblem {
  readonly message: string
  /** Counted from 1, or 0 if unknown. */
  readonly line: number
}

export interface ProgramInfo {
  readonly source: string
  /** The line on which each method starts. */
  readonly methods: Readonly<Record<string, number>>
  /** A problem that was found without running the code. A run of such code stops once the nodes have booted. */
  readonly problem: CodeProblem | null
}

export const handlerOf = (type: string): string => `on${type.charAt(0).toUpperCase()}${type.slice(1)}`
