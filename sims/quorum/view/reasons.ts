// The quorum rule that holds up a request or lets it through, and the cause of a wrong answer, shown beside the card.

import { haltOf, isApart, listNodes, nodesRunning, recentWrongAnswers } from '../../../src/kit/index.ts'
import { REFUSED } from '../client.ts'
import { label } from '../operations.ts'
import { settingsIn } from '../settings.ts'
import { type Needs, needsOf, type Request } from '../state.ts'
import type { NodeView, PictureView } from '../system.ts'
import { isCountingWrites } from './coordinator.ts'
import type { Replica } from './replicaCard.ts'

const LOSS_SHOWN_US = 5_000_000
const READ_SHOWN_US = 2_500_000
const RECENT_OPERATIONS = 16

export function explainReplica({ id, memory, clock }: Replica, view: PictureView): string | null {
  const settings = settingsIn(view.settings)
  const requests = memory?.requests ?? []
  const isOverdue = ({ startedUs }: Request) => clock.monotonicUs - startedUs >= settings.handoffAfterUs
  const request = requests.find(({ stage }) => stage !== 'done') ?? requests.findLast(isOverdue)
  if (request === undefined || !isOverdue(request)) return explainClock(id, view)
  const needs = needsOf(request.level, nodesRunning(view.nodes, 'replica').length, settings)
  return request.stage === 'done' ? explainAnswered(request, needs) : explainWaiting(request, needs)
}

function explainWaiting({ kind, stage, isAsk, kept }: Request, { r, w, isStrict }: Needs): string {
  if (!isStrict)
    return 'A sloppy quorum also counts fallback nodes, and after the timeout settles for fewer replies'
  if (kind === 'put')
    return `A write needs W=${w} acks${Object.keys(kept).length > 0 ? ', and hints do not count' : ''}. Copies already stored stay even if it fails`
  if (stage === 'writing')
    return `Before a read returns, W=${w} replicas must confirm its value, so that no later read is older`
  return isAsk
    ? `A write first reads the current version, which needs replies from R=${r} replicas`
    : `A read needs replies from R=${r} replicas, or it fails at the timeout`
}

function explainAnswered(request: Request, { r, w, copies }: Needs): string | null {
  const isWrite = isCountingWrites(request)
  const silent = request.asked.filter((id) => !Object.hasOwn(isWrite ? request.stored : request.heard, id))
  if (silent.length === 0 || request.isSloppy) return null
  const rule = isWrite ? `a write needs only W=${w}` : `a read needs only R=${r}`
  return `${listNodes(silent)} did not reply, but ${rule} of N=${copies} replicas`
}

function explainClock(id: string, { faults, broken }: PictureView): string | null {
  if (!faults.some(({ command }) => command.kind === 'clock' && command.node === id)) return null
  return broken.trustsClock
    ? `${id} stamps the writes that it coordinates with its own, wrong clock`
    : 'Writes are ordered by version number, not by time, so a wrong clock cannot reorder them'
}

export function explainClient({ id, memory }: NodeView<'client'>, view: PictureView): string | null {
  if (memory === null) return null
  const { coordinator } = memory
  const isStranded = haltOf(view, coordinator) !== null || isApart(view, id, coordinator)
  if (isStranded && !settingsIn(view.settings).anyCoordinator)
    return `${id} sends every request to ${coordinator}, and does not fail over to another coordinator`
  return explainWrongAnswer(id, view) ?? explainRefusedRead(id, view)
}

function explainRefusedRead(id: string, { history, settings, nowUs }: PictureView): string | null {
  const { r, w, writeBack } = settingsIn(settings)
  const read = history
    .slice(-RECENT_OPERATIONS)
    .findLast(({ client, f, outcome }) => client === id && f === 'read' && outcome !== 'pending')
  if (
    !writeBack ||
    w <= r ||
    read?.result !== REFUSED ||
    read.level !== undefined ||
    nowUs - read.completedUs! > READ_SHOWN_US
  )
    return null
  return `R=${r} replies are not enough for ${id}’s reads: each also writes its value back to W=${w} replicas`
}

function explainWrongAnswer(id: string, view: PictureView): string | null {
  const own = recentWrongAnswers(view, LOSS_SHOWN_US).filter(({ request }) => request.client === id)
  const wrong =
    own.findLast(({ word }) => word === 'lost') ??
    own.findLast(({ incident }) => view.nowUs - incident.atUs <= READ_SHOWN_US)
  if (wrong === undefined) return null
  const { word, request, truth, incident } = wrong
  const harm = word === 'lost' ? `${id}’s acked ${label(request)} is lost` : `${id}’s read missed ${truth}`
  return incident.explanation === null ? harm : `${harm}. ${incident.explanation.slice(0, -1)}`
}
