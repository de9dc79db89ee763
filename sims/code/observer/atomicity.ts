// Checks of atomic commit. They use only what clients see, so they do not depend on how a solution stores its state.

import type { Json, Operation, WorldView } from '../../../src/kit/index.ts'
import { showValue } from '../protocol/requests.ts'
import type { Requirement } from '../system.ts'
import { findListProblem, itemsOf } from './convergence.ts'
import { describeHealth, isHealthySince, secondsText } from './health.ts'
import { onReplyTo } from './replies.ts'

interface Transaction {
  readonly tx: number
  readonly parts: { readonly stage: Operation; readonly item: string; readonly canCommit: boolean }[]
  finish?: Operation
  /** The earliest request whose reply showed that the transaction had committed. */
  proof?: Operation
}

function listTransactions({ history }: WorldView): Transaction[] {
  const byId = new Map<Json, Transaction>()
  const byItem = new Map<Json, Transaction>()
  for (const stage of history.filter(({ f }) => f === 'stage')) {
    const [tx, item, canCommit] = stage.value as [number, string, boolean]
    const transaction = byId.get(tx) ?? { tx, parts: [] }
    transaction.parts.push({ stage, item, canCommit })
    byId.set(tx, transaction)
    byItem.set(item, transaction)
  }
  for (const finish of history.filter(({ f }) => f === 'finish'))
    Object.assign(byId.get(finish.value)!, { finish }, finish.result === 'committed' && { proof: finish })
  for (const read of history.slice(-RECENT_REQUESTS).filter(({ f }) => f === 'read'))
    for (const item of itemsOf(read.result)) if (byItem.has(item)) byItem.get(item)!.proof ??= read
  return [...byId.values()]
}

/** Each read repeats the earlier items, so old reads add only cost. These span several times the recovery deadline. */
const RECENT_REQUESTS = 150

function listRequests({ parts, finish, proof }: Transaction): number[] {
  return [...new Set([...parts.map(({ stage }) => stage), finish, proof])].flatMap((each) => each?.id ?? [])
}

function describeProof({ tx, proof }: Transaction): string {
  return proof!.f === 'read'
    ? `${proof!.key} committed transaction ${tx}`
    : `${proof!.key} told ${proof!.client} that transaction ${tx} committed`
}

function findWrongCommit(transaction: Transaction): string | null {
  const { parts, finish, proof } = transaction
  if (proof === undefined) return null
  const veto = parts.find(({ canCommit }) => !canCommit)
  if (veto) return `${describeProof(transaction)}, although ${veto.stage.key} could not commit ${veto.item}`
  if (finish === undefined) return `${describeProof(transaction)} before the client asked to finish it`
  const isAborted = finish.result === 'aborted' || finish.outcome === 'fail'
  return isAborted
    ? `${describeProof(transaction)}, but ${finish.key} told ${finish.client} that it aborted`
    : null
}

function findBadReply(
  { f, key, value, result }: Operation,
  transactions: readonly Transaction[],
): string | null {
  if (f === 'finish' && result !== 'committed' && result !== 'aborted')
    return `${key} answered “finish ${value}” with ${showValue(result)}, not "committed" or "aborted"`
  if (f !== 'read') return null
  const staged = new Set<Json>(
    transactions.flatMap(({ parts }) => parts.find(({ stage }) => stage.key === key)?.item ?? []),
  )
  const stranger = itemsOf(result).find((item) => !staged.has(item))
  return stranger === undefined
    ? findListProblem(key, result)
    : `A read at ${key} returned ${showValue(stranger)}, which was never staged there`
}

export const validCommits: Requirement = {
  id: 'validCommits',
  title: 'A transaction commits only if both databases can',
  formal: 'Validity',
  text: 'A transaction commits only after `onFinish`, only if both items have `canCommit`, and never if the client is told `"aborted"`. A read lists only that database’s committed items, each once.',
  checkRequest({ operation }, world) {
    if (operation.f === 'stage' || operation.outcome === 'unknown') return null
    const transactions = listTransactions(world)
    const badReply = operation.outcome === 'ok' ? findBadReply(operation, transactions) : null
    const wrong = transactions.find(findWrongCommit)
    return badReply ?? (wrong ? { text: findWrongCommit(wrong)!, requests: listRequests(wrong) } : null)
  },
}

export const atomicWithin = (recoveryUs: number): Requirement => ({
  id: 'atomicity',
  title: 'A commit reaches both databases',
  formal: 'Atomicity',
  text: `From ${secondsText(recoveryUs)} after a client gets \`"committed"\` or reads either item, each database returns its item. This is not checked during a fault, or for ${secondsText(recoveryUs)} after it.`,
  hasDeadline: true,
  checkRequest: onReplyTo('read', ({ result, invokedUs }, node, world) => {
    const dueUs = invokedUs - recoveryUs
    if (!isHealthySince(world, dueUs)) return null
    const items = new Set(itemsOf(result))
    for (const transaction of listTransactions(world)) {
      const { parts, proof } = transaction
      const missing = parts.find(({ stage, item }) => stage.key === node && !items.has(item))
      if (missing && proof && proof.completedUs! <= dueUs)
        return {
          text: `${describeProof(transaction)}, but ${node} lacks ${missing.item}, ${describeHealth(world)}`,
          requests: listRequests(transaction),
        }
    }
    return null
  }),
})

export const commitsWhenHealthy = (recoveryUs: number): Requirement => ({
  id: 'noNeedlessAbort',
  title: 'A transaction aborts only for a reason',
  formal: 'Non-triviality',
  text: `If both items have \`canCommit\`, the transaction commits, unless there was a fault during it or in the ${secondsText(recoveryUs)} before it.`,
  hasDeadline: true,
  checkRequest: onReplyTo('finish', ({ value, result }, node, world) => {
    if (result !== 'aborted') return null
    const { parts } = listTransactions(world).find(({ tx }) => tx === value)!
    const hadToCommit = parts.every(
      ({ canCommit, stage }) => canCommit && isHealthySince(world, stage.invokedUs - recoveryUs),
    )
    return hadToCommit
      ? {
          text: `${node} aborted transaction ${value} ${describeHealth(world)}, although both databases could commit`,
          requests: parts.map(({ stage }) => stage.id),
        }
      : null
  }),
})
