// The coordinator's transaction state, shared by all commit protocols: creation, participants and log records.

import type { NodeId } from '../../../../src/kit/index.ts'
import type { Part } from '../messages.ts'
import { copyOfAcceptorGroup } from '../requests.ts'
import type { CoordinatorRecord, Outcome, SiteCtx, State, Transaction } from '../state.ts'

/**
 * Creates a transaction in the work phase. The transaction is built as a single object literal for speed, because this
 * function runs for every transaction.
 */
export function freshTransaction(
  {
    tx,
    request,
    client,
    presumption,
    parts,
  }: Pick<Transaction, 'tx' | 'request' | 'client' | 'presumption' | 'parts'>,
  sinceUs: number,
): Transaction {
  return {
    tx,
    request,
    client,
    presumption,
    parts,
    phase: 'works',
    worked: {},
    votes: {},
    values: [],
    outcome: null,
    why: '',
    tell: [],
    queue: [],
    acks: {},
    sinceUs,
    dueUs: -1,
  }
}

export function writersOf(parts: readonly Part[]): readonly NodeId[] {
  return parts.filter(({ ops }) => ops.some(({ kind }) => kind === 'add')).map(({ site }) => site)
}

/**
 * Whether `site` votes as soon as its work is done, without waiting for a Prepare. Only the last site may do so, and
 * only if the sites work sequentially. This optimization is not allowed under presumed commit, where the begin record
 * must be on disk first.
 */
export function isLastVoter({ presumption, parts }: Transaction, site: NodeId, ctx: SiteCtx): boolean {
  const { workOrder, lastVotes } = ctx.settings
  if (!lastVotes || workOrder === 'together' || presumption === 'commit') return false
  const last = parts[parts.length - 1]!
  return last.site === site && parts.length > 1 && last.ops.every(({ kind }) => kind === 'add')
}

export function isAcknowledged({ tell: sites, acks }: Transaction): boolean {
  return sites.every((site) => acks[site] !== undefined)
}

export function settle({ memory }: State, transaction: Transaction, outcome: Outcome, why: string): void {
  transaction.outcome = outcome
  transaction.why = why
  if (transaction.request !== '')
    memory.requests[transaction.request] = { tx: transaction.tx, outcome, why, values: transaction.values }
}

export function recordOf(
  transaction: Transaction,
  kind: CoordinatorRecord['kind'],
  isForced: boolean,
  sites: readonly NodeId[],
): CoordinatorRecord {
  const { tx, presumption, request, council } = transaction
  const values = transaction.values.map(({ key, value }) => ({ key, value }))
  const role = 'coordinator'
  const record = { role, kind, tx, isForced, presumption, request, sites: [...sites], values } as const
  return council === undefined ? record : { ...record, council: copyOfAcceptorGroup(council) }
}
