// Definitions shared by the page and its workers for starting a worker.

/**
 * A worker's role: the displayed run, its possible futures, a spare copy of the run for slow queries, or a failure
 * search.
 */
export type Task = 'run' | 'futures' | 'spare' | 'search'

/** The message that a worker sends once it holds the Web Lock with its name. It keeps the lock until it terminates. */
export const ALIVE = 'alive'
