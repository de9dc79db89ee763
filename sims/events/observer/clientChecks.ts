// Checks the replies that clients received: records acknowledged events, and compares each read with the events
// acknowledged before it began.

import { canTalk, haltedStatusOf, nodeNamed, nodesRunning, type Operation } from '../../../src/kit/index.ts'
import type { Finished } from '../protocol/client.ts'
import { balanceIn, type Event, effectOf, eventAt, foldEvents } from '../protocol/log.ts'
import { countApplications } from '../protocol/readModel.ts'
import { isAtStop } from '../protocol/state.ts'
import type { NodeView, Report, WorldView } from '../system.ts'
import type { ReadSource } from './ledger.ts'
import { checkShown, expectedBalances, logIn } from './modelChecks.ts'
import type { ClientMemo, Truth } from './truth.ts'

const MAX_BAD_READS = 200

export function watchClient(truth: Truth, world: WorldView, view: NodeView<'client'>, report: Report): void {
  const { memory } = view
  const memo = truth.clients[view.id]!
  if (memory === null) return
  if (memory.bornUs !== memo.bornUs) Object.assign(memo, { bornUs: memory.bornUs, own: 0, floor: 0 })
  const { finished, operation, task } = memory
  if (finished !== null && finished.operation !== memo.finished) {
    memo.finished = finished.operation
    onEnded(truth, world, world.history[finished.operation]!, finished, memo, report)
  }
  if (task === null || operation === memo.operation) return
  memo.operation = operation
  memo.floor = memo.own
}

function onEnded(
  truth: Truth,
  world: WorldView,
  operation: Operation,
  { offset, from }: Finished,
  memo: ClientMemo,
  report: Report,
): void {
  if (operation.f === 'read') {
    if (operation.outcome !== 'ok') return
    onReadServed(truth, world, operation, offset, from, report)
    judgeRead(truth, world, operation, { offset, from }, memo, report)
  } else if (offset > 0) onAcknowledged(truth, world, offset, memo, report)
}

/** Records that a reader has seen `upTo` events. The node that served the read must not lose those events. */
function onReadServed(
  truth: Truth,
  world: WorldView,
  { invokedUs }: Operation,
  upTo: number,
  from: string,
  report: Report,
): void {
  const memo = truth.models[from]
  if (memo === undefined) {
    if (upTo > truth.length) report.violate('shownStays', 'The writer', upTo, truth.length)
    truth.shownUpTo = Math.min(Math.max(truth.shownUpTo, upTo), truth.length)
  } else if (invokedUs > memo.shownSinceUs) {
    // The read began after the current read model started serving, so that model must have served it.
    memo.shownUpTo = Math.max(memo.shownUpTo, upTo)
    checkShown(memo, from, nodeNamed(world, from, 'projector').disk, report)
  }
}

function onAcknowledged(
  truth: Truth,
  world: WorldView,
  offset: number,
  memo: ClientMemo,
  report: Report,
): void {
  memo.own = Math.max(memo.own, offset)
  if (offset > truth.length) report.violate('noLostWrite', offset)
  else if (truth.told[offset - 1]! < 0) truth.told[offset - 1] = world.nowUs
}

/**
 * Classifies a read. A read is wrong if its value differs from a replay of the log up to the offset in its reply. A
 * read is stale if it misses acknowledged events.
 */
function judgeRead(
  truth: Truth,
  world: WorldView,
  operation: Operation,
  { offset: upTo, from }: Pick<Finished, 'offset' | 'from'>,
  memo: ClientMemo,
  report: Report,
): void {
  const { id, client, key, result, level } = operation
  truth.reads++
  if (level === 'own' && upTo < memo.floor) report.violate('readYourWrites', client, memo.floor, key, upTo)
  const value = Number(result)
  const right = balanceIn(expectedBalances(world, upTo), key)
  if (value !== right) {
    if (wasRightBeforeLoss(truth, operation, upTo)) return
    truth.wrong.push({ operation: id, word: 'wrong', truth: `${key}=${right}` })
    recordSource(truth, world, operation, { server: from, upTo }, [], right)
    report.note('wrongRead', client, key, value, right)
    return
  }
  const missing = findMissedEvents(truth, world, operation, upTo)
  const [first] = missing
  if (first === undefined) return
  const behindUs = operation.invokedUs - truth.told[first - 1]!
  const now = `${key}=${balanceIn(truth.balances, key)}`
  const own = logIn(world)[first - 1]!.client === client ? { against: 'read your writes' } : {}
  truth.wrong.push({ operation: id, word: 'stale', truth: now, versions: missing.length, behindUs, ...own })
  const expected = balanceIn(expectedBalances(world, missing.at(-1)!), key)
  const events = missing.map((n) => logIn(world)[n - 1]!)
  recordSource(truth, world, operation, { server: from, upTo }, events, expected)
  report.note('staleRead', client, `${key}=${value}`, missing.length, behindUs)
}

