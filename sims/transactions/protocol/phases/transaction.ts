// A transaction at its coordinator, as all commit protocols keep it: how it begins, who takes part, and what is put on the log.

import type { NodeId } from '../../../../src/kit/index.ts'
import type { Part } from '../messages.ts'
import { copyOfAcceptorGroup } from '../requests.ts'
import type { CoordinatorRecord, Outcome, SiteCtx, State, Transaction } from '../state.ts'

/** Of which nothing has been done yet. In one piece, for every transaction begins with it. */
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
 * The last site of work in order may vote with its work, unasked. Not where a commit is presumed: there it must be on disk
 * first that there is something to vote on.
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
