// Traces one request, in any system, and adds the key events that happened while it waited.

import type { Operation } from '../../../engine/observer.ts'
import type { World } from '../../../engine/world.ts'
import { requestStatus } from '../../../kit/outcome/requests.ts'
import type {
  ClientPeriod,
  RequestPicture,
  RequestReport,
  RequestSelector,
  RequestSpan,
  Vitals,
} from '../../../kit/pictures/requestPicture.ts'
import type { Sim } from '../../../kit/system/sim.ts'
import { pictureView } from '../../run/frame/clusterOf.ts'
import type { Recording } from '../../run/recording/recording.ts'
import { SAMPLE_INTERVAL_US } from '../../run/timeline/gaugeSamples.ts'
import type { Playhead } from '../../run/timeline/seek.ts'
import { narrate, reasonLost } from '../../run/words/narrate.ts'
import { type Account, isAction, listLines } from '../account/picture.ts'
import type { System } from '../account/system.ts'
import { listSpans } from './spans.ts'

/** Under load, a request's work is followed for this long, because that reads every message in between. */
const FOLLOW_US = 5_000_000
const MAX_EVENTS = 4

export function reportRequest(
  system: System,
  recording: Recording,
  which: RequestSelector,
  now: Playhead,
): RequestReport {
  const { sim, requests } = system
  const { timeline } = recording
  if (requests === undefined) {
    const world = timeline.at(now.row, now.us, 'account')
    const operation = chooseOperation(sim, world, which)
    const request = operation && {
      ...describeOperation(sim, world, operation),
      spans: listSpans(recording, operation, now),
    }
    return { request: request ?? null, atUs: now.us, shares: [] }
  }
  const us =
    typeof which === 'string'
      ? now.us
      : Math.min(now.us, 'id' in which ? which.atUs + FOLLOW_US : which.untilUs + FOLLOW_US)
  const row = Math.min(now.row, timeline.trace.rowAt(us))
  const world = us === now.us ? recording.world(now) : timeline.at(row, us, 'account')
  return requests.report({ trace: timeline.trace, row, view: pictureView(world, null) }, which)
}

/** Null for a system that is not under load. */
export function reportVitals(
  { requests }: System,
  recording: Recording,
  { row, us }: Playhead,
): Vitals | null {
  if (requests === undefined) return null
  const { timeline } = recording
  const view = pictureView(recording.world({ row, us }), null)
  const rows = timeline.samples.rows.slice(0, Math.floor(us / SAMPLE_INTERVAL_US) + 1)
  return requests.vitals({ trace: timeline.trace, row, view }, { everyUs: SAMPLE_INTERVAL_US, rows })
}

function chooseOperation(sim: Sim, world: World, which: RequestSelector): Operation | undefined {
  if (typeof which === 'string') return world.history.at(-1)
  return 'id' in which ? world.history[which.id] : findWorst(sim, world, which)
}

function findWorst(
  sim: Sim,
  { history, nowUs, truth, violations }: World,
  period: ClientPeriod,
): Operation | undefined {
  const wrong = sim.wrong(truth, violations)
  const endUs = ({ completedUs, abandonedUs }: Operation) => completedUs ?? abandonedUs ?? nowUs
  const endsInside = (each: Operation) => endUs(each) < period.untilUs
  const rank = (each: Operation) =>
    endsInside(each) ? (wrong[each.id] ? 2 : requestStatus(each, sim.isAnswer) === 'failed' ? 1 : 0) : 0
  return history
    .filter(
      (each) =>
        each.client === period.client && each.invokedUs < period.untilUs && endUs(each) >= period.fromUs,
    )
    .sort((a, b) => rank(b) - rank(a) || endUs(b) - b.invokedUs - (endUs(a) - a.invokedUs))[0]
}

function describeOperation(sim: Sim, world: World, operation: Operation): Omit<RequestPicture, 'spans'> {
  const { id, client, invokedUs, completedUs } = operation
  const { label, answer } = sim.operation(operation)
  const wrong = sim.wrong(world.truth, world.violations)[id]
  const status = requestStatus(operation, sim.isAnswer)
  return {
    id,
    client,
    title: label,
    fromUs: invokedUs,
    endedUs: completedUs,
    result: status === 'pending' ? 'no reply' : wrong ? `${answer}, but ${wrong.word}` : answer,
    isHarmed: status === 'failed' || wrong !== undefined,
  }
}

/** Adds the sentence behind each span, and the account's events from the time in which the request waited. */
export function annotate(recording: Recording, request: RequestPicture, account: Account): RequestPicture {
  const narrated = recording.narrated()
  const { trace } = narrated
  const describe = (span: RequestSpan): RequestSpan => {
    if (span.row === undefined) return span
    const detail = narrate(narrated, span.row).text
    return span.kind === 'lost'
      ? { ...span, detail, text: reasonLost(narrated, trace.messageAt(trace.message(span.row))) }
      : { ...span, detail }
  }
  const events = listLines(account)
    .filter((line) =>
      isAction(line) ? line.kind !== 'tell' : line.kind === 'event' && line.tone === 'event',
    )
    .filter(
      ({ atUs, row }) =>
        atUs > request.fromUs &&
        atUs < (request.endedUs ?? account.untilUs) &&
        request.spans.every((span) => span.row !== row),
    )
    .slice(-MAX_EVENTS)
    .map(
      ({ row, atUs, text }): RequestSpan => ({
        kind: 'event',
        node: '',
        fromUs: atUs,
        untilUs: atUs,
        text,
        row,
      }),
    )
  return { ...request, spans: [...request.spans.map(describe), ...events] }
}
