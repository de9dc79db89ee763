// The settings: offset commit mode, projector speed, read consistency level, network and clients.

import { commonSetting, defineSettings, MS, type SettingsFrom, type Swarm } from '../../src/kit/index.ts'

/**
 * When the offset is committed: before the events are applied, after they are applied, or atomically with the read
 * model.
 */
export type Commit = 'before' | 'after' | 'together'

/**
 * Where a read may be served: from any read model, from a read model that has the client's own writes, or from the
 * writer.
 */
export type Level = 'model' | 'own' | 'writer'

const projecting = defineSettings([
  {
    key: 'commit',
    title: 'Commit the consumer offset',
    type: 'choice',
    default: 'together',
    choices: [
      { value: 'together', title: 'in one record with the model' },
      { value: 'after', title: 'after the events are applied' },
      { value: 'before', title: 'before the events are applied (unsafe)' },
    ],
    help: 'After a crash, a read model continues after the offset on its disk.',
  },
  {
    key: 'looksAtNumber',
    title: 'Deduplicate events',
    type: 'switch',
    default: true,
    help: 'A read model knows the number of its last event, so an event delivered again has no effect.',
  },
  {
    key: 'batch',
    title: 'Batch size',
    type: 'count',
    default: 10,
    min: 1,
    max: 1000,
    help: 'How many events a read model fetches at once, and writes to disk together.',
  },
  {
    key: 'applyUs',
    title: 'Time to apply an event',
    type: 'time',
    default: 1 * MS,
    min: 0,
    max: 10_000 * MS,
    help: 'How long a read model takes per event, including during replay.',
  },
  {
    key: 'fetchUs',
    title: 'Fetch timeout',
    type: 'time',
    default: 100 * MS,
    min: 1 * MS,
    max: 60_000 * MS,
    help: 'How long a read model waits for events before it fetches again.',
  },
  {
    key: 'rebuild',
    title: 'Rebuild a read model',
    type: 'choice',
    default: 'inPlace',
    choices: [
      { value: 'inPlace', title: 'in place' },
      { value: 'beside', title: 'side by side' },
    ],
    help: 'In a side-by-side rebuild, the old model serves reads until the new one is ready.',
  },
])

const writing = defineSettings([
  {
    key: 'snapshotEvery',
    title: 'Events between snapshots',
    type: 'count',
    default: 20,
    min: 0,
    max: 100_000,
    help: 'After a restart, the writer loads its last snapshot and the events after it. 0: no snapshots, it replays the whole log.',
  },
])

const clients = defineSettings([
  {
    key: 'reads',
    title: 'Reads',
    type: 'choice',
    default: 'model',
    choices: [
      { value: 'model', title: 'any read model (may be stale)' },
      { value: 'own', title: 'a read model that has the client’s own writes' },
      { value: 'writer', title: 'the writer (always up to date)' },
    ],
    help: 'An individual read can override this.',
  },
  commonSetting('clientTimeoutUs', {
    default: 200 * MS,
    help: 'Without a response for this long, a client retries with the same idempotency key. A read goes to the next read model, and finally to the writer if it needs the client’s own writes.',
  }),
  commonSetting('clientRetries'),
  commonSetting('workloadEveryUs'),
  commonSetting('workloadReads'),
  commonSetting('workloadKeys', { help: 'How many accounts the automatic operations use.' }),
])

export const settings = defineSettings([
  ...projecting,
  ...writing,
  commonSetting('latencyMinUs'),
  commonSetting('latencyMaxUs'),
  commonSetting('lossProbability'),
  commonSetting('duplicateProbability'),
  commonSetting('diskSyncUs'),
  ...clients,
])

export type EventsSettings = SettingsFrom<typeof settings>

/** Candidate values for each setting in randomized runs. */
export const swarm = {
  commit: ['together', 'after', 'after', 'before'],
  looksAtNumber: [true, true, true, false],
  batch: [1, 3, 10],
  applyUs: [0, 1 * MS, 20 * MS],
  rebuild: ['inPlace', 'beside'],
  snapshotEvery: [0, 3, 20],
  reads: ['model', 'own', 'own', 'writer'],
  diskSyncUs: [200, 1 * MS, 20 * MS],
  latencyMaxUs: [6 * MS, 15 * MS, 40 * MS],
  workloadEveryUs: [15 * MS, 60 * MS, 200 * MS],
  workloadReads: [0.2, 0.5],
} satisfies Swarm<EventsSettings>
