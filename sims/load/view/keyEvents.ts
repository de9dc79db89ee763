// The notes that are key events of a design, for "What happened". Start-up is no news: the first leader of a database,
// the first assignment of partitions, and the first holder of a lease.

import type { AccountHooks } from '../../../src/kit/index.ts'
import type { LoadSystem } from '../system.ts'

/** The notes of the protocols that a database runs, under their prefixed codes. */
const DATABASE_EVENTS: AccountHooks['events'] = {
  'raft elected': ({ term }) => term !== 1,
  'raft steppedDown': true,
  'replication fences': ({ why }) => why !== 'replication first',
  'replication leaseOut': true,
  'replication failsafe': true,
  'replication promotes': ({ epoch }) => epoch !== 1,
  'replication keeps': true,
  'replication dropped': true,
}

export const keyEvents: AccountHooks<LoadSystem>['events'] = {
  orderedSucceeds: ({ request }) => String(request),
  orderedFails: ({ request }) => String(request),
  refused: ({ why }) => why,
  expired: true,
  again: true,
  hedges: true,
  noBudget: true,
  drops: true,
  skips: true,
  uncounted: true,
  bypasses: true,
  keepsOld: true,
  changesWait: true,
  breaker: ({ state }) => state,
  ejected: true,
  takenOut: true,
  takenBack: true,
  visibleAgain: true,
  requeued: true,
  sessionOver: true,
  polledTooLate: true,
  assigns: ({ generation }) => generation > 1,
  assignsSample: ({ generation }) => generation > 1,
  // Each proposal raises the token by the number of servers.
  acquires: ({ token, servers }) => token >= 2 * servers,
  losesLease: true,
  fenced: true,
  knownKey: true,
  scalesUp: true,
  scalesDown: true,
  started: true,
  dropsTable: true,
  // Every server gets the order, and only the leader is meant to run it.
  ignoresDrop: ({ why }) => why !== 'moved',
  keepsBackup: true,
  ignoresRestore: true,
  restoreStarts: true,
  restoreEnds: true,
  ...DATABASE_EVENTS,
  'kafka fences': true,
  'kafka elects': true,
  'kafka electsEligible': true,
  'kafka electsLastLeader': true,
  'kafka electsUnclean': true,
  'kafka refusesRegistration': true,
  'kafka leavesIsr': true,
  'kafka joinsIsr': true,
  'kafka truncates': true,
}
