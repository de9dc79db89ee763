// Measures the cost of one transaction in a run: messages, log records, and sequential delays.

import type { Settings, TableRow } from '../../../src/kit/index.ts'
import type { Disk, LogRecord } from '../protocol/state.ts'
import { type Bench, benchWorld, LATENCY_US, SYNC_US } from './bench.ts'

const END_US = 2_000_000

export interface Costs {
  readonly messages: number
  readonly acks: number
  /** The number of forced records at the coordinator, and at all participants. */
  readonly coordinator: number
  readonly participants: number
  readonly records: number
  /**
   * The number of forced log writes needed to determine the outcome: the prepare records, plus the commit decision or
   * the acceptors' records.
   */
  readonly stable: number
  /**
   * The number of sequential message delays (`delays`) and forced-write delays (`writeDelays`), from sending the first
   * counted message to the arrival of the last outcome.
   */
  readonly delays: number
  readonly writeDelays: number
}

export function exact(label: string, measured: number, published: number): TableRow {
  return { label, measured, published, allowed: 0, unit: '' }
}

const COUNTED = ['Prepare', 'Vote', 'Propose', 'Accepted', 'Commit', 'Abort', 'Ack']
/** The measured interval ends when the last message of one of these types arrives. */
const OUTCOMES = ['Commit', 'Accepted']

export function measure(bench: Bench): Costs {
  const { world, trace } = benchWorld({
    ...bench,
    settings: { clientRetries: 0, ...bench.settings } as Settings,
  })
  world.advanceTo(END_US)
  const sent = Array.from({ length: trace.messages }, (_, id) => trace.messageAt(id))
  const counted = sent.filter(({ message }) => COUNTED.includes(message.type))
  const logs = world.nodes.filter(({ process }) => process !== 'client').map(({ disk }) => (disk as Disk).log)
  const records = logs.flat()
  const forced = (role: LogRecord['role']) =>
    records.filter((one) => one.role === role && one.isForced).length
  const outcomes = counted.filter(({ message }) => OUTCOMES.includes(message.type))
  const fromUs = Math.min(...counted.map(({ sentUs }) => sentUs))
  const untilUs = Math.max(...outcomes.map(({ arrivesUs }) => arrivesUs))
  return {
    messages: counted.length,
    acks: counted.filter(({ message }) => message.type === 'Ack').length,
    coordinator: forced('coordinator'),
    participants: forced('participant'),
    records: records.length,
    stable: records.filter(isStable).length,
    delays: outcomes.length === 0 ? 0 : Math.floor((untilUs - fromUs) / LATENCY_US),
    writeDelays: outcomes.length === 0 ? 0 : ((untilUs - fromUs) % LATENCY_US) / SYNC_US,
  }
}

function isStable({ role, kind, isForced }: LogRecord): boolean {
  return isForced && (STABLE.includes(kind) || (role === 'coordinator' && kind === 'commit'))
}

const STABLE: readonly LogRecord['kind'][] = ['prepared', 'accepted']
