// Explains wrong totals, lost writes and split outcomes by replaying the participants' logs up to the anomaly.

import {
  type AccountView,
  joinWithAnd,
  listNodes,
  type NodeId,
  nodesRunning,
} from '../../../src/kit/index.ts'
import { hasSplitOutcome, requestOf } from '../observer/truth.ts'
import { accountName, isAccount } from '../protocol/requests.ts'
import type { Effect, LogRecord } from '../protocol/state.ts'
import type { TransactionsSystem } from '../system.ts'
import { deltaText, rowName } from '../view/names.ts'

type View = AccountView<TransactionsSystem>

/** A commit, a saga step or a compensation at one participant. */
interface Write {
  readonly site: NodeId
  readonly tx: string
  readonly row: number
  readonly position: number
  /** The name of the saga step, such as "c1.1/2". Null for a commit. */
  readonly step: string | null
  readonly isCompensation: boolean
  readonly effects: readonly Effect[]
  /** How much the write changed each of its rows. */
  readonly deltas: readonly Effect[]
  /** The trace row of the crash that erased the write, or null. */
  erasedRow: number | null
}

/** Every anomaly replays the logs, so anomalies late in a very long run are not explained. */
const MAX_CHANGES = 5_000
const MAX_NAMED = 3

export function explainHarm(topic: string, row: number, view: View): string | null {
  if (view.truth.ledger.changes.length > MAX_CHANGES) return null
  const writes = listWrites(view, row)
  switch (topic) {
    case 'partialResults':
    case 'oneTotal':
      return (
        explainWipe(view, row) ??
        explainErasure(view, writes) ??
        explainSplit(view, row) ??
        explainAudit(view, writes, row)
      )
    case 'lostWrites':
    case 'totalAtEnd':
    case 'wholeOrUndone':
      return (
        explainWipe(view, row) ??
        explainErasure(view, writes) ??
        explainSplit(view, row) ??
        explainPartial(writes, null) ??
        (topic === 'wholeOrUndone' ? explainRepeatedStep(writes) : null)
      )
    case 'serializable':
      return explainRollback(writes)
    case 'ac1':
    case 'ac2':
    case 'inconsistentOutcomes':
      return explainForgottenCommit(view, writes, row) ?? (topic === 'ac2' ? null : explainSplit(view, row))
    case 'inReverse':
    case 'abortedButApplied':
      return explainRepeatedStep(listCompensatedSaga(writes))
    case 'onceOnly':
    case 'duplicateWrites':
      return describeWriteAt(writes, row, 'again: a retry or a duplicated message was not deduplicated')
    case 'lostUpdates':
      return describeWriteAt(writes, row, 'from an outdated read, which overwrote a concurrent update')
    default:
      return null
  }
}

function listWrites({ truth }: View, lastRow: number): readonly Write[] {
  const writes: Write[] = []
  for (const { site, row, length, record } of truth.ledger.changes) {
    if (row > lastRow) break
    if (record === null) {
      for (const write of writes) if (write.site === site && write.position > length) write.erasedRow ??= row
      continue
    }
    const effects = effectsOf(record)
    const deltas = effects.map(({ key, value }) => ({
      key,
      value: value - (findValue(writes, key) ?? truth.initial[key] ?? 0),
    }))
    const { tx } = record
    if (effects.length > 0)
      writes.push({
        site,
        tx,
        row,
        position: length,
        step: record.role === 'step' ? record.name : null,
        isCompensation: record.kind === 'undone',
        effects,
        deltas,
        erasedRow: null,
      })
  }
  return writes
}

function effectsOf(record: LogRecord): readonly Effect[] {
  return record.role === 'step' || (record.role === 'participant' && record.kind === 'commit')
    ? record.effects
    : []
}

function findValue(writes: readonly Write[], key: string): number | undefined {
  const isIts = (effect: Effect) => effect.key === key
  return writes
    .findLast(({ erasedRow, effects }) => erasedRow === null && effects.some(isIts))
    ?.effects.find(isIts)?.value
}

