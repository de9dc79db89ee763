// Assembles the replication sim from its processes, checks, views and scenarios.

import { type DecisionBasis, defineSim, hueOf, noteReader, withOwn } from '../../src/kit/index.ts'
import type { LanePicture } from '../../src/kit/pictures/picture.ts'
import { actions, describeOrder, findPrimary } from './actions.ts'
import { own } from './cluster.ts'
import { invariants } from './guarantees.ts'
import { observer } from './observer/observer.ts'
import { outcome } from './outcome.ts'
import { client } from './protocol/client.ts'
import { master } from './protocol/master.ts'
import { replica } from './protocol/replica.ts'
import { rules } from './rules.ts'
import { topology } from './scenarios/cluster.ts'
import { scenarios } from './scenarios/index.ts'
import { settings } from './settings.ts'
import type { ReplicationSystem } from './system.ts'
import { arrival, describe, style } from './view/describe.ts'
import { metrics } from './view/metrics.ts'
import { label } from './view/operationText.ts'
import { picture, resultText } from './view/picture.ts'
import { words } from './view/words.ts'

/**
 * A corner case for chaos testing: a fast network and fast disks, with leases so short that a failover takes only a few
 * message delays.
 */
const FAST_FAILOVER = {
  leaseUs: 15_000,
  heartbeatUs: 4_000,
  latencyMinUs: 200,
  latencyMaxUs: 2_000,
  diskSyncUs: 200,
}

/**
 * A corner case for chaos testing: leases so long that the clock drift over one lease period exceeds the duration of a
 * failover.
 */
const LONG_LEASES = { ...FAST_FAILOVER, leaseUs: 1_000_000, heartbeatUs: 20_000 }

const { matchNotes } = noteReader<ReplicationSystem['notes']>(words)

function laneOf(style: LanePicture['style']) {
  return ({ epoch }: { readonly epoch: number }) => ({ style, hue: hueOf(epoch) })
}

