// Explains why an audit found a wrong total.

import { type AccountView, listNodes } from '../../../src/kit/index.ts'
import { accountName, isAccount } from '../protocol/requests.ts'
import { isSite } from '../protocol/state.ts'
import type { TransactionsSystem } from '../system.ts'
import { explainPartial, explainRepeatedSteps } from './imbalance.ts'
import { hasChanges, listTransactions, sumDeltas, type Write } from './writes.ts'

type View = AccountView<TransactionsSystem>

export function sumInitial({ truth, settings }: View): number {
  const accounts = Array.from({ length: settings.workloadKeys }, (_, i) => accountName(i))
  return accounts.reduce((sum, key) => sum + (truth.initial[key] ?? 0), 0)
}

/** Explains a wrong total by the sagas that were partially applied while the audit ran. */
export function explainAudit(view: View, writes: readonly Write[], row: number): string | null {
  const audit = view.history.find(({ f, completedRow }) => f === 'audit' && completedRow === row)
  if (audit === undefined) return null
  const error = Number(audit.result) - sumInitial(view)
  const concurrent = writes.filter((write) => write.row > audit.invokedRow)
  const others = listTransactions(concurrent)
  const settled = writes.filter(({ tx }) => !others.includes(tx))
  const lasting = explainPartial(settled, error)
  if (lasting !== null) return lasting
  const suspects = listTransactions(
    concurrent.filter((write) => Math.abs(sumDeltas([write], isAccount)) === Math.abs(error)),
  )
  const repeated = explainRepeatedSteps(writes.filter((each) => others.includes(each.tx) && hasChanges(each)))
  if (repeated === null && suspects.length === 1)
    return `The audit read the accounts at different times, and saw only one side of a transfer of $${Math.abs(error)} (${suspects[0]}) that overlapped it.`
  const seen = repeated === null && explainPartial(listSeen(view, audit.id, writes), error)
  if (seen) return `In the balances that the audit read, ${seen.replace(/^Step/, 'step')}`
  const final = explainPartial(writes, error)
  if (repeated !== null && final !== null) return final
  const initial = explainPartial(
    writes.filter((write) => write.row <= audit.invokedRow),
    error,
  )
  if (initial !== null && repeated === null)
    return `When the audit began, ${initial.replace(/^Step/, 'step')}`
  const overlap = `The audit read the accounts at different times, while ${listNodes(others)} changed them${concurrent.some(({ step }) => step !== null) ? ': sagas have no isolation' : ''}.`
  const share = explainRepeatedSteps(writes.filter(hasChanges)) ?? explainPartial(settled, null)
  const rest = share === null ? '' : ` That was not the only cause. ${share}`
  return final ?? (others.length === 0 ? null : overlap + rest)
}

/** Reads are not logged, so this finds, for each account, the writes up to the latest one that left the value read. */
function listSeen({ nodes, truth }: View, operation: number, writes: readonly Write[]): readonly Write[] {
  const request = truth.ledger.requests[operation]?.request ?? ''
  const values = nodes.filter(isSite).flatMap(({ memory }) => memory?.requests[request]?.values ?? [])
  const seen = values.flatMap(({ key, value }) => {
    const own = writes.filter(({ effects }) => effects.some((each) => each.key === key))
    const last = own.findLastIndex(({ effects }) =>
      effects.some((each) => each.key === key && each.value === value),
    )
    return own.slice(0, last + 1)
  })
  return writes.filter((write) => write.step !== null && seen.includes(write))
}