function sumDeltas(writes: readonly Write[], isCounted: (key: string) => boolean): number {
  return writes
    .flatMap(({ deltas }) => deltas)
    .reduce((sum, { key, value }) => sum + (isCounted(key) ? value : 0), 0)
}

/** Formats the net change of each row, such as "Alice −$33". */
function describeDeltas(writes: readonly Write[]): string {
  const keys = [...new Set(writes.flatMap(({ deltas }) => deltas.map(({ key }) => key)))]
  const named = keys.slice(0, MAX_NAMED).map((key) => {
    const delta = sumDeltas(writes, (each) => each === key)
    return `${rowName(key)} ${deltaText(key, delta)}`
  })
  return [...named, ...(keys.length > MAX_NAMED ? ['…'] : [])].join(', ')
}

function listTransactions(writes: readonly Write[]): readonly string[] {
  return [...new Set(writes.map(({ tx }) => tx))]
}

/** The writes that crashes erased, and that recovery did not apply again. */
function listErased(writes: readonly Write[]): readonly Write[] {
  const isRedone = ({ site, tx, row }: Write) =>
    writes.some((each) => each.erasedRow === null && each.row > row && each.site === site && each.tx === tx)
  return writes.filter((write) => write.erasedRow !== null && !isRedone(write))
}

/** A wiped participant loses its initial rows as well as its log. */
function explainWipe({ nodes, truth }: View, row: number): string | null {
  const isLater = (id: NodeId) =>
    truth.ledger.changes.some((each) => each.site === id && each.record === null && each.row > row)
  const wiped = nodesRunning(nodes, 'participant')
    .filter(({ id, disk }) => Object.keys(disk.rows).length === 0 && !isLater(id))
    .map(({ id }) => id)
  return wiped.length === 0 || Object.keys(truth.initial).length === 0
    ? null
    : `The wipe erased every row and commit at ${joinWithAnd(wiped)}, so the values there restarted from 0.`
}

function explainErasure({ faults }: View, writes: readonly Write[]): string | null {
  const all = listErased(writes)
  const site = all.at(-1)?.site
  if (site === undefined) return null
  const erased = all.filter((write) => write.site === site)
  const names = listTransactions(erased)
  const keepers = writes.filter(
    (each) => each.site !== site && each.erasedRow === null && names.includes(each.tx),
  )
  const isLying = faults.some(({ command }) => command.kind === 'lyingDisk' && command.node === site)
  const cause = isLying ? `${site} ignored fsync, so its crash` : `${site}’s crash`
  const kept = [...new Set(keepers.map((write) => write.site))]
  const rest =
    kept.length === 0 ? '' : ` ${joinWithAnd(kept)} kept the other side (${describeDeltas(keepers)}).`
  return `${cause} erased its committed part of ${listNodes(names)} (${describeDeltas(erased)}).${rest}`
}

function explainRollback(writes: readonly Write[]): string | null {
  const last = listErased(writes).at(-1)
  return last === undefined
    ? null
    : `${last.site} lost commits in its crash, so later transactions read old values there and new values elsewhere. No serial order produces that.`
}

function explainSplit({ truth }: View, row: number): string | null {
  const { changes, takeovers } = truth.ledger
  const isSplit = (tx: string) => tx in truth.fates && hasSplitOutcome(truth.fates[tx]!)
  const tx = changes.findLast((each) => each.row <= row && each.record && isSplit(each.record.tx))?.record?.tx
  if (tx === undefined) return null
  const { writers, ended } = truth.fates[tx]!
  const [committer, aborter] = ['commit', 'abort'].map(
    (each) => writers.find((site) => ended[site] === each)!,
  )
  const takeover = takeovers[aborter!]
  const cause =
    takeover?.tx === tx && takeover.preCommitAt === undefined
      ? ` ${aborter} had timed out without the pre-commit, and reached no participant that had it.`
      : ''
  return `${committer} committed its part of ${tx}, but ${aborter} aborted the other part.${cause}`
}

