// Replays the participants' logs to find what each write changed, and which writes a crash erased.

import type { AccountView, NodeId } from '../../../src/kit/index.ts'
import { requestOf } from '../observer/truth.ts'
import { type Effect, isSite, type LogRecord } from '../protocol/state.ts'
import type { TransactionsSystem } from '../system.ts'
import { deltaText, rowName } from '../view/names.ts'

type View = AccountView<TransactionsSystem>

const MAX_NAMED = 3

/** A commit, a saga step or a compensation at one participant. */
export interface Write {
  readonly site: NodeId
  readonly tx: string
  readonly row: number
  readonly atUs: number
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

export function listWrites({ truth }: View, lastRow: number): readonly Write[] {
  const writes: Write[] = []
  for (const { site, row, atUs, length, record } of truth.ledger.changes) {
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
        atUs,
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

/** True if a repeated step set its rows to the values of its first run, instead of moving the same amounts again. */
export function isRewrite({ effects, deltas }: Write, first: Write): boolean {
  return effects.every(
    ({ value }, i) => value === first.effects[i]?.value && deltas[i]!.value !== first.deltas[i]!.value,
  )
}

export function sumDeltas(writes: readonly Write[], isCounted: (key: string) => boolean): number {
  return writes
    .flatMap(({ deltas }) => deltas)
    .reduce((sum, { key, value }) => sum + (isCounted(key) ? value : 0), 0)
}

/** Formats the net change of each row, such as "Alice −$33". */
export function describeDeltas(writes: readonly Write[]): string {
  const keys = [...new Set(writes.flatMap(({ deltas }) => deltas.map(({ key }) => key)))]
  const hasAmounts = writes.some(({ deltas }) => deltas.some(({ value }) => value !== 0))
  const unchanged = hasAmounts ? 'unchanged, because the amounts add up to zero' : 'unchanged'
  const named = keys.slice(0, MAX_NAMED).map((key) => {
    const delta = sumDeltas(writes, (each) => each === key)
    return `${rowName(key)} ${delta === 0 ? unchanged : deltaText(key, delta)}`
  })
  return [...named, ...(keys.length > MAX_NAMED ? ['…'] : [])].join(', ')
}

export function listTransactions(writes: readonly Write[]): readonly string[] {
  return [...new Set(writes.map(({ tx }) => tx))]
}

/** The writes that crashes erased, and that recovery did not apply again. */
export function listErased(writes: readonly Write[]): readonly Write[] {
  const isRedone = ({ site, tx, row }: Write) =>
    writes.some((each) => each.erasedRow === null && each.row > row && each.site === site && each.tx === tx)
  return writes.filter((write) => write.erasedRow !== null && !isRedone(write))
}

/** The transactions whose prepare record a crash erased at this site before the site had logged their outcome. */
export function listErasedVotes({ truth }: View, site: NodeId, row: number): readonly string[] {
  const positions = new Map<string, number>()
  const erased: string[] = []
  for (const { length, record } of truth.ledger.changes.filter(
    (each) => each.site === site && each.row <= row,
  )) {
    if (record?.kind === 'prepared') positions.set(record.tx, length)
    else if (record !== null) positions.delete(record.tx)
    else for (const [tx, position] of positions) if (position > length) erased.push(tx)
  }
  return [...new Set(erased)]
}

/** Whether the coordinator recently logged a commit of `tx` that is no longer in its log. */
export function hasLostCommit({ nodes, truth }: View, node: NodeId, tx: string): boolean {
  const isCommit = (record: { readonly tx: string; readonly kind: string }) =>
    record.tx === tx && record.kind === 'commit'
  return (
    truth.logged.some((record) => record.node === node && isCommit(record)) &&
    !nodes.filter(isSite).some(({ id, disk }) => id === node && disk.log.some(isCommit))
  )
}

/** The transactions that committed for a request. There are several if a retry was not recognized. */
export function listCommittedRuns({ truth: { fates } }: View, request: string): readonly string[] {
  return Object.keys(fates).filter((tx) => requestOf(tx) === request && fates[tx]!.coordinator === 'commit')
}

export function hasChanges({ deltas }: Write): boolean {
  return deltas.some(({ value }) => value !== 0)
}
