// An incident to diagnose, as plain data. The page may show everything except `solution` before the learner answers.

import type { RunDocument } from '../../../document/document.ts'
import type { NodeId } from '../../../engine/process.ts'
import type { Account } from '../../explain/account/picture.ts'

export interface Incident {
  readonly system: string
  readonly seed: string
  /** What users reported: "3 of 41 requests failed". */
  readonly symptoms: readonly string[]
  readonly evidence: Evidence
  /** Exactly one choice of one component is right, and the evidence contradicts each of the others. */
  readonly components: readonly ComponentChoices[]
  readonly solution: Solution
}

export interface ComponentChoices {
  readonly node: NodeId
  readonly choices: readonly Choice[]
}

/** Faults that look the same on this component are one choice: "Crashed, or paused". */
export interface Choice {
  /** Unique in the incident. */
  readonly id: string
  readonly title: string
}

export interface Solution {
  readonly node: NodeId
  readonly choice: string
  /** What really happened: "n2 crashed at 3,000 ms and recovered at 6,000 ms." */
  readonly text: string
  readonly fromMs: number
  /** The end of the run, if it never recovered. */
  readonly untilMs: number
  /** The signs of the fault in the evidence. */
  readonly clues: readonly string[]
  /** If the right choice merges several faults: that the clues fit them all, and why. */
  readonly ambiguity: string | null
  /** For the id of each wrong choice: why the evidence rules it out. */
  readonly rebuttals: Readonly<Record<string, string>>
  /** The run, with its playhead just before the fault. */
  readonly document: RunDocument
  readonly link: string
  /** The same run with a story that leads through the incident. */
  readonly walkthrough: string
  readonly account: Account
}

/**
 * What monitoring would have collected: counters, timings and logs. It never says whether a node is up, why a message
 * was lost, or what the observer of the simulation knows. Every series has one value per interval, from time 0.
 */
export interface Evidence {
  readonly intervalMs: number
  readonly clients: ClientEvidence
  readonly nodes: readonly NodeEvidence[]
  /** One for each direction that carried a message. */
  readonly links: readonly LinkEvidence[]
}

export type Series = readonly number[]
/** Null in an interval without a sample. */
export type Timings = readonly (number | null)[]

export interface ClientEvidence {
  /** Requests that ended in the interval, and those that were waiting at its end. */
  readonly succeeded: Series
  readonly failed: Series
  readonly pending: Series
}

export interface NodeEvidence {
  readonly id: NodeId
  /** The kind of node: "replica", "client". */
  readonly process: string
  readonly isServer: boolean
  /** Messages. `errorsSent` are the error replies and rejections among `sent`. */
  readonly sent: Series
  readonly errorsSent: Series
  readonly handled: Series
  /** The mean time from a message's arrival until it was handled. */
  readonly queueMs: Timings
  readonly fsyncMs: Timings
  /** When its process started, as an uptime counter would tell. */
  readonly startsMs: readonly number[]
  /** How many lines it logged, and the first of each kind in each interval. */
  readonly logged: Series
  readonly log: readonly LogLine[]
}

export interface LogLine {
  readonly atMs: number
  readonly text: string
}

/** All three series go by the interval in which a message was sent. */
export interface LinkEvidence {
  readonly from: NodeId
  readonly to: NodeId
  readonly sent: Series
  /** Those that the receiver handled before the end of the run. */
  readonly delivered: Series
  /** The mean time in transit. */
  readonly latencyMs: Timings
}
