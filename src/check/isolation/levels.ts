// Isolation levels and the anomalies that define them. Names follow Adya (1999) and Elle.

import type { CheckMessage } from '../messages.ts'
import type { Anomaly, CitedOperation } from '../verdict.ts'

/** The isolation levels, weakest first. Each level forbids everything that the previous one forbids. */
export const ISOLATION_LEVELS = [
  'read-uncommitted',
  'read-committed',
  'snapshot-isolation',
  'serializable',
  'strict-serializable',
] as const

export type IsolationLevel = (typeof ISOLATION_LEVELS)[number]

export function isIsolationLevel(name: string): name is IsolationLevel {
  return ISOLATION_LEVELS.some((level) => level === name)
}

const COMMON_NAMES = {
  'garbage-read': 'read of a value that was never written',
  'future-read': 'read of a later write',
  'duplicate-elements': 'append applied twice',
  'incompatible-order': 'conflicting list orders',
  internal: 'own write not visible',
  G0: 'dirty write',
  G1a: 'aborted read',
  G1b: 'intermediate read',
  G1c: 'circular information flow',
  'lost-update': 'lost update',
  'G-single': 'read skew',
  'G-nonadjacent': 'long fork',
  'G2-item': 'write skew',
  'G0-realtime': 'writes applied out of real-time order',
  'G1c-realtime': 'read from the future',
  'G-single-realtime': 'stale read',
  'G-nonadjacent-realtime': 'long fork involving real-time order',
  'G2-item-realtime': 'write skew involving real-time order',
} as const

export type AnomalyName = keyof typeof COMMON_NAMES

/** The anomaly names, most severe first. */
export const ANOMALY_NAMES: readonly string[] = Object.keys(COMMON_NAMES)

export function anomalyNamed(name: AnomalyName, commonName: string = COMMON_NAMES[name]): Anomaly {
  return { name, commonName }
}

/** Formats an anomaly, for example "G-single, read skew". */
export function describeAnomaly({ name, commonName }: Anomaly): string {
  return name.replace('-', ' ') === commonName ? commonName : `${name}, ${commonName}`
}

export interface Violation {
  readonly anomaly: Anomaly
  readonly operations: readonly CitedOperation[]
  /** A specific description of the violation, shown instead of the isolation level's generic message. */
  readonly claim?: CheckMessage
  /** True if the evidence comes from a search, in which case it may include more transactions than necessary. */
  readonly isFromSearch?: boolean
}
