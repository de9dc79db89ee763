// The core lessons, ordered by how often their topics come up in system design interviews. The order is a judgment.

import { CORE_LESSONS } from './course.ts'

const ESSENTIAL_LESSONS: readonly string[] = [
  'quorum/cap-intro',
  'replication/sync-vs-async',
  'hashing/intro-2',
  'load/busy',
  'load/stampede',
  'hashing/latest-posts',
  'transactions/unknown-payment',
  'events/offset-after',
  'load/stays-down',
  'isolation/lost-update',
  'quorum/fast-or-consistent',
  'hashing/celebrity',
  'load/edge-of-window',
  'kafka/ordering',
  'replication/read-your-writes',
  'load/late-fill',
  'raft/intro',
  'transactions/2pc-vs-saga-2',
  'transactions/no-conductor-2',
  'leases/two-holders',
]

export const LESSONS_BY_IMPORTANCE: readonly string[] = [...new Set([...ESSENTIAL_LESSONS, ...CORE_LESSONS])]
