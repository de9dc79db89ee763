// A clue is a qualitative symptom that an operator could see in one node's monitoring data. Two faults count as
// distinguishable only if they leave different clues, not if some count differs by chance.

import type { NodeId } from '../../../engine/process.ts'
import type { Evidence, LinkEvidence, NodeEvidence, Series, Timings } from './incident.ts'

/** The range of monitoring intervals in which the fault is active. The intervals before `from` are the baseline. */
export interface Window {
  readonly from: number
  readonly until: number
}

/** The text of each clue. It completes a sentence that starts with the node's name. */
export const CLUES = {
  silent: 'stops sending, handling and logging anything',
  restarts: 'restarts',
  receivesNothing: 'handles none of the messages that are sent to it',
  reachesNobody: 'sends messages, but none of them arrives',
  losesSome: 'loses many messages in both directions, but not all',
  neverReplies: 'handles messages but sends none',
  sendsErrors: 'starts to reply mostly with errors',
  backlog: 'later works through a backlog of the messages that arrived meanwhile',
  queues: 'keeps working, but messages queue up in front of it',
  slowLinks: 'has much higher network latency on all of its links',
  slowDisk: 'takes much longer for each fsync',
} as const

export type Clue = keyof typeof CLUES

/** A duration counts as slow if it exceeds `SLOW_FACTOR` times its baseline, plus `SLOW_MARGIN_MS`. */
const SLOW_FACTOR = 4
const SLOW_MARGIN_MS = 5
const BACKLOG_MS = 50
const MIN_LOST = 3
const MIN_LOSS_SHARE = 0.2

export function readClues(evidence: Evidence, id: NodeId, window: Window): Clue[] {
  const node = evidence.nodes.find((each) => each.id === id)!
  const inbound = evidence.links.filter(({ to }) => to === id)
  const outbound = evidence.links.filter(({ from }) => from === id)
  const holds = { ...readNode(node, window), ...readLinks(inbound, outbound, window) }
  // A node with a backlog still has unhandled messages at the end of the run. Do not report those as lost.
  if (holds.queues) holds.losesSome = holds.receivesNothing = false
  return (Object.keys(CLUES) as Clue[]).filter((clue) => holds[clue])
}

function readNode(node: NodeEvidence, window: Window) {
  const [sent, handled, logged, errors] = [node.sent, node.handled, node.logged, node.errorsSent].map(
    (series) => sumDuring(series, window),
  ) as [number, number, number, number]
  const [sentBefore, errorsBefore] = [sumBefore(node.sent, window), sumBefore(node.errorsSent, window)]
  const isSilent = sent + handled + logged === 0
  return {
    silent: isSilent && sentBefore > 0,
    restarts: node.startsMs.length > 1,
    neverReplies: handled >= MIN_LOST && sent === 0 && sentBefore > 0,
    sendsErrors: errors >= MIN_LOST && errors > sent / 2 && errorsBefore < sentBefore / 10,
    backlog: isSilent && (node.queueMs[window.until] ?? 0) >= BACKLOG_MS,
    queues: isSlower(node.queueMs, window),
    slowDisk: isSlower(node.fsyncMs, window),
  }
}

function readLinks(inbound: readonly LinkEvidence[], outbound: readonly LinkEvidence[], window: Window) {
  const tally = (links: readonly LinkEvidence[]) => {
    const total = (field: 'sent' | 'delivered') =>
      links.reduce((sum, link) => sum + sumDuring(link[field], window), 0)
    const [sent, delivered] = [total('sent'), total('delivered')]
    const lost = sent - delivered
    return {
      isDead: sent > 0 && delivered === 0,
      isLossy: delivered > 0 && lost >= MIN_LOST && lost >= MIN_LOSS_SHARE * sent,
    }
  }
  const [incoming, outgoing] = [tally(inbound), tally(outbound)]
  const measured = [...inbound, ...outbound].filter(
    ({ delivered }) => sumDuring(delivered, window) > 0 && sumBefore(delivered, window) > 0,
  )
  return {
    receivesNothing: incoming.isDead,
    reachesNobody: outgoing.isDead,
    losesSome: incoming.isLossy && outgoing.isLossy,
    slowLinks: measured.length > 0 && measured.every(({ latencyMs }) => isSlower(latencyMs, window)),
  }
}

/**
 * Returns the values within the fault window. The first interval is skipped, because it still contains messages and
 * syncs from before the fault.
 */
function during<T>(series: readonly T[], { from, until }: Window): T[] {
  return series.slice(from + 1, until)
}

function sumDuring(series: Series, window: Window): number {
  return during(series, window).reduce((a, b) => a + b, 0)
}

function sumBefore(series: Series, { from }: Window): number {
  return series.slice(0, from).reduce((a, b) => a + b, 0)
}

function isSlower(timings: Timings, window: Window): boolean {
  const mean = (values: Timings) => {
    const known = values.filter((value) => value !== null)
    return known.length === 0 ? null : known.reduce((a, b) => a + b, 0) / known.length
  }
  const [before, now] = [mean(timings.slice(0, window.from)), mean(during(timings, window))]
  return before !== null && now !== null && now > SLOW_FACTOR * before + SLOW_MARGIN_MS
}
