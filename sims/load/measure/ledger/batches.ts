// Counts the results of requests by class and by when they were sent, for the kit's measure of outages.

import type { Batch } from '../../../../src/kit/outcome/outages.ts'
import type { OutageScope } from '../../../../src/kit/outcome/outcome.ts'

export interface ClassTally {
  readonly scope: OutageScope
  /** Batches without pending requests. They are frozen, so that checkpoints share them. */
  readonly closed: Batch[]
  readonly open: Batch[]
}

/** The resolution of an outage's start and end. */
const BATCH_US = 50_000

export function recordSent(tally: ClassTally, nowUs: number): void {
  const { open } = tally
  const latest = open[open.length - 1]
  if (latest !== undefined && nowUs - latest.sentUs < BATCH_US) {
    latest.pending++
    latest.lastSentUs = nowUs
    return
  }
  while (open[0]?.pending === 0) close(tally.closed, open.shift()!)
  open.push({
    sentUs: nowUs,
    lastSentUs: nowUs,
    succeeded: 0,
    failed: 0,
    pending: 1,
    failures: null,
    answeredUs: null,
  })
}

/** Merges batches without failures, so that a healthy run has only one. */
function close(closed: Batch[], batch: Batch): void {
  if (batch.failed > 0 || closed.at(-1)?.failed !== 0) return void closed.push(Object.freeze(batch))
  const previous = closed.pop()!
  const succeeded = previous.succeeded + batch.succeeded
  const answeredUs = previous.answeredUs ?? batch.answeredUs
  closed.push(Object.freeze({ ...previous, lastSentUs: batch.lastSentUs, succeeded, answeredUs }))
}

/** An abandoned request is one whose sender has crashed. */
export function recordResult(
  { open }: Pick<ClassTally, 'open'>,
  sentUs: number,
  nowUs: number,
  result: 'succeeded' | 'failed' | 'abandoned',
): void {
  let i = open.length - 1
  while (open[i]!.sentUs > sentUs) i--
  const batch = open[i]!
  batch.pending--
  if (result === 'abandoned') return
  batch[result]++
  if (result === 'succeeded') batch.answeredUs ??= nowUs
  else batch.failures = { fromUs: Math.min(sentUs, batch.failures?.fromUs ?? sentUs), untilUs: nowUs }
}
