// Extends a causal chain back to the action that is responsible for the chain. The trace records only each event's
// immediate trigger. Showing that a fault caused a timeout or a full queue requires a rerun without the fault.

import { type CausalRun, chainOf } from '../../run/timeline/causes.ts'
import { type Action, isRepair } from './actions.ts'
import type { Blame } from './blame.ts'
import { listCitedFaults } from './citedFaults.ts'
import { type Finding, isSameRequest, requestHarmOf, TICK_US, type Wait } from './findings.ts'
import type { AskedWait } from './picture.ts'
import { noteTopic, SECOND_US } from './replay.ts'
import { tellRequest } from './requestStory.ts'

/** At most this many events at the head of a chain are tested with a rerun. */
const MAX_TESTED = 3
/** The maximum number of events to scan for a missing message. */
const MAX_SCANNED = 20_000
/** When looking for a pending request, at most this many recent findings are scanned per topic. */
const MAX_WAITING = 30
const MAX_LISTED_FAULTS = 3

/** Returns the rows from an event back to its root cause. `blame` must already have processed the event. */
export function explainEvent(run: CausalRun, blame: Blame, row: number): readonly number[] {
  const chain = followChain(run, blame, row)
  const atUs = run.trace.atUs(row)
  const harm = [...blame.log.topics.values()]
    .flatMap((series) => series.between(atUs, atUs))
    .find((each) => each.row === row && each.dueUs === undefined && (each.wait ?? each.harmed))
  return harm === undefined ? chain : addRequest(run, blame, chain, harm)
}

/** The events that show a write lost at `row`, which its causal chain lacks. Such a loss is found by the next audit. */
export function listHarmEvidence(blame: Blame, row: number, atUs: number): readonly number[] {
  if (!blame.system.isSampled) return []
  blame.advanceTo(Math.ceil(atUs / SECOND_US) * SECOND_US)
  const harms = [...blame.log.topics.values()].flatMap((series) => series.between(atUs, atUs))
  return (
    harms.find((each) => each.row === row && each.evidence && each.topic.startsWith('lostWrites'))
      ?.evidence ?? []
  )
}

/** A chain follows one trigger, which can be background traffic. This adds the harmed request's own events and faults. */
function addRequest(
  run: CausalRun,
  blame: Blame,
  chain: readonly number[],
  harm: Finding,
): readonly number[] {
  const wait =
    harm.wait ?? [...blame.log.waits.values()].find(({ request }) => isSameRequest(harm.harmed, request))
  if (wait === undefined) return chain
  const lost = harm.wait ? listOwnLosses(run, wait, harm.row) : []
  const faults = listMentioned(blame, harm).flatMap((id) => run.rowOfIntervention(id) ?? [])
  const isForeignLoss = (row: number) =>
    lost.length > 0 && run.trace.kind(row) === 'lost' && !wait.attempts.includes(run.trace.message(row))
  const kept = chain.filter((row, i) => i === 0 || !isForeignLoss(row))
  // The chain still ends at its root cause.
  const own = [wait.startRow, ...(kept.length < chain.length ? lost : [])].filter(
    (row) => row > chain.at(-1)!,
  )
  return [...new Set([...kept, ...own, ...faults])].sort((a, b) => b - a)
}

/** The first of a request's messages that each fault dropped. */
function listOwnLosses(
  { trace }: CausalRun,
  { startRow, attempts }: Wait,
  untilRow: number,
): readonly number[] {
  const first = new Map<string | null, number>()
  for (let row = untilRow; row > Math.max(startRow, untilRow - MAX_SCANNED); row--)
    if (trace.kind(row) === 'lost' && attempts.includes(trace.message(row)))
      first.set(trace.messageAt(trace.message(row)).fault, row)
  return [...first.values()]
}

function followChain(run: CausalRun, blame: Blame, row: number): readonly number[] {
  const chain = chainOf(run, row)
  const found = findBlamed(run, blame, chain)
  if (found === null) return chain
  const { action, index } = found
  const linked = [...chain.slice(0, index), ...linkTo(run, chain.slice(index), action)]
  // A repair, such as a heal or a restart, has an effect only because of the fault that it ends, so extend the causal
  // chain back to that fault.
  const ended = action.ends.flatMap((id) => run.rowOfIntervention(id) ?? [])
  const times = new Set(ended.map((each) => run.trace.atUs(each)))
  return times.size === 1 && isRepair(action) ? [...linked, ended[0]!] : linked
}

/**
 * A wait becomes too long between two events, and the next one may be unrelated. This returns the request's own events
 * instead, and the faults that held it up, latest first. Null if no such wait was noticed at `row`.
 */
export function explainWait(
  run: CausalRun,
  blame: Blame,
  row: number,
  { dueUs, causes }: AskedWait,
): readonly number[] | null {
  const harm = [...blame.log.topics.values()]
    .flatMap(({ items }) => items)
    .find((each) => each.row === row && each.dueUs === dueUs)
  if (harm?.wait === undefined) return null
  const { wait } = harm
  const blocking = wait.attempts.listBlocked(row).flatMap(({ obstacle }) => obstacle!.fault ?? [])
  const blamed = blame.suspects.filter(({ id }) => causes?.actions.includes(id)).flatMap(listIds)
  const ids = [...blocking, ...blamed, ...listMentioned(blame, harm)]
  const faults = ids.flatMap((id) => run.rowOfIntervention(id) ?? [])
  const latest = wait.attempts.latestAt(row).map(({ message }) => run.trace.endRow(message))
  return [...new Set([wait.startRow, ...latest, ...faults])]
    .filter((each) => 0 <= each && each <= row)
    .sort((a, b) => b - a)
}

