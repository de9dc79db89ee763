// Assembles the transaction isolation system, a single database, from its parts.

import {
  CLIENT_KIND,
  type DecisionBasis,
  defineSim,
  MS,
  nodeKind,
  noteReader,
  numberedNodes,
  soleLeader,
  withOwn,
} from '../../src/kit/index.ts'
import { actions, nodeActions } from './actions.ts'
import { invariants, rules } from './guarantees.ts'
import { observer } from './observer/observer.ts'
import { describeOrder, orderProblem } from './orders.ts'
import { isAnswer, metrics, outcome } from './outcome.ts'
import { client } from './protocol/client.ts'
import { database } from './protocol/database.ts'
import { crashRecovery } from './scenarios/crashRecovery.ts'
import { lostUpdate } from './scenarios/lostUpdate.ts'
import { readSkew } from './scenarios/readSkew.ts'
import { writeSkew } from './scenarios/writeSkew.ts'
import { settings, swarm } from './settings.ts'
import type { System } from './system.ts'
import { describeOperation, picture } from './view/picture.ts'
import { messages, words } from './view/words.ts'

export const sim = defineSim<System>({
  id: 'isolation',
  title: 'Isolation levels',
  blurb: 'One database, concurrent transactions. Which anomalies does each isolation level allow?',
  sheet: {
    simulated: [
      'MVCC with xmin, xmax and snapshots, at read committed, snapshot isolation and serializable (SSI), as in PostgreSQL',
      'Row locks, SELECT FOR UPDATE, range reads, unique keys and deadlock detection',
      'A write-ahead log with group commit, asynchronous commit, checkpoints and crash recovery',
      'Clients that retry aborted transactions, and sessions that time out',
    ],
    simplified: [
      'One table with a text key and an integer value. A write changes one row',
      'A deadlock is detected at once, and the transaction that closes the cycle is aborted',
      'Predicate locks cover exact key ranges, where PostgreSQL locks index pages',
      'A row is vacuumed when it is written, and a checkpoint is atomic',
    ],
    absent: ['Secondary indexes, joins and savepoints', 'Two-phase locking and gap locks', 'Replication'],
  },
  protocol: { processes: { database, client }, servers: ['database'], settings, rules },
  checks: { invariants, observer, outcome, isAnswer },
  chaos: {
    swarm,
    tradeOffs: ['abandonedTransactions'],
    chaosTopologies: [2, 3, 5].map((clients) => [
      { id: 'db', process: 'database' },
      ...numberedNodes('c', clients, 'client'),
    ]),
    chaosCommands: [
      ...swarm.isolation.map((value) => ({ kind: 'set' as const, key: 'isolation', value })),
      ...[true, false].map((value) => ({ kind: 'set' as const, key: 'synchronousCommit', value })),
    ],
  },
  controls: {
    actions,
    nodeActions,
    orderProblem,
    sandbox: () => import('./sandbox.ts').then(({ sandbox }) => sandbox),
  },
  messages,
  view: {
    housekeeping: ['step', 'effects', 'heardUs', 'isSweepArmed', 'isWalWriterArmed', 'checkpointAtLength'],
    leader: soleLeader('database'),

    picture,
    knowing: () => import('./view/knowing.ts').then(({ knowing }) => knowing),
    operation: describeOperation,
  },
  narration: {
    words,
    decisions: [
      'anomaly',
      'aborted:writeConflict',
      'aborted:dependencyCycle',
      'aborted:deadlock',
      'aborted:connectionLost',
      'blocked',
      'recovered',
      'duplicate',
      'retransmits',
      'lateReply',
    ],
    landmarks: { committed: 'commit', blocked: 'change', recovered: 'change', failed: 'client error' },
    whyNot: () => import('./view/whyNot.ts').then(({ whyNot }) => whyNot),
    account: () => import('./account.ts').then(({ account }) => account),
    describeOrder,
    waits: ['retry'],
    basisOf: noteReader<System['notes']>(words).matchNotes<DecisionBasis>({
      anomaly: ({ client, evidence }) => ({ client, evidence: evidence.split(',').map(Number) }),
    }),
  },
  measurement: { metrics },
  families: () => import('./questions/index.ts').then(({ families }) => families),
  ...withOwn([lostUpdate, readSkew, writeSkew, crashRecovery], {
    title: 'Run your own transactions',
    kit: {
      kinds: [nodeKind('database', 'Database', 'db', { max: 1 }), CLIENT_KIND],
      presets: [
        { title: 'Three sessions', line: 'db + c*3' },
        { title: 'Two sessions', line: 'db + c*2' },
      ],
    },
    settings: { clientTimeoutUs: 2_000 * MS, sessionTimeoutUs: 4_000 * MS, workloadEveryUs: 100 * MS },
    revisedSandbox: {
      line: 'db + Alice:client + Bob:client',
      settings: { isolation: 'serializable', workloadEveryUs: 1_200 * MS },
    },
  }),
})
