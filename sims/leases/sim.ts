// The system definition of the distributed lock with a TTL.

import {
  type DecisionBasis,
  defineSim,
  forClients,
  noteReader,
  soleLeader,
  withOwn,
} from '../../src/kit/index.ts'
import { own } from './cluster.ts'
import { invariants } from './guarantees.ts'
import { observer } from './observer/observer.ts'
import { outcome } from './outcome.ts'
import { client } from './protocol/client.ts'
import { lock } from './protocol/lockServer.ts'
import { storage } from './protocol/storage.ts'
import { worker } from './protocol/worker.ts'
import { rules } from './rules.ts'
import { topology } from './scenarios/cluster.ts'
import { scenarios } from './scenarios/index.ts'
import { settings, swarm, traffic } from './settings.ts'
import type { LeasesSystem } from './system.ts'
import { arrival, describe, style } from './view/describe.ts'
import { metrics } from './view/metrics.ts'
import { picture } from './view/picture.ts'
import { words } from './view/words.ts'

const { matchNotes } = noteReader<LeasesSystem['notes']>(words)

const actions = forClients([
  {
    id: 'add',
    title: 'Add 1 to the file',
    key: 'W',
    order: () => ({ name: 'add', count: 1 }),
  },
  {
    id: 'add-three',
    title: 'Add 3, in three writes',
    order: () => ({ name: 'add', count: 3 }),
  },
])

/** Settings that make the lock change hands every few milliseconds, with a network and disks fast enough to keep up. */
const QUICK = {
  ttlUs: 60_000,
  workUs: 4_000,
  gapUs: 500,
  askEveryUs: 6_000,
  retryUs: 10_000,
  latencyMinUs: 200,
  latencyMaxUs: 2_000,
  diskSyncUs: 1_000,
}

export const sim = defineSim<LeasesSystem>({
  id: 'leases',
  title: 'Distributed locks',
  blurb:
    'A lock with a TTL, and a file that only its holder may write. Can two workers believe that they hold it?',
  sheet: {
    simulated: [
      'A lock server that grants leases with a TTL on its own clock, with increasing fencing tokens that are on disk before they are sent',
      'Workers that acquire the lock, renew it, read the file, work, check their clock, write, and release the lock',
      'Storage that rejects older tokens, or outdated versions, or nothing',
      'Clocks that run fast or are set; pauses, crashes, restarts and slow disks on every node',
      'A lock server that waits a whole TTL after a restart, and the lock-delay of Chubby',
      'Writes with idempotency keys, so that a retry takes effect once',
    ],
    simplified: [
      'One lock, and one file that contains a number',
      'A worker that does not get the lock retries later; there is no queue',
      'One lock server: while it is down, no worker gets the lock',
      'A worker keeps its jobs in memory; the client retries if it gets no response',
    ],
    absent: [
      'Replicated lock servers (Chubby, ZooKeeper, etcd), and Redlock',
      'Sessions with several locks; shared locks',
      'Undoing the first half of a job whose second half was rejected',
    ],
  },
  protocol: {
    processes: { lock, worker, storage, client },
    servers: ['lock', 'worker', 'storage'],
    settings,
    rules,
  },
  checks: {
    invariants,
    observer,
    outcome,
    truth: matchNotes({ truth: ({ value }) => ({ key: 'file', text: `file=${value}` }) }),
  },
  chaos: {
    traffic,
    swarm,
    corners: [{}, {}, {}, QUICK],
    chaosTopologies: [null, null, topology(1), topology(5)],
  },
  controls: { sandbox: () => import('./sandbox.ts').then(({ sandbox }) => sandbox), actions },
  messages: { describe, style, arrival },
  view: {
    housekeeping: ['said', 'saidCount', 'pending'],
    leader: soleLeader('lock'),
    legend: { stale: 'out of date', lost: 'overwritten', volatile: 'not on disk', hue: 'token' },
    picture,
    knowing: () => import('./view/knowing.ts').then(({ knowing }) => knowing),
    operation: ({ value, outcome, result }) => ({
      label: `+${String(value)}`,
      answer:
        outcome === 'ok' ? `file=${String(result)}` : outcome === 'pending' ? 'no answer yet' : 'gave up',
    }),
  },
  narration: {
    words,
    decisions: [
      'deletes',
      'startsFree',
      'runsOut',
      'refusesToken',
      'refusesRead',
      'refusesVersion',
      'leaseOut',
      'hearsLost',
      'isFenced',
      'isBehind',
      'knowsAgain',
      'opens',
      'notYours',
      'isDoneAlready',
      'workerStarts',
      'storageStarts',
      'gaveUp',
      'grantsAgain',
      'jobDone',
      'jobKnown',
      'retries',
      'asksAgain',
    ],
    landmarks: { grants: 'election', stores: 'commit', gaveUp: 'client error' },
    account: () => import('./account.ts').then(({ account }) => account),
    describeOrder: ({ name, count }) => (name === 'add' ? `add ${count} to the file` : null),
    whyNot: () => import('./view/whyNot.ts').then(({ whyNot }) => whyNot),
    waits: ['ask', 'retry'],
    basisOf: matchNotes<DecisionBasis>({
      runsOut: ({ worker }) => ({ silenceOf: worker }),
      grants: () => ({ notes: ['runsOut'], unless: ['grants'] }),
    }),
    onBehalf: ['next', 'ask', 'renew', 'work', 'send', 'retry'],
  },
  measurement: { metrics },
  practice: () => import('./practice.ts').then(({ practice }) => practice),
  families: () => import('./questions/index.ts').then(({ families }) => families),
  ...withOwn(scenarios, own),
})
