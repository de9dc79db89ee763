// Summarizes in one sentence how clients are currently being served.

import { type FlowStats, hasNoResponses } from '../../../kit/pictures/flowPicture.ts'
import type { ClientStatus, Frame } from '../../../lab/run/frame.ts'
import { formatSeconds } from '../../base/format.ts'

/** A client group counts as idle after sending nothing for this many consecutive time slots. */
const GROUP_IDLE_SLOTS = 6
/** A flow with fewer requests often has no reply in a second, even when it is healthy. */
const MIN_BUSY_PER_S = 3

export function describeClients({
  clientStatus: clients,
  flow,
  ring,
  faults = [],
  clients: measured,
}: Pick<Frame, 'clientStatus'> & Partial<Pick<Frame, 'flow' | 'ring' | 'faults' | 'clients'>>): {
  text: string
  isHarmed: boolean
} {
  const harmed = (text: string) => ({ text, isHarmed: true })
  const stuck = clients.filter((client) => client.outage !== null)
  if (stuck.length > 0) return harmed(describeOutage(stuck, clients.length))
  const wrong = clients.find(({ wrongAnswer }) => wrongAnswer !== null)
  if (wrong) return harmed(describeWrongAnswer(wrong))
  const failed = clients.find(({ failure }) => failure !== null)
  const flows = flow?.flows ?? []
  if (failed)
    return harmed(`${failed.name}: ${failed.failure}${clients.length === 1 ? nameFailingFlow(flows) : ''}`)
  if (ring?.keys.some(({ fault }) => fault === 'unavailable')) return harmed('Some keys are unavailable')
  if (measured?.outcome.harms.some(({ steps }) => steps)) return harmed('An invariant has been broken')
  if (flow?.hasStaleReads) return harmed('Requests succeed, but some reads are stale')
  if (clients.length === 0) return { text: 'This cluster has no clients', isHarmed: false }
  const silent = flows.find((each) => each.perS >= MIN_BUSY_PER_S && hasNoResponses(each))
  if (silent) return { text: `Recent “${silent.name}” requests have no reply yet`, isHarmed: false }
  const isIdle = clients.every(({ slots, isGroup }) =>
    slots.slice(isGroup ? -GROUP_IDLE_SLOTS : 0).every((slot) => slot === 'idle'),
  )
  if (isIdle) return { text: 'No recent requests', isHarmed: false }
  // Replies to earlier requests say nothing about the system that a fault has changed.
  const isServed = faults.every(({ sinceUs }) =>
    clients.some(({ isGroup, servedUs = -1 }) => isGroup || servedUs >= sinceUs),
  )
  if (!isServed) return { text: 'No new request has succeeded yet', isHarmed: false }
  // A repair ends the fault, but not the wait of a request that the fault has held up.
  const waiting = clients.filter(({ isGroup, slots }) => !isGroup && slots.at(-1) === 'waiting')
  if (waiting.length === 0) return { text: 'Requests are succeeding', isHarmed: false }
  const subject = waiting.length === 1 ? `${waiting[0]!.name} is` : `${waiting.length} clients are`
  return { text: `${subject} still waiting for a reply`, isHarmed: false }
}

/** A small flow can be down while the overall error rate stays low. */
function nameFailingFlow(flows: readonly FlowStats[]): string {
  const [down, ...others] = flows.filter(({ errorRate }) => errorRate === 1)
  return down && others.length === 0 && flows.length > 1 ? `, including all of “${down.name}”` : ''
}

/** A stale read can return the right value by chance, and a lost write was acknowledged correctly. */
function describeWrongAnswer({ name, wrongAnswer }: ClientStatus): string {
  if (wrongAnswer === 'stale') return `${name}’s latest read was stale`
  if (wrongAnswer === 'lost' || wrongAnswer === 'dropped') return `${name}’s latest write was lost`
  return `${name} just got a wrong answer${wrongAnswer === 'wrong' ? '' : ` (${wrongAnswer})`}`
}

/** Group names are chosen by the design's author and may be plural ("users") or singular ("mobile"). */
function isPlural({ name, isGroup }: ClientStatus): boolean {
  return isGroup === true && name.endsWith('s')
}

/**
 * Describes an outage. If several clients are affected, reports the shortest duration, so that the sentence is true for
 * all of them.
 */
function describeOutage(stuck: readonly ClientStatus[], clients: number): string {
  const duration = formatSeconds(Math.min(...stuck.map(({ outage }) => outage!.durationUs)))
  if (stuck.length === 1)
    return `${stuck[0]!.name} ${isPlural(stuck[0]!) ? 'have' : 'has'} had no successful reply for ${duration}`
  if (stuck.length === clients) return `No client has had a successful reply for ${duration}`
  const names = stuck.length === 2 ? stuck.map(({ name }) => name).join(' and ') : `${stuck.length} clients`
  return `${names} have had no successful reply for ${duration}`
}
