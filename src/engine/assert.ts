// Assertions for programming errors. Bad input is rejected before it reaches this code.

export function assert(condition: unknown, message: string): asserts condition {
  if (!condition) fail(message)
}

/** Throws an assertion error. On hot paths, test the condition first so that the message is built only on failure. */
export function fail(message: string): never {
  throw new Error(`assertion failed: ${message}`)
}
