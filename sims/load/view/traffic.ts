// Samples the recent requests, replies and timeouts from the trace, to be drawn on the wires. The sample is chosen by
// message id, so it is the same in every frame, and its cost does not grow with the request rate.

import { boxPlan, cachePlan, usersPlan } from '../../../src/design/plan.ts'
import { firstWhere, MS } from '../../../src/kit/index.ts'
import type { TrafficSample, WireMark } from '../../../src/kit/pictures/flowPicture.ts'
import type { RequestQueryContext } from '../../../src/kit/pictures/requestPicture.ts'
import { S } from '../../../src/kit/util/time.ts'
import { sampleOfRun } from '../measure/sampling.ts'
import type { Answer, LoadMessage, RequestMetadata } from '../model/requests/messages.ts'
import { mix } from '../model/structures/hash.ts'
import { arrivalRateOf } from '../model/users/flows.ts'
import type { LoadSystem } from '../system.ts'
import { formatVersion, labelKey } from './cacheEntries.ts'
import { roundSampleRatio } from './occupancy.ts'
import { readNote } from './words.ts'

type Context = RequestQueryContext<LoadSystem>

/** A frame does not depend on the playback speed, so it carries one sample for each range of speeds. */
const WINDOWS_US = [20 * MS, 100 * MS, S, 10 * S]
/** The number of dots on the users' wire, before any retries. */
const TARGET_DOTS = 10
const MAX_DOTS_PER_COMPONENT = 24
/** A busy run has no samples for the long windows. It cannot play that fast, and older rows may have to be recomputed. */
const MAX_LOOKBACK_ROWS = 200_000

export function sampleTraffic(context: Context): TrafficSample[] {
  const { trace, row, view } = context
  const plans = view.nodes.filter(({ process }) => process === 'users').map(usersPlan)
  const perS = plans.reduce((sum, plan) => sum + arrivalRateOf(plan), 0)
  const maxDots = MAX_DOTS_PER_COMPONENT * new Set(view.nodes.map((node) => boxPlan(node).box)).size
  const reachUs =
    row < MAX_LOOKBACK_ROWS ? Number.POSITIVE_INFINITY : view.nowUs - trace.roughUs(row - MAX_LOOKBACK_ROWS)
  const windowsUs = WINDOWS_US.filter((windowUs, i) => i === 0 || 2 * windowUs <= reachUs)
  const isManual = perS === 0 && windowsUs.includes(10 * S) && countMessages(context, 10 * S) <= maxDots
  const samples = windowsUs.map((windowUs) => {
    const count = countMessages(context, windowUs)
    // The ratio follows the configured rate where it can, so that a retry storm shows as more dots.
    const wanted = Math.min((perS * windowUs) / S, count) / TARGET_DOTS
    const oneIn = roundSampleRatio(Math.max(wanted, count / maxDots))
    const firstRow = Math.min(row, trace.rowAt(view.nowUs - windowUs)) + 1
    const firstId = trace.firstSentFrom(firstRow)
    const slowIds = view.inFlight
      .filter(
        ({ id, arrivesUs }) => id < firstId && arrivesUs >= view.nowUs && id === pickFromBlock(id, oneIn),
      )
      .map(({ id }) => id)
    const ids = [...slowIds.slice(0, maxDots), ...sampleIds(firstId, trace.firstSentFrom(row + 1), oneIn)]
    const notes = sampleIds(trace.notesFrom(firstRow), trace.notesFrom(row + 1), oneIn)
    const isDense = wanted / oneIn >= 0.5
    const rank = (mark: WireMark | null, id: number): WireMark | [] =>
      mark && isDense && (mix(Math.floor(id / oneIn)) & 256) > 0 ? { ...mark, isExtra: true } : (mark ?? [])
    const marks = [
      ...ids.flatMap((id) => rank(markMessage(context, id, isManual), id)),
      ...notes.flatMap((index) => rank(markTimeout(context, index), index)),
    ]
    return { windowUs, oneIn: oneIn * sampleOfRun(view.nodes), isDense, marks }
  })
  // Labeled messages move at their real speed, so the window only decides how long they stay after arriving.
  const labeled = samples.find(({ windowUs, marks }) => windowUs === S && marks.some(({ label }) => label))
  return labeled ? [labeled] : samples
}

