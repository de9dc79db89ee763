// Matches each action that sends a client request to the resulting operation, and describes the operation's result.

import type { Order } from '../../../kit/engineTypes.ts'
import type { EventRef } from '../../../kit/outcome/findings.ts'
import { milliseconds } from '../../../kit/system/words.ts'
import type { Action } from './actions.ts'
import type { Blame } from './blame.ts'
import { nameFaults, type Subject } from './causes.ts'
import {
  type FindingLog,
  isSameRequest,
  isViolation,
  type Occurrence,
  type OrderedOperation,
} from './findings.ts'
import { STILL_PENDING } from './mechanism.ts'
import type { Consequence } from './picture.ts'
import { describeRetried } from './replyText.ts'
import type { System } from './requestWatch.ts'

/** A request's wait in the client's queue is reported only if it lasts longer than this. */
const QUEUED_US = 100_000
/** A request that the client sends first by itself, such as an implicit BEGIN, normally takes less than this. */
const MAX_PRELUDE_US = 500_000
const UNFINISHED = ['sent', 'obstacle', 'slow']

/**
 * Returns the lines that describe the outcome of each request, and of each command that its target node never executed.
 * The lines are keyed by action id.
 */
export function listRequestLines(
  actions: readonly Action[],
  blame: Blame,
  { words: { isOperationOf, findConclusion }, isSampled }: System,
  playheadRow: number,
): ReadonlyMap<string, readonly Consequence[]> {
  const { log } = blame
  const lines = new Map<string, readonly Consequence[]>()
  const unpaired = new Set(log.ordered.values())
  const paired = new Map<string, OrderedOperation>()
  for (const action of actions) {
    const command = action.interventions[0]!.do
    const occurrence = log.occurrences.get(action.id)
    if (
      action.interventions.length > 1 ||
      action.isSetup ||
      command.kind !== 'tell' ||
      occurrence === undefined
    )
      continue
    const { node: client, order } = command
    const { row, obstacle } = occurrence
    if (obstacle === 'down' || obstacle === 'unsupported') {
      const [noun, result] = action.isRequest
        ? ['request', 'nothing was sent']
        : ['command', 'the command had no effect']
      const reason = obstacle === 'down' ? 'was down' : `does not support this ${noun}`
      lines.set(action.id, [createUnsentLine(`${client} ${reason}, so ${result}`, occurrence)])
      continue
    }
    if (!action.isRequest) continue
    if (isSampled) {
      const replies = [...(blame.effects.get(action.id)?.values() ?? [])].flatMap(({ items }) => items)
      lines.set(
        action.id,
        replies.map(({ text, tone, row, atUs }) => ({ text, tone, topic: 'reply', row, atUs })),
      )
      continue
    }
    const crash = findCrash(actions, log, client, row)
    const crashRow = obstacle === null ? row : (crash?.row ?? Number.POSITIVE_INFINITY)
    const isIts = (each: OrderedOperation) =>
      each.operation.client === client &&
      (each.row === row || (each.row > row && each.row < crashRow && hasKeyOf(order, each)))
    const operation = isOperationOf
      ? listBurst(log, client, row, obstacle === 'paused').find(
          (each) => unpaired.has(each) && isOperationOf(order, each.operation),
        )
      : [...unpaired].find(isIts)
    if (operation !== undefined) unpaired.delete(operation)
    if (operation !== undefined) paired.set(action.id, operation)
    lines.set(action.id, [
      ...describeQueueing(log, client, occurrence, operation, crash),
      ...(operation ? mergeRetries(order, operation).map((line) => addAnomaly(log, line)) : []),
    ])
  }
  for (const [id, { operation, row }] of paired) {
    const later = listBurst(log, operation.client, row, false).slice(1)
    const last = findConclusion?.(
      operation,
      later.map((each) => each.operation),
    )
    const conclusion = last && log.ordered.get(last.id)
    if (conclusion && unpaired.delete(conclusion)) lines.set(id, [...lines.get(id)!, ...conclusion.lines])
  }
  for (const [id, request] of paired)
    lines.set(id, markPending(nameOtherWriter(lines.get(id)!, request, [...paired.values()]), playheadRow))
  return lines
}

/** A request is listed above the faults that began while it was open, so its result points to them. */
export function addLaterFaults(
  lines: readonly Consequence[],
  request: Action,
  { actions, describe }: Pick<Subject, 'actions' | 'describe'>,
): readonly Consequence[] {
  return lines.map((line) => {
    if (line.topic !== 'reply' || line.mechanism === undefined) return line
    const later = actions.filter(
      (each) => each.atUs < each.untilUs && request.atUs < each.atUs && each.atUs < line.atUs,
    )
    if (later.length === 0) return line
    const remark = `The request was still open during ${nameFaults({ describe }, later)}, listed below.`
    return { ...line, explanation: [line.explanation ?? [], remark].flat().join(' ') }
  })
}

function createUnsentLine(text: string, { row, atUs }: EventRef): Consequence {
  return { text, tone: 'stuck', topic: 'notSent', isState: true, row, atUs }
}

