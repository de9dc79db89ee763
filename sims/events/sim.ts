// Assembles the event sourcing and CQRS system from its parts.

import { defineSim, soleLeader, withOwn } from '../../src/kit/index.ts'
import { actions, describeOrder } from './actions.ts'
import { own } from './cluster.ts'
import { invariants } from './guarantees.ts'
import { observer } from './observer/observer.ts'
import { outcome } from './outcome.ts'
import { client, isAnswered } from './protocol/client.ts'
import { projector } from './protocol/projector.ts'
import { writer } from './protocol/writer.ts'
import { rules } from './rules.ts'
import { topology } from './scenarios/cluster.ts'
import { scenarios } from './scenarios/index.ts'
import { settings, swarm } from './settings.ts'
import type { EventsSystem } from './system.ts'
import { arrival, describe, style } from './view/describe.ts'
import { lagLevels } from './view/lag.ts'
import { metrics } from './view/metrics.ts'
import { answer, label, picture } from './view/picture.ts'
import { lane, words } from './view/words.ts'

export const sim = defineSim<EventsSystem>({
  id: 'events',
  title: 'Event sourcing and CQRS',
  blurb: 'One writer appends events to a log. Read models are built from the log, a little later.',
  sheet: {
    simulated: [
      'A writer that checks requests against its own state and appends events to a log on disk',
      'Read models that follow the log by offset, in batches, with a time for each event and disk syncs of their own',
      'The consumer offset committed before the events, after them, or in one record with the model; deduplication by event number',
      'Replay: a read model rebuilt from the first event, in place or alongside the old one, or up to any event',
      'Reads at any read model, at one that has the client’s own writes (or at the writer, if none has), and at the writer',
      'Idempotency keys for requests; snapshots of the writer',
    ],
    simplified: [
      'One writer and one log, without replicas',
      'The writer needs no time to rebuild its state when it starts',
      'A read model is one record of balances, and all read models have the same content',
      'The log is never truncated',
    ],
    absent: [
      'Partitioned logs and consumer groups',
      'Event schemas that change over time',
      'External effects, such as emails, when events are replayed',
    ],
  },
  protocol: { processes: { writer, projector, client }, servers: ['writer', 'projector'], settings, rules },
  checks: { invariants, observer, outcome, isAnswer: isAnswered },
  chaos: {
    duplicates: ['eventsAppliedTwice'],
    swarm,
    chaosTopologies: [null, null, topology(1, 1), topology(5, 4)],
    chaosOrders: [{ name: 'rebuild' }, { name: 'rebuild', upTo: 3 }, { name: 'stop' }, { name: 'follow' }],
    chaosCommands: [
      { kind: 'set', key: 'commit', value: 'together' },
      { kind: 'set', key: 'commit', value: 'after' },
      { kind: 'set', key: 'looksAtNumber', value: false },
      { kind: 'set', key: 'looksAtNumber', value: true },
      { kind: 'set', key: 'rebuild', value: 'beside' },
      { kind: 'set', key: 'batch', value: 2 },
      { kind: 'set', key: 'reads', value: 'own' },
    ],
  },
  controls: { sandbox: () => import('./sandbox.ts').then(({ sandbox }) => sandbox), actions },
  messages: { describe, style, arrival },
  view: {
    housekeeping: ['finished'],
    leader: soleLeader('writer'),
    legend: {
      committed: 'applied',
      pending: 'not applied yet',
      stale: 'behind the log',
      lost: 'skipped or wrong',
      volatile: 'not on disk yet',
    },
    picture,
    knowing: () => import('./view/knowing.ts').then(({ knowing }) => knowing),
    lane,
    operation: (operation) => ({ label: label(operation), answer: answer(operation) }),
  },
  narration: {
    words,
    decisions: [
      'passesOver',
      'drops',
      'goesBack',
      'starts',
      'writerStarts',
      'rebuilt',
      'repeated',
      'oldCopy',
      'gaveUp',
      'retries',
      'follows',
    ],
    landmarks: {
      appends: 'commit',
      gaveUp: 'client error',
      staleRead: 'client error',
      wrongRead: 'client error',
      effectLost: 'client error',
      effectTwice: 'client error',
    },
    account: () => import('./account.ts').then(({ account }) => account),
    whyNot: () => import('./view/whyNot.ts').then(({ whyNot }) => whyNot),
    describeOrder,
    waits: ['retry', 'fetch'],
  },
  measurement: { levels: lagLevels, metrics },
  practice: () => import('./practice.ts').then(({ practice }) => practice),
  families: () => import('./questions/index.ts').then(({ families }) => families),
  ...withOwn(scenarios, own),
})
