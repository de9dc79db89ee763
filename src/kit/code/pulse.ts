// Lets a worker observe each entry into a user's code, so that a watchdog can tell a long run from a stuck one.

/** `beat` is called on entering the code, and `rest` on leaving it. */
export const codePulse = { beat: (): void => {}, rest: (): void => {} }

export const CODE_STUCK =
  'The code was stopped because it ran too slowly, so there is no verdict. Look for a loop over a very large array or string.'