/** Tells why a request was not sent at once, and whether it was then sent or discarded. */
function describeQueueing(
  log: FindingLog,
  client: string,
  order: Occurrence,
  sent: EventRef | undefined,
  crash: EventRef | undefined,
): readonly Consequence[] {
  const reason = explainQueueing(log, client, order)
  const minDelayUs = order.obstacle === null ? MAX_PRELUDE_US : QUEUED_US
  if (reason === null || (sent && sent.atUs - order.atUs <= minDelayUs)) return []
  const queued = createUnsentLine(`${client} ${reason}, so the request was queued`, order)
  if (sent)
    return [
      queued,
      { text: `${client} sent it`, tone: 'event', topic: 'sent', row: sent.row, atUs: sent.atUs },
    ]
  return crash
    ? [queued, createUnsentLine(`${client} crashed, so the queued request was never sent`, crash)]
    : [queued]
}

function explainQueueing(log: FindingLog, client: string, { row, obstacle }: Occurrence): string | null {
  if (obstacle !== null)
    return obstacle === 'paused' ? 'was paused' : 'was still waiting for an earlier reply'
  const [prelude] = listBurst(log, client, row, false)
  const name = prelude && log.waits.get(prelude.operation.id)?.name
  return name ? `first needed a reply to its ${name}` : null
}

/** A read that returns a later background write would otherwise look like the loss of the user's own write. */
function nameOtherWriter(
  lines: readonly Consequence[],
  { operation: read, source }: OrderedOperation,
  requests: readonly OrderedOperation[],
): readonly Consequence[] {
  const own = requests.findLast(
    ({ operation: { f, key, invokedUs } }) => f === 'write' && key === read.key && invokedUs < read.invokedUs,
  )
  if (!source || !own || source.invokedUs <= own.atUs) return lines
  if (requests.some(({ operation }) => isSameRequest(operation, source))) return lines
  const explanation = `That value is from a write that followed your write of ${own.operation.value}: ${source.client} sent it at ${milliseconds(source.invokedUs)} ms as part of the workload.`
  return lines.map((line) =>
    line.topic === 'reply' && line.tone === 'event' ? { explanation, ...line } : line,
  )
}

/** A line about a step on the way, such as a timeout before a retry, must not read as the end of the request. */
function markPending(lines: readonly Consequence[], playheadRow: number): readonly Consequence[] {
  const latest = lines.findLast(({ row }) => row <= playheadRow)
  return lines.map((line) =>
    line === latest && UNFINISHED.includes(line.topic!) ? { ...line, explanation: STILL_PENDING } : line,
  )
}

/**
 * Adds the client's retries to the reply line. Redirects are routine, so they are mentioned only if the user chose the
 * server or the request was late.
 */
function mergeRetries(
  order: Order,
  { operation, lines, answeredBy }: OrderedOperation,
): readonly Consequence[] {
  const servers = lines.filter(({ topic }) => topic === 'retry').map(({ text }) => text)
  const others = lines.filter(({ topic }) => topic !== 'retry')
  if (servers.length === 0 || (order.to === undefined && others.length < 2)) return others
  return others.map((line) =>
    line.topic === 'reply'
      ? { ...line, text: describeRetried(operation.client, servers, answeredBy, line.text) }
      : line,
  )
}

/** Explains a wrong reply with the mechanism of the anomaly that was found at the same event. */
function addAnomaly(log: FindingLog, line: Consequence): Consequence {
  if (line.topic !== 'reply' || line.tone !== 'harm' || line.mechanism !== undefined) return line
  const explained = log.listAnomaliesAt(line).filter((each) => each.mechanism)
  // A violation may be explained only in general terms.
  const mechanism = (explained.find((each) => !isViolation(each)) ?? explained[0])?.mechanism
  return mechanism === undefined ? line : { ...line, mechanism }
}

function hasKeyOf(order: Order, { operation: { key } }: OrderedOperation): boolean {
  return (order.key ?? key) === key
}

/**
 * Returns the operations that a client runs back to back, from `row` until it becomes idle. For a paused client, the
 * first operation may start at a later row.
 */
function listBurst(log: FindingLog, client: string, row: number, isPaused: boolean): OrderedOperation[] {
  const burst: OrderedOperation[] = []
  for (const each of log.ordered.values()) {
    if (each.operation.client !== client || each.row < row) continue
    const isFirst = each.row === row || (isPaused && burst.length === 0)
    if (!isFirst && (each.previousRow ?? each.row) > (burst.at(-1)?.row ?? row)) break
    burst.push(each)
  }
  return burst
}

/** Returns the client's next crash after `afterRow`, which discards its queued requests. */
function findCrash(
  actions: readonly Action[],
  log: FindingLog,
  client: string,
  afterRow: number,
): EventRef | undefined {
  return actions
    .flatMap(({ interventions }) => interventions)
    .flatMap(
      ({ id, do: each }) => (each.kind === 'crash' && each.node === client && log.occurrences.get(id)) || [],
    )
    .find(({ row }) => row > afterRow)
}
