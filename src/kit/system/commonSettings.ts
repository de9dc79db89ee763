// Network, disk and client settings shared by all systems, defined once so that they mean the same everywhere. A system
// can override a setting's default, minimum or help text.

import type { Distribution } from '../../engine/distribution.ts'
import type { Settings } from '../../engine/process.ts'
import { MS } from '../util/time.ts'
import type { NumberSpec } from './settings.ts'

const COMMON = {
  latencyMinUs: {
    title: 'Minimum network latency',
    type: 'time',
    default: 5 * MS,
    min: 0,
    max: 10_000 * MS,
    help: 'One way. Each message takes a random time between these two.',
  },
  latencyMaxUs: {
    title: 'Maximum network latency',
    type: 'time',
    default: 15 * MS,
    min: 0,
    max: 10_000 * MS,
    help: 'One way. Messages may overtake each other.',
  },
  lossProbability: {
    title: 'Messages lost',
    type: 'share',
    default: 0,
    min: 0,
    max: 1,
    help: 'The share of messages that never arrive.',
  },
  duplicateProbability: {
    title: 'Messages duplicated',
    type: 'share',
    default: 0,
    min: 0,
    max: 1,
    help: 'The share of messages that arrive twice.',
  },
  diskSyncUs: {
    title: 'Disk sync time',
    type: 'time',
    default: 1 * MS,
    min: 1,
    max: 10_000 * MS,
    help: 'How long it takes until a write is durable. Answers that depend on it wait.',
  },
  clientTimeoutUs: {
    title: 'Client timeout',
    type: 'time',
    default: 300 * MS,
    min: 1 * MS,
    max: 60_000 * MS,
    help: 'Without an answer for this long, a client retries at the next server, with the same idempotency key.',
  },
  clientRetries: {
    title: 'Client retries',
    type: 'count',
    default: 10,
    min: 0,
    max: 1000,
    help: 'After that many retries a client gives up. Its write may still take effect.',
  },
  workloadEveryUs: {
    title: 'Client think time',
    type: 'time',
    default: 0,
    min: 0,
    max: 60_000 * MS,
    help: 'Mean pause between the automatic operations of a client. 0: clients send only what you or the scenario ask for.',
  },
  workloadReads: {
    title: 'Share of reads',
    type: 'share',
    default: 0.5,
    min: 0,
    max: 1,
    help: 'The share of reads among the automatic operations of clients.',
  },
  workloadKeys: {
    title: 'Keys',
    type: 'count',
    default: 3,
    min: 1,
    max: 1000,
    help: 'How many keys the automatic operations use.',
  },
} as const

interface SettingOverrides {
  readonly default?: number
  readonly min?: number
  readonly help?: string
}

export function commonSetting<Key extends keyof typeof COMMON>(
  key: Key,
  differing: SettingOverrides = {},
): NumberSpec<Key> {
  const spec: (typeof COMMON)[keyof typeof COMMON] = COMMON[key]
  return { key, ...spec, ...differing }
}

/**
 * A network whose latency is uniform between the minimum and maximum settings. Loss and duplication are 0 if the system
 * has no such settings.
 */
export function uniformNetwork(settings: Settings): {
  readonly latency: Distribution
  readonly loss: number
  readonly duplicate: number
} {
  const { latencyMinUs, latencyMaxUs, lossProbability = 0, duplicateProbability = 0 } = numbersOf(settings)
  return {
    latency: { kind: 'uniform', minUs: latencyMinUs!, maxUs: Math.max(latencyMinUs!, latencyMaxUs!) },
    loss: lossProbability,
    duplicate: duplicateProbability,
  }
}

export function constantLatencyDisk(settings: Settings): { readonly sync: Distribution } {
  return { sync: { kind: 'constant', us: numbersOf(settings).diskSyncUs! } }
}

function numbersOf(settings: Settings): Readonly<Record<string, number>> {
  return settings as Readonly<Record<string, number>>
}

/**
 * Returns the settings with `latencyMaxUs` raised by the propagation delay between the two farthest nodes. Use it to
 * compute time bounds.
 */
export function withMaxLatency<Values extends Settings>({
  settings,
  farthestUs = 0,
}: {
  readonly settings: Values
  readonly farthestUs?: number
}): { readonly settings: Values } {
  if (farthestUs === 0) return { settings }
  const { latencyMinUs, latencyMaxUs } = numbersOf(settings)
  return { settings: { ...settings, latencyMaxUs: Math.max(latencyMinUs!, latencyMaxUs!) + farthestUs } }
}
