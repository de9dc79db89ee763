// Settings for the lock, the workers, the storage, the clocks, the network and the clients.

import { commonSetting, defineSettings, MS, type SettingsFrom, type Swarm } from '../../src/kit/index.ts'
import type { Ctx } from './system.ts'

/**
 * The node's current time for lease purposes, from either the wall clock or the monotonic clock, depending on the
 * setting.
 */
export function clockUs(ctx: Pick<Ctx<object>, 'settings' | 'now' | 'wallNow'>): number {
  return ctx.settings.clock === 'wall' ? ctx.wallNow() : ctx.now()
}

export const settings = defineSettings([
  {
    key: 'ttlUs',
    title: 'Lease duration (TTL)',
    type: 'time',
    default: 400 * MS,
    min: 1 * MS,
    max: 60_000 * MS,
    help: 'When the lock expires without renewal, on the lock server’s clock. If its holder crashes, the others wait that long.',
  },
  {
    key: 'renews',
    title: 'Renew the lease',
    type: 'switch',
    default: true,
    help: 'A holder renews its lease three times per TTL while it works. A paused process cannot.',
  },
  {
    key: 'lockDelayUs',
    title: 'Lock-delay',
    type: 'time',
    default: 0,
    min: 0,
    max: 60_000 * MS,
    help: 'How long the server waits before it grants an expired lock again. Late writes of the old holder may arrive by then.',
  },
  {
    key: 'askEveryUs',
    title: 'Retry interval for the lock',
    type: 'time',
    default: 40 * MS,
    min: 1 * MS,
    max: 60_000 * MS,
    help: 'How often a worker retries a busy lock, with ±50% jitter.',
  },
  {
    key: 'workUs',
    title: 'Work before each write',
    type: 'time',
    default: 50 * MS,
    min: 0,
    max: 60_000 * MS,
    help: 'How long a worker needs before each write of a job.',
  },
  {
    key: 'checksClock',
    title: 'Check the lease before a write',
    type: 'switch',
    default: true,
    help: 'A worker does not write if its lease has expired by its clock. A pause can still come between the check and the write.',
  },
  {
    key: 'gapUs',
    title: 'Delay between check and write',
    type: 'time',
    default: 2 * MS,
    min: 0,
    max: 60_000 * MS,
    help: 'No program can check its clock and write in the same instant.',
  },
  {
    key: 'storage',
    title: 'The storage checks',
    type: 'choice',
    default: 'tokens',
    choices: [
      { value: 'tokens', title: 'fencing tokens: it rejects a token older than one that it has seen' },
      { value: 'versions', title: 'versions: it rejects a write that is not based on the latest version' },
      { value: 'nothing', title: 'nothing: it accepts every write (unsafe)' },
    ],
    help: 'The storage does not know who holds the lock. It can only compare what a write carries.',
  },
  {
    key: 'clock',
    title: 'Clock for leases',
    type: 'choice',
    default: 'monotonic',
    choices: [
      { value: 'monotonic', title: 'monotonic clock: never jumps, but can drift' },
      { value: 'wall', title: 'wall clock: the time of day, which can jump' },
    ],
    help: 'The lock server and each worker use their own clock.',
  },
  {
    key: 'retryUs',
    title: 'Storage timeout',
    type: 'time',
    default: 100 * MS,
    min: 1 * MS,
    max: 60_000 * MS,
    help: 'Without a response for this long, a worker retries with the same idempotency key.',
  },
  commonSetting('latencyMinUs'),
  commonSetting('latencyMaxUs'),
  commonSetting('lossProbability'),
  commonSetting('duplicateProbability'),
  commonSetting('diskSyncUs'),
  commonSetting('clientTimeoutUs', {
    default: 2_000 * MS,
    help: 'Without a response for this long, a client retries at its worker, with the same idempotency key.',
  }),
  commonSetting('clientRetries'),
  commonSetting('workloadEveryUs'),
])

export type LeaseSettings = SettingsFrom<typeof settings>

/** Settings that make the clients generate requests automatically. Sweeps use them. */
export const traffic: Partial<LeaseSettings> = { workloadEveryUs: 120 * MS }

/**
 * Candidate values for each setting in randomized runs. Storage that does not validate writes is excluded, because it
 * guarantees nothing. Every TTL is longer than a read plus a write, because with a shorter TTL and no renewal, no job
 * would ever finish.
 */
export const swarm = {
  ttlUs: [400 * MS, 700 * MS, 1_200 * MS],
  lockDelayUs: [0, 0, 150 * MS],
  renews: [true, true, false],
  workUs: [5 * MS, 40 * MS, 80 * MS],
  checksClock: [true, false],
  gapUs: [1 * MS, 20 * MS],
  storage: ['tokens', 'tokens', 'tokens', 'versions'],
  clock: ['monotonic', 'wall'],
  askEveryUs: [15 * MS, 60 * MS],
  retryUs: [40 * MS, 100 * MS],
  workloadEveryUs: [30 * MS, 120 * MS],
  latencyMaxUs: [6 * MS, 15 * MS, 30 * MS],
  diskSyncUs: [200, 1 * MS, 30 * MS],
} satisfies Swarm<LeaseSettings>