/** Explains a wrong total by the sagas that were partially applied while the audit ran. */
function explainAudit(
  { history, truth, settings }: View,
  writes: readonly Write[],
  row: number,
): string | null {
  const audit = history.find(({ f, completedRow }) => f === 'audit' && completedRow === row)
  if (audit === undefined) return null
  const accounts = Array.from({ length: settings.workloadKeys }, (_, i) => accountName(i))
  const error = Number(audit.result) - accounts.reduce((sum, key) => sum + (truth.initial[key] ?? 0), 0)
  const concurrent = writes.filter((write) => write.row > audit.invokedRow)
  const suspects = listTransactions(
    concurrent.filter((write) => Math.abs(sumDeltas([write], isAccount)) === Math.abs(error)),
  )
  if (suspects.length === 1)
    return `The audit read the accounts while ${suspects[0]} was moving $${Math.abs(error)}, and saw only one side of that transfer.`
  const others = listTransactions(concurrent)
  const overlap = `The audit read the accounts at different times, while ${listNodes(others)} changed them.`
  return explainPartial(writes, error) ?? (others.length === 0 ? null : overlap)
}

/** Names the requests whose debits and credits do not cancel out. If `error` is given, they must add up to it. */
function explainPartial(writes: readonly Write[], error: number | null): string | null {
  const live = writes.filter(({ erasedRow }) => erasedRow === null)
  const balances = new Map<string, number>()
  for (const write of live) {
    const request = requestOf(write.tx)
    balances.set(request, (balances.get(request) ?? 0) + sumDeltas([write], isAccount))
  }
  const partial = live.filter(({ tx }) => balances.get(requestOf(tx)) !== 0)
  if (partial.length === 0 || (error !== null && sumDeltas(partial, isAccount) !== error)) return null
  const repeated = explainRepeatedStep(partial)
  if (repeated !== null) return repeated
  const missing = partial[0]!.step !== null ? 'a matching step or compensation' : 'a matching commit'
  return `${listNodes(listTransactions(partial))} had applied only one side (${describeDeltas(partial)}), without ${missing}.`
}

/** The writes of the saga that was compensated most recently. */
function listCompensatedSaga(writes: readonly Write[]): readonly Write[] {
  const last = writes.findLast(({ isCompensation }) => isCompensation)
  return writes.filter(({ tx }) => tx === last?.tx)
}

const times = (count: number) => ['once', 'twice'][count - 1] ?? `${count} times`

/** Describes the latest saga step that was applied more than once. */
function explainRepeatedStep(writes: readonly Write[]): string | null {
  const steps = writes.filter(({ step, erasedRow }) => step !== null && erasedRow === null)
  const countRuns = ({ step }: Write, isCompensation: boolean) =>
    steps.filter((each) => each.step === step && each.isCompensation === isCompensation).length
  const write = steps.findLast((each) => countRuns(each, false) > 1)
  if (write === undefined) return null
  const undone = countRuns(write, true)
  const rest = undone === 0 ? '' : ` and was compensated ${times(undone)}`
  return `Step ${write.step} ran ${times(countRuns(write, false))} at ${write.site}${rest}.`
}

/** Explains an abort record at a participant whose crash had erased its commit of the same transaction. */
function explainForgottenCommit({ truth }: View, writes: readonly Write[], row: number): string | null {
  const abort = truth.ledger.changes.findLast((each) => each.row === row && each.record?.kind === 'abort')
  const commit = listErased(writes).find(({ site, tx }) => site === abort?.site && tx === abort?.record?.tx)
  return commit === undefined
    ? null
    : `${commit.site}’s crash had erased its commit of ${commit.tx}, and it later logged an abort for that transaction.`
}

function describeWriteAt(writes: readonly Write[], row: number, how: string): string | null {
  const write = writes.findLast((each) => each.row === row)
  return write === undefined ? null : `${write.site} applied ${requestOf(write.tx)} ${how}.`
}