/** The ids of the faults that a request's mechanism mentions. A chain follows only one of them. */
function listMentioned({ suspects }: Blame, harm: Finding): readonly string[] {
  const story = harm.wait && tellRequest(harm.wait, harm.row)
  return story ? listCitedFaults(suspects, harm, story).flatMap(listIds) : []
}

function listIds({ interventions }: Action): readonly string[] {
  return interventions.slice(0, MAX_LISTED_FAULTS).map(({ id }) => id)
}

function findBlamed(run: CausalRun, blame: Blame, chain: readonly number[]) {
  for (const [index, row] of chain.entries()) {
    const action = blameFinding(run, blame, row)
    if (action !== null) return { action, index }
  }
  const root =
    run.trace.kind(chain.at(-1)!) === 'intervention' && run.commandOf(run.trace.label(chain.at(-1)!))
  if (root && root.kind !== 'tell') return null
  const noted = chain.filter((row) => run.trace.notes(row).length > 0).slice(0, MAX_TESTED)
  for (const row of noted) {
    const action = blameNotes(run, blame, row)
    if (action !== null) return { action, index: chain.indexOf(row) }
  }
  return null
}

/**
 * Returns the action that was blamed for a related finding, or null if there is none. A finding is related if it is
 * about this event, about a request that was waiting at the event's node, or about a queue at a node that the event
 * involves.
 */
function blameFinding({ trace }: CausalRun, blame: Blame, row: number): Action | null {
  const atUs = trace.atUs(row)
  const node = trace.nodeIds[trace.node(row)]
  const named = trace.notes(row).flatMap(({ params }) => params)
  const isRelated = (each: Finding) =>
    requestHarmOf(each) !== null
      ? each.row <= row && row <= (each.wait?.endRow ?? Number.POSITIVE_INFINITY)
      : each.row <= row && atUs - each.seenUs <= TICK_US
  let best: { readonly action: Action; readonly rank: number } | null = null
  for (const [topic, series] of blame.log.topics) {
    const end = series.lengthAt(atUs)
    const start = Math.max(0, Math.min(series.lengthAt(atUs - TICK_US), end - MAX_WAITING))
    for (let i = end - 1; i >= start; i--) {
      const each = series.items[i]!
      const isOwn = each.row === row && !each.isCondition
      const isThere =
        each.node === node || (each.isCondition && each.node !== undefined && named.includes(each.node))
      if (!isOwn && !(isThere && isRelated(each))) continue
      const action = blame.causeOf(topic, i)
      const rank = (isOwn ? 0 : 2) + (each.tone === 'harm' ? 0 : 1)
      if (action !== null && (best === null || rank < best.rank)) best = { action, rank }
    }
  }
  return best?.action ?? null
}

function blameNotes({ trace }: CausalRun, blame: Blame, row: number): Action | null {
  const atUs = trace.atUs(row)
  for (const { code } of trace.notes(row)) {
    const countSince = (fromUs: number) => {
      let count = 0
      for (let i = trace.notesFrom(trace.rowAt(fromUs - 1) + 1); i < trace.notesFrom(row + 1); i++)
        if (trace.noteCodeAt(i) === code) count++
      return count
    }
    const question = {
      topic: noteTopic(code),
      seenUs: atUs,
      logsEveryNote: true,
      countSince,
    }
    const action = blame.findCause(question, row)
    if (action !== null) return action
  }
  return null
}

/**
 * Connects a causal chain to an action. The result lists the chain's events that came after the action, latest first.
 * It ends with the message that the action dropped, if any, and the action itself.
 */
function linkTo(run: CausalRun, chain: readonly number[], action: Action): readonly number[] {
  const { trace } = run
  const ids = action.interventions.map(({ id }) => id)
  const rows = ids.flatMap((id) => run.rowOfIntervention(id) ?? [])
  const reached = chain.findIndex((row) => rows.includes(row))
  if (reached >= 0) return chain.slice(0, reached + 1)
  const isOfOtherFault = (row: number) =>
    trace.kind(row) === 'lost' ||
    (trace.kind(row) === 'intervention' && run.commandOf(trace.label(row))?.kind !== 'tell')
  const end = chain.findIndex((row, i) => i > 0 && (row < rows[0]! || isOfOtherFault(row)))
  const after = end < 0 ? chain : chain.slice(0, end)
  const waits = after.filter(
    (row) => trace.kind(row) === 'timer' && !run.arrivalTimers?.has(trace.label(row)),
  )
  for (const wait of waits) {
    const lost = findMissingMessage(run, wait, ids, rows[0]!)
    if (lost === null) continue
    const fault = run.rowOfIntervention(trace.messageAt(trace.message(lost)).fault!)!
    return [...after.slice(0, after.indexOf(wait) + 1), lost, fault]
  }
  // Any of a few simultaneous faults can be the one that mattered.
  return [...after, ...(rows.length <= MAX_LISTED_FAULTS ? [...rows].reverse() : [rows[0]!])]
}

/**
 * Finds the latest message that one of these faults dropped on its way to or from the waiting node. Incoming messages
 * take priority. Returns the message's row, or null.
 */
function findMissingMessage(
  { trace }: CausalRun,
  wait: number,
  ids: readonly string[],
  fromRow: number,
): number | null {
  const node = trace.node(wait)
  let sent: number | null = null
  for (let row = wait - 1; row > Math.max(fromRow, wait - MAX_SCANNED); row--) {
    if (trace.kind(row) !== 'lost') continue
    const id = trace.message(row)
    const isReceiver = trace.receiverOf(id) === node
    if ((!isReceiver && trace.senderOf(id) !== node) || !ids.includes(trace.messageAt(id).fault ?? ''))
      continue
    if (isReceiver) return row
    sent ??= row
  }
  return sent
}
