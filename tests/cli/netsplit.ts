// Runs the command line inside the test process, which saves a second of startup per command. Tests of signals, heap
// limits and worker threads need a real process: see spawn.ts.

import { vi } from 'vitest'
import { runCommand } from '../../src/cli/main.ts'

export interface CommandResult {
  readonly status: number | null
  readonly out: string
  readonly err: string
}

let previous: Promise<unknown> = Promise.resolve()

/** Concurrent calls run one after another, because they share the process's output streams. */
export function netsplit(args: readonly string[]): Promise<CommandResult> {
  const result = previous.then(() => runCaptured(args))
  previous = result.catch(() => {})
  return result
}

async function runCaptured(args: readonly string[]): Promise<CommandResult> {
  const stopOut = capture(process.stdout)
  const stopErr = capture(process.stderr)
  const status = await runCommand(args)
  return { status, out: stopOut(), err: stopErr() }
}

/** Returns a function that ends the capture and returns the text. */
function capture(stream: NodeJS.WriteStream): () => string {
  let text = ''
  const write = vi.spyOn(stream, 'write').mockImplementation((chunk) => {
    text += chunk
    return true
  })
  return () => {
    write.mockRestore()
    return text
  }
}

export function check(file: string, model: string, args: readonly string[] = []): Promise<CommandResult> {
  return netsplit(['check', file, '--model', model, ...args])
}