/** Counts messages in aligned windows, because a sliding count would make the sampling ratio flicker. */
function countMessages({ trace, row, view }: Context, windowUs: number): number {
  const startUs = view.nowUs - (view.nowUs % windowUs)
  const sentBy = (us: number) => trace.firstSentFrom(Math.min(row, trace.rowAt(us)) + 1)
  return Math.max(sentBy(view.nowUs) - sentBy(startUs), sentBy(startUs) - sentBy(startUs - windowUs))
}

/** Picks one id from the block that contains `id`. A fixed stride could pick only requests, or only replies. */
function pickFromBlock(id: number, size: number): number {
  const start = id - (id % size)
  return start + ((mix(start) >>> 0) % size)
}

function sampleIds(first: number, end: number, oneIn: number): number[] {
  const ids: number[] = []
  for (let start = first - (first % oneIn); start < end; start += oneIn) ids.push(pickFromBlock(start, oneIn))
  return ids.filter((id) => id >= first && id < end)
}

function markMessage(context: Context, id: number, isLabeled: boolean): WireMark | null {
  const { trace, row } = context
  const { from, to, message, sentUs, arrivesUs, endRow, fate } = trace.messageAt(id)
  const hasEnded = endRow >= 0 && endRow <= row
  const isLate =
    hasEnded && message.type === 'Answer' && trace.notes(endRow).some(({ code }) => code === 'tooLate')
  const kind = isLate ? 'abandoned' : classify(message as LoadMessage)
  if (kind === null) return null
  const label = !isLabeled
    ? null
    : kind === 'reply' && isWriteBackHit(context, id)
      ? 'hit'
      : describeContents(message as LoadMessage)
  const isLost = fate === 'lost' && hasEnded
  const { flow } = message as Answer | RequestMetadata
  return {
    kind,
    from,
    to,
    sentUs,
    arrivesUs,
    ...(flow !== undefined && { flow }),
    ...(message.type === 'Records' && { isBatch: true }),
    ...(isLost && { isLost }),
    ...(label !== null && { label }),
  }
}

/** A dirty entry keeps its old version number until it is flushed, so that number would mislabel the reply. */
function isWriteBackHit(context: Context, replyId: number): boolean {
  const { trace, view } = context
  const row = trace.sentBy(replyId)
  if (trace.notes(row).some(({ code }) => code === 'hit'))
    return cachePlan(view.nodes[trace.senderOf(replyId)]!).policy === 'back'
  return trace.label(row) === 'Answer' && isWriteBackHit(context, trace.message(row))
}

function classify(message: LoadMessage): WireMark['kind'] | null {
  if (message.type === 'Answer') return message.why === '' ? 'reply' : 'failure'
  if (message.type === 'Fill' || message.type === 'Invalidate') return 'request'
  if (message.type === 'Records') return message.jobs.length > 0 ? 'request' : null
  if (!('try' in message && 'size' in message)) return null
  return message.try > 1 ? 'retry' : 'request'
}

function describeContents(message: LoadMessage): string | null {
  if (message.type === 'Answer' && message.missedUs !== undefined) return 'miss'
  if (!('key' in message) || message.key === undefined) return null
  if (message.type === 'Invalidate') return `delete ${labelKey(message.key)}`
  if (message.type === 'Fill') return `fill ${formatVersion(message.version)}`
  if (message.type !== 'Answer') return `${message.writes ? 'write' : 'read'} ${labelKey(message.key)}`
  if (message.why !== '') return 'failed'
  return message.writes || message.version === undefined ? 'OK' : formatVersion(message.version)
}

function markTimeout({ trace, row }: Context, index: number): WireMark | null {
  if (trace.noteCodeAt(index) !== 'timedOut') return null
  const { node, code, fields } = readNote(trace.noteAtIndex(index))
  if (code !== 'timedOut') return null
  const atUs = trace.atUs(firstWhere(row + 1, (each) => trace.notesFrom(each + 1) > index))
  return { kind: 'abandoned', from: node, to: fields.server, sentUs: atUs, arrivesUs: atUs }
}
