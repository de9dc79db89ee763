// Turns the error that ended a command into a message and an exit code.

import { CommanderError } from 'commander'
import { isRunTooLarge } from '../engine/stateSize.ts'
import { BadInput } from './badInput.ts'
import { printError } from './output.ts'
import { CodeStuck } from './watchdog.ts'

/** EX_SOFTWARE from sysexits.h. Exit code 1 is not used, because it means that a guarantee was violated. */
const EXIT_INTERNAL_ERROR = 70

/**
 * Prints an error and returns the exit code. Bad input gets a message and code 2, and stuck user code gets 3.
 * Anything else is a bug and gets a stack trace.
 */
export function printErrorAndGetExitCode(error: unknown): number {
  if (error instanceof CommanderError) return error.exitCode === 0 ? 0 : 2
  if (error instanceof BadInput || error instanceof CodeStuck || isRunTooLarge(error)) {
    printError(error.message)
    return error instanceof CodeStuck ? 3 : 2
  }
  printError(`netsplit itself failed: ${error instanceof Error ? error.stack : String(error)}`)
  return EXIT_INTERNAL_ERROR
}