export const sim = defineSim<ReplicationSystem>({
  id: 'replication',
  title: 'Replication and failover',
  blurb:
    'A primary with replicas, or a chain. The settings decide what is guaranteed, and every guarantee is checked.',
  sheet: {
    simulated: [
      'Primary-backup replication: a write is acknowledged after none, one, k or all other replicas have it; semi-sync that falls back',
      'Chain replication: writes at the head, answers and reads at the tail, repair at head, tail and in the middle',
      'A failover manager with epochs, fencing and leases; failover to the replica with the most entries, to the first that answers, or by hand',
      'A removed replica rejoins once it has the primary’s log, or has stayed within the shipping delay plus two heartbeats of it for 2 s',
      'Reads at the primary or at any replica, session tokens, replicas that apply writes late',
      'Replicas that are cut off: they refuse, or accept writes alone and hand them over after the partition, where conflicts are resolved',
      'Logs on disk, with syncs that take time; a network that delays, loses, duplicates and reorders messages; clocks that drift',
    ],
    simplified: [
      'The failover manager is one process. It may crash and restart, and while it is down there is no failover',
      'Clocks may drift apart by a tenth; leases are granted with a margin of a quarter',
      'Replicas that are cut off together do not share the writes that each of them accepts',
      'Logs are never shortened, and a new replica gets the whole log',
      'Handling an event takes no time unless a node is made slow',
    ],
    absent: [
      'A replicated failover manager',
      'Nodes that send false messages (Byzantine faults)',
      'Data corruption on disk',
    ],
  },
  protocol: { processes: { replica, master, client }, servers: ['replica', 'master'], settings, rules },
  checks: {
    invariants,
    observer,
    outcome,
    truth: matchNotes({
      gone: ({ key }) => ({ key, text: `no ${key}` }),
      truth: ({ key, value }) => ({ key, text: `${key}=${value}` }),
    }),
  },
  chaos: {
    swarm: {
      protocol: ['primaryBackup', 'primaryBackup', 'chain'],
      acks: ['one', 'one', 'all', 'k', 'none'],
      semiSyncTimeoutUs: [0, 0, 0, 200_000],
      reads: ['primary', 'primary', 'anywhere'],
      session: ['none', 'token'],
      failover: ['caughtUp', 'caughtUp', 'fastest'],
      whenCutOff: ['refuse', 'refuse', 'answer'],
      conflicts: ['siblings', 'lastWriter', 'merge'],
      shipDelayUs: [0, 0, 40_000],
      applyDelayUs: [0, 0, 80_000],
      leaseUs: [150_000, 150_000, 400_000],
      heartbeatUs: [20_000, 50_000],
      workloadEveryUs: [15_000, 60_000, 250_000],
      workloadKeys: [1, 3],
      latencyMaxUs: [6_000, 15_000, 30_000],
      diskSyncUs: [200, 1_000, 30_000],
    },
    corners: [{}, {}, {}, {}, FAST_FAILOVER, LONG_LEASES],
    chaosTopologies: [null, null, null, topology(2, 2), topology(7, 3)],
    chaosOrders: [{ name: 'promote' }],
  },
  controls: { sandbox: () => import('./sandbox.ts').then(({ sandbox }) => sandbox), actions },
  messages: { describe, style, arrival },
  view: {
    leader: findPrimary,
    legend: {
      committed: 'applied',
      pending: 'not applied yet',
      stale: 'stale',
      lost: 'lost',
      volatile: 'not on disk yet',
      hue: 'epoch',
    },
    picture,
    knowing: () => import('./view/knowing.ts').then(({ knowing }) => knowing),
    lane: matchNotes({
      activated: laneOf('leads'),
      leaseBack: (fields) => (fields.isPrimary ? laneOf('leads')(fields) : null),
      takesOver: laneOf('stands'),
      fenced: laneOf('stands'),
      leaseOut: laneOf('stands'),
      restarted: laneOf('follows'),
      follows: laneOf('follows'),
    }),
    operation: (operation) => ({ label: label(operation), answer: resultText(operation) }),
  },
  narration: {
    words,
    decisions: [
      'defies',
      'conflict',
      'handedIn',
      'aloneForgotten',
      'dropped',
      'handedOver',
      'fences:primarySilent',
      'fences:wiped',
      'fences:restarted',
      'fences:memberSilent',
      'fences:unreachable',
      'fences:neverReady',
      'fences:byHand',
      'fences:recovering',
      'fences:interrupted',
      'fences:settings',
      'fences:joins',
      'keeps',
      'fallsBack',
      'answersAnyway',
      'mayNotAnswer',
      'refused',
      'outdated',
      'fencedOff',
      'gaveUp',
      'waitsAgain',
      'restarted',
      'masterRestarted',
      'readWaits',
      'duplicateSkipped',
      'duplicateRequest:done',
      'duplicateRequest:old',
      'retries',
      'leaseBack',
    ],
    landmarks: {
      activated: 'election',
      promotes: 'election',
      committed: 'commit',
      atTail: 'commit',
      conflict: 'commit',
      leaseOut: 'client error',
      refused: 'client error',
      gaveUp: 'client error',
      staleRead: 'client error',
      writeLost: 'client error',
      writeDropped: 'client error',
    },
    describeOrder,
    account: () => import('./account.ts').then(({ account }) => account),
    whyNot: () => import('./view/whyNot/whyNot.ts').then(({ whyNot }) => whyNot),
    waits: ['lease', 'retry'],
    basisOf: matchNotes<DecisionBasis>({
      fences: ({ why, replica }) =>
        why === 'primarySilent' || why === 'memberSilent' ? { silenceOf: replica } : null,
      promotes: () => ({ notes: ['fences', 'wanted'] }),
      keeps: () => ({ notes: ['fences'] }),
      counts: () => ({ notes: ['promotes', 'keeps'] }),
    }),
    onBehalf: ['ship', 'apply', 'patience'],
  },
  measurement: { metrics, leadership: { without: 'no primary', isByMajority: false } },
  practice: () => import('./practice.ts').then(({ practice }) => practice),
  families: () => import('./questions/index.ts').then(({ families }) => families),
  ...withOwn(scenarios, own),
})
