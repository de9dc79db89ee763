// Draws a request's hops as spans: the user's attempts, and the queueing and processing at each component.

import { boxPlan } from '../../../../src/design/plan.ts'
import { milliseconds } from '../../../../src/kit/index.ts'
import type { RequestQueryContext, RequestSpan } from '../../../../src/kit/pictures/requestPicture.ts'
import { REASONS } from '../../model/requests/failureWords.ts'
import type { Hop, Request } from './hops.ts'

export function listSpans(context: RequestQueryContext, { users, hops, endedUs }: Request): RequestSpan[] {
  const lastUs = endedUs ?? context.view.nowUs
  const listBelow = (hop: Hop, callerEndedUs: number): RequestSpan[] => {
    const limitUs = hop.isAsync || hop.answer?.arrivedUs != null ? Number.POSITIVE_INFINITY : callerEndedUs
    const goneUs = Math.min(hop.goneUs ?? limitUs, limitUs)
    const own = drawVisit(context, hop, goneUs).map((span) => ({ ...span, visit: hops.indexOf(hop) }))
    return [
      ...own,
      ...hop.asks.flatMap((each) => listBelow(each, hop.isAsync ? goneUs : Math.min(goneUs, callerEndedUs))),
    ]
  }
  return hops
    .filter(({ from }) => from === users)
    .flatMap((hop) => [
      drawAttempt(hop, hops.indexOf(hop), lastUs),
      ...listBelow(hop, endedUs ?? Number.POSITIVE_INFINITY),
    ])
}

function drawAttempt(
  { from, node, ask, sentUs, answer, goneUs }: Hop,
  visit: number,
  lastUs: number,
): RequestSpan {
  const isTimedOut = goneUs !== null && goneUs < (answer?.arrivedUs ?? Number.POSITIVE_INFINITY)
  return {
    kind: 'attempt',
    node: from,
    fromUs: sentUs,
    untilUs: isTimedOut ? goneUs : (answer?.arrivedUs ?? lastUs),
    text: `attempt ${ask.try} to ${node}${isTimedOut ? ': no reply' : ''}`,
    visit,
  }
}

/** `goneUs` is when the caller stopped waiting. A component that only forwards the request gets no span. */
function drawVisit({ trace, view }: RequestQueryContext, hop: Hop, goneUs: number): RequestSpan[] {
  const { nowUs } = view
  const { node, sentUs, arrivedUs, lostRow, answer, works, asks, submittedUs } = hop
  const span = (kind: RequestSpan['kind'], fromUs: number, untilUs: number, text: string) =>
    untilUs > fromUs || kind === 'refused' ? [{ kind, node, fromUs, untilUs, text }] : []
  const lost =
    lostRow === null
      ? []
      : [
          {
            kind: 'lost' as const,
            node,
            fromUs: answer?.sentUs ?? sentUs,
            untilUs: trace.atUs(lostRow),
            text: '',
            row: lostRow,
          },
        ]
  if (arrivedUs === null) return lostRow === null ? span('message', sentUs, nowUs, 'in flight') : lost
  const startUs = works?.fromUs ?? asks[0]?.sentUs ?? answer?.sentUs ?? nowUs
  const workedUs = works && (works.untilUs ?? nowUs)
  const isRefused = answer?.why && asks.every(({ isAsync }) => isAsync)
  return [
    ...span('waits', arrivedUs, Math.min(startUs, goneUs), 'queued'),
    ...span('abandoned', Math.max(arrivedUs, goneUs), startUs, 'abandoned'),
    ...(workedUs === null ? [] : span('works', startUs, workedUs, `${milliseconds(workedUs - startUs)} ms`)),
    ...(submittedUs === null ? [] : span('waits', submittedUs, answer?.sentUs ?? nowUs, 'committing')),
    ...(isRefused
      ? span('refused', answer.sentUs, answer.sentUs, describeRefusal(view, node, answer.why))
      : []),
    ...lost,
  ]
}

function describeRefusal({ nodes }: RequestQueryContext['view'], node: string, why: string): string {
  const isThrottled = why === 'full' && nodes.some((each) => each.id === node && boxPlan(each).isServerless)
  return isThrottled ? 'the concurrency limit is reached' : (REASONS[why] ?? why)
}