/** A read that overlaps the writer's crash may return the balance from before the crash shortened the log. */
function wasRightBeforeLoss(
  { ledger }: Truth,
  { key, result, invokedRow }: Operation,
  upTo: number,
): boolean {
  const lossRow = ledger.dropped.find(({ row }) => row > invokedRow)?.row
  if (lossRow === undefined) return false
  const log = [
    ...ledger.log.filter(({ row }) => row < lossRow),
    ...ledger.dropped.filter(({ row }) => row === lossRow),
  ]
  return balanceIn(foldEvents(log.slice(0, upTo).map(({ event }) => event)), key) === Number(result)
}

function recordSource(
  truth: Truth,
  world: WorldView,
  { client, invokedUs, result }: Operation,
  { server, upTo }: Pick<ReadSource, 'server' | 'upTo'>,
  missing: readonly Event[],
  expected: number,
): void {
  const { badReads, outages } = truth.ledger
  const missed = missing[0] ?? null
  // The cause may have ended while the reply was in flight, so the whole duration of the read is considered.
  const cause =
    missed === null
      ? findDefect(truth, server, invokedUs)
      : findDelay(truth, world, server, invokedUs, missed)
  const latest = outages[server]
  const outage =
    latest !== undefined && missed !== null && Math.min(missed.n, upTo + 1) <= latest.upTo
      ? latest.states.join(', then ')
      : null
  const { discardedUpTo = 0, isDiscardedByCrash = false } = truth.models[server] ?? {}
  const eraser = isDiscardedByCrash ? 'crash' : 'rebuild'
  badReads.push(
    Object.freeze({
      row: world.row,
      atUs: world.nowUs,
      value: Number(result),
      expected,
      client,
      server,
      missed,
      missedCount: missing.length,
      cause,
      upTo,
      isStopped: nodesRunning(world.nodes, 'projector').some(
        ({ id, disk }) => id === server && isAtStop(disk),
      ),
      erasedBy: missed !== null && upTo < discardedUpTo ? eraser : null,
      outage,
    }),
  )
  if (badReads.length > MAX_BAD_READS) badReads.shift()
}

function findDefect({ models }: Truth, server: string, sinceUs: number): ReadSource['cause'] {
  const { hasOrphans = false, orphansUntilUs = -1, lost = 0, twice = 0 } = models[server] ?? {}
  if (hasOrphans || orphansUntilUs >= sinceUs) return 'orphans'
  if (lost > 0) return 'skipped'
  return twice > 0 ? 'repeated' : 'corrupt'
}

function findDelay(
  { models, ledger }: Truth,
  world: WorldView,
  server: string,
  sinceUs: number,
  missed: Event,
): ReadSource['cause'] {
  const disk = nodesRunning(world.nodes, 'projector').find(({ id }) => id === server)?.disk
  if (
    disk &&
    models[server]!.lost > 0 &&
    missed.n <= disk.offset &&
    countApplications(disk.model, missed.n) === 0
  )
    return 'skipped'
  if (disk !== undefined && isAtStop(disk) && missed.n > disk.offset) return 'stopped'
  if (
    haltedStatusOf(world, server) === null &&
    !canTalk(world, server, nodesRunning(world.nodes, 'writer')[0]!.id)
  )
    return 'writerAway'
  const { rebuiltUs = -1, discardedUpTo = 0, isDiscardedByCrash = false } = models[server] ?? {}
  const wasApplied = missed.n <= discardedUpTo
  if (wasApplied && isDiscardedByCrash) return 'erased'
  // A rebuild is not to blame for an event that an outage had kept from the model in the first place.
  if (!wasApplied && !disk?.old && missed.n <= (ledger.outages[server]?.upTo ?? 0)) return 'lag'
  return disk?.isRebuilding || rebuiltUs >= sinceUs ? 'rebuilding' : 'lag'
}

/**
 * Returns the numbers of the events on this account that the read missed, although they were acknowledged before the
 * read began.
 */
function findMissedEvents(
  truth: Truth,
  world: WorldView,
  { key, invokedUs }: Operation,
  upTo: number,
): readonly number[] {
  const log = logIn(world)
  const missing: number[] = []
  for (let n = upTo + 1; n <= log.length; n++) {
    const event = eventAt(log, n)!
    const toldUs = truth.told[n - 1]!
    if (event.key === key && effectOf(event) !== 0 && toldUs >= 0 && toldUs < invokedUs) missing.push(n)
  }
  return missing
}
