// Breaks down a request's latency, attributing every moment to exactly one cause. Among parallel calls, only the call
// that ends last is counted, because that call is on the critical path.

import type { Hop, Request } from './hops.ts'

export interface Part {
  readonly what: 'way' | 'waits' | 'works' | 'replicates' | 'between'
  readonly node: string
  readonly fromUs: number
  readonly untilUs: number
}

export function partsOf({ users, hops, wantedUs, endedUs }: Request, nowUs: number): readonly Part[] {
  const tries = hops.filter(({ from, isAsync }) => from === users && !isAsync)
  return downstreamWaitParts(tries, users, wantedUs, endedUs ?? nowUs)
}

/** Breaks down an interval in which `node` waits for its downstream calls. */
function downstreamWaitParts(
  asks: readonly Hop[],
  node: string,
  fromUs: number,
  untilUs: number,
): readonly Part[] {
  const parts: Part[] = []
  let us = fromUs
  while (us < untilUs) {
    const at = us
    const [last] = asks
      .filter((one) => one.sentUs <= at && endOf(one) > at)
      .sort((a, b) => endOf(b) - endOf(a))
    if (last === undefined) {
      const nextUs = Math.min(untilUs, ...asks.map(({ sentUs }) => sentUs).filter((sentUs) => sentUs > at))
      parts.push({ what: isBackingOff(asks, at) ? 'between' : 'waits', node, fromUs: us, untilUs: nextUs })
      us = nextUs
    } else {
      const endUs = Math.min(untilUs, endOf(last))
      parts.push(...cut(hopParts(last, endUs), us, endUs))
      us = endUs
    }
  }
  return parts
}

/** After a successful call, the caller is not waiting to retry: a reply is waiting for the caller, as at a slow node. */
function isBackingOff(asks: readonly Hop[], atUs: number): boolean {
  const latest = asks.findLast((one) => endOf(one) <= atUs)
  return latest !== undefined && (latest.goneUs !== null || Boolean(latest.answer?.why))
}

/** The time at which the hop ended from the caller's point of view, or infinity if it is still open. */
function endOf({ answer, goneUs }: Hop): number {
  return Math.min(answer?.arrivedUs ?? Number.POSITIVE_INFINITY, goneUs ?? Number.POSITIVE_INFINITY)
}

function hopParts(
  { node, sentUs, arrivedUs, works, submittedUs, asks, answer }: Hop,
  endUs: number,
): readonly Part[] {
  const awaited = asks.filter(({ isAsync }) => !isAsync)
  const cameUs = arrivedUs ?? endUs
  const answeredUs = answer?.sentUs ?? endUs
  const waitsUntilUs = works?.fromUs ?? asks[0]?.sentUs ?? answeredUs
  const workedUs = works === null ? waitsUntilUs : (works.untilUs ?? endUs)
  return [
    { what: 'way', node, fromUs: sentUs, untilUs: cameUs },
    { what: 'waits', node, fromUs: cameUs, untilUs: waitsUntilUs },
    { what: 'works', node, fromUs: waitsUntilUs, untilUs: workedUs },
    ...downstreamWaitParts(awaited, node, workedUs, Math.min(submittedUs ?? answeredUs, endUs)),
    { what: 'replicates', node, fromUs: submittedUs ?? answeredUs, untilUs: answeredUs },
    { what: 'way', node, fromUs: answeredUs, untilUs: endUs },
  ]
}

function cut(parts: readonly Part[], fromUs: number, untilUs: number): readonly Part[] {
  return parts
    .map((part) => ({
      ...part,
      fromUs: Math.max(part.fromUs, fromUs),
      untilUs: Math.min(part.untilUs, untilUs),
    }))
    .filter((part) => part.untilUs > part.fromUs)
}
