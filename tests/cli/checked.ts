// Calls `netsplit check` synchronously, without the argument parser, and returns its output and exit code.

import { vi } from 'vitest'
import { BadInput } from '../../src/cli/badInput.ts'
import { check } from '../../src/cli/check.ts'
import type { CheckOptions } from '../../src/cli/checkOptions.ts'

export interface Checked {
  readonly status: number
  readonly out: string
  /** What is wrong with the input; empty if nothing is. */
  readonly refusal: string
}

/** `args` are options with their values: `['--consistency', 'causal']`. */
export function checked(file: string, model: string, args: readonly string[] = []): Checked {
  const options: Record<string, string> = { model }
  for (let i = 0; i < args.length; i += 2) options[named(args[i]!)] = args[i + 1]!
  const log = vi.spyOn(console, 'log').mockImplementation(() => {})
  try {
    const status = check(file, options as unknown as CheckOptions)
    return { status, out: log.mock.calls.flat().join('\n'), refusal: '' }
  } catch (error) {
    if (!(error instanceof BadInput)) throw error
    return { status: 2, out: '', refusal: error.message }
  } finally {
    log.mockRestore()
  }
}

/** "--stale-for" is `staleFor`. */
function named(option: string): string {
  return option.slice(2).replace(/-([a-z])/g, (_, letter: string) => letter.toUpperCase())
}
