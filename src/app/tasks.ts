// Definitions that the main thread and the workers share for worker startup.

/**
 * A worker's role: simulating the displayed run, Monte Carlo runs with other seeds ('futures'), holding a spare copy of
 * the run for slow queries, or searching for failures.
 */
export type Task = 'run' | 'futures' | 'spare' | 'search'

/**
 * The message that a worker sends once it has acquired the Web Lock named after it. The worker holds that lock until it
 * terminates.
 */
export const ALIVE = 'alive'
