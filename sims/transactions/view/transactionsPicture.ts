// Transaction data for the timeline lanes and the ledger: lock spans, log records, the wait-for graph, and each site's
// current rows.

import type { HoldPicture } from '../../../src/kit/index.ts'
import type {
  LedgerPicture,
  TransactionsPicture,
  WaitPicture,
} from '../../../src/kit/pictures/transactionsPicture.ts'
import { isPartlyCommitted } from '../observer/sagas.ts'
import { hasSplitOutcome, openSpans, type Span, type Truth } from '../observer/truth.ts'
import { isAccount } from '../protocol/requests.ts'
import { waitsIn } from '../protocol/site/locks.ts'
import { isProvider, isSite, type Memory, type Outcome } from '../protocol/state.ts'
import type { PictureView } from '../system.ts'
import { hueOfName } from './hue.ts'
import { rowName } from './names.ts'
import { providerLedgerRow } from './providerPicture.ts'
import { stepsOf } from './stepsPicture.ts'

type Node<P = 'participant' | 'coordinator'> = PictureView['nodes'][number] & { readonly process: P }

export function transactionsOf(view: PictureView): TransactionsPicture {
  const { truth } = view
  const sites = view.nodes.filter(isSite)
  return {
    holds: [...truth.past, ...openSpans(truth)].map(hold),
    records: truth.logged.map(({ node, atUs, tx, kind, isForced }) => {
      return { node, atUs, isForced, hue: hueOfName(tx), text: `${kind} ${tx}` }
    }),
    waits: waitsOf(sites),
    sagas: stepsOf(view),
    ledger: ledgerOf(sites, view.nodes.filter(isProvider), truth),
  }
}

const SPAN_TEXTS: Readonly<Record<Span['kind'], string>> = {
  waits: 'waits for a lock',
  locks: 'has its locks',
  doubts: 'in doubt: keeps its locks',
  unknown: 'charged or not: unknown',
}

function hold({ node, tx, kind, fromUs, untilUs }: Span): HoldPicture {
  return {
    ...{ node, of: tx, fromUs, untilUs: untilUs < 0 ? null : untilUs },
    ...{ style: kind === 'unknown' ? 'doubts' : kind, hue: hueOfName(tx), text: SPAN_TEXTS[kind] },
  }
}

function waitsOf(sites: readonly Node[]): readonly WaitPicture[] {
  const waits = sites.flatMap(({ id, memory }) =>
    memory === null
      ? []
      : waitsIn(memory.locks).map(({ tx, on, key }) => ({
          from: tx,
          to: on,
          node: id,
          what: rowName(key),
        })),
  )
  return waits.map((wait) => {
    return { ...wait, hue: hueOfName(wait.from), isInCycle: reaches(waits, wait.to, wait.from) }
  })
}

function reaches(
  waits: readonly { readonly from: string; readonly to: string }[],
  start: string,
  goal: string,
): boolean {
  const seen = new Set([start])
  for (const at of seen) {
    if (at === goal) return true
    for (const { from, to } of waits) if (from === at) seen.add(to)
  }
  return false
}

/** The ledger: the company's sites first, then the payment provider. */
function ledgerOf(
  sites: readonly Node[],
  providers: readonly Node<'provider'>[],
  truth: Truth,
): LedgerPicture {
  const keepers = sites.filter(({ disk }) => Object.keys(disk.rows).length > 0)
  const bookOf = ({ id, memory }: Node) => {
    const locked = openSpans(truth, id).filter(({ kind }) => kind === 'locks')
    const says = memory === null ? 'down' : rowsText(memory.rows)
    const names = locked.map(({ tx }) => tx).join(', ')
    return { node: id, cells: [says, names === '' ? 'nobody' : names], isHalf: locked.length > 0 }
  }
  return {
    columns: ['rows', 'locked by'],
    rows: [...keepers.map(bookOf), ...providers.map(providerLedgerRow)],
    halves: partialCommitsOf(truth),
    total: totalOf(keepers, truth),
  }
}

/** The transactions committed at only some sites. If another site has aborted, the inconsistency is permanent. */
function partialCommitsOf({ fates }: Truth): LedgerPicture['halves'] {
  return Object.values(fates)
    .filter(isPartlyCommitted)
    .map((fate) => {
      const { tx, writers, ended } = fate
      const namesOf = (outcome?: Outcome) =>
        writers.filter((site) => ended[site] === outcome).join(', ') || 'nobody'
      const done = `${tx} is done at ${namesOf('commit')}`
      if (hasSplitOutcome(fate)) return { text: `${done}, and aborted at ${namesOf('abort')}`, isWrong: true }
      return { text: `${done}, and not yet at ${namesOf()}`, isWrong: false }
    })
}

function rowsText(rows: Memory['rows']): string {
  return Object.keys(rows)
    .map((key) => `${rowName(key)}=${rows[key]!.value}`)
    .join(' ')
}

/**
 * The sum of all account balances. If the sum differs from the initial total while any lock is held, the difference is
 * attributed to a transfer in progress.
 */
function totalOf(keepers: readonly Node[], truth: Truth): LedgerPicture['total'] {
  const names = Object.keys(truth.initial).filter(isAccount)
  if (names.length === 0 || keepers.some(({ memory }) => memory === null)) return null
  const should = names.reduce((sum, name) => sum + truth.initial[name]!, 0)
  const total = keepers.reduce((sum, { memory }) => sum + sumOf(memory!.rows, names), 0)
  const isUnderWay = openSpans(truth).some(({ kind }) => kind === 'locks')
  if (total === should) return { text: `${total} on all accounts`, isWrong: false }
  const missing = `${total} on all accounts, not ${should}`
  return { text: isUnderWay ? `${missing}: a transfer is running` : missing, isWrong: !isUnderWay }
}

function sumOf(rows: Memory['rows'], names: readonly string[]): number {
  return names.reduce((sum, name) => sum + (rows[name]?.value ?? 0), 0)
}
