// A clause for each reason that a request can fail with.

export const REASONS: Readonly<Record<string, string>> = {
  limit: 'the rate limit was exceeded',
  full: 'the queue is full',
  expired: 'the deadline was exceeded',
  error: 'the server returned an error',
  timeout: 'the call timed out',
  open: 'the circuit breaker is open',
  pool: 'the connection pool is exhausted',
  nobody: 'no server is available',
  refused: 'the connection was refused',
  reset: 'the connection was reset',
  off: 'the server is stopped',
  moved: 'the server is not the primary or leader',
  noLeader: 'there is no primary or leader',
  noQuorum: 'too few replicas responded',
  dropped: 'the table was dropped',
  restoring: 'the database is being restored',
  noSnapshot: 'there is no snapshot yet',
  underMinIsr: 'the partition has too few in-sync replicas',
  fenced: 'the fencing token is outdated',
  conflict: 'every attempt conflicted with another request',
}
