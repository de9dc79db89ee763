// Explains a wrong total by the requests whose writes do not add up to zero.

import { listNodes } from '../../../src/kit/index.ts'
import { requestOf } from '../observer/truth.ts'
import { isAccount } from '../protocol/requests.ts'
import { describeDeltas, hasChanges, listTransactions, sumDeltas, type Write } from './writes.ts'

const MAX_NAMED = 3

/** Names the requests whose debits and credits do not cancel out. If `error` is given, they must add up to it. */
export function explainPartial(writes: readonly Write[], error: number | null): string | null {
  const live = writes.filter(({ erasedRow }) => erasedRow === null)
  const balances = new Map<string, number>()
  for (const write of live) {
    const request = requestOf(write.tx)
    balances.set(request, (balances.get(request) ?? 0) + sumDeltas([write], isAccount))
  }
  const partial = live.filter(({ tx }) => balances.get(requestOf(tx)) !== 0)
  if (partial.length === 0 || (error !== null && sumDeltas(partial, isAccount) !== error)) return null
  const repeated = explainRepeatedSteps(partial)
  if (repeated !== null) return repeated + describeOtherSteps(partial)
  const rollback = describeRollback(partial)
  if (rollback !== null) return rollback
  const missing = partial[0]!.step !== null ? 'a matching step or compensation' : 'a matching commit'
  return `${listNodes(listTransactions(partial))} had applied only one side (${describeDeltas(partial)}), without ${missing}.`
}

/** A saga that has compensated one of its steps has the net effect of one that never ran that step. */
function describeRollback(partial: readonly Write[]): string | null {
  const sagas = listTransactions(partial)
  const isUndone = ({ step }: Write) => {
    const same = partial.filter((each) => each.step === step)
    return same.some(({ isCompensation }) => isCompensation) && sumDeltas(same, isAccount) === 0
  }
  const undone = [...new Set(partial.filter(isUndone).map(({ site }) => site))]
  const rest = partial.filter((write) => !isUndone(write))
  if (undone.length === 0) return null
  const sites = listNodes([...new Set(rest.map(({ site }) => site))])
  if (sagas.length === 1)
    return `${sagas[0]} was only partly rolled back: ${listNodes(undone)} had run and compensated its step, but the step at ${sites} was still in effect (${describeDeltas(rest)}).`
  const rolledBack = listNodes(listTransactions(partial.filter(isUndone)))
  return `${listNodes(sagas)} were only partly in effect: ${listNodes(undone)} had run and compensated the steps of ${rolledBack}, but those at ${sites} had not been compensated (${describeDeltas(rest)}).`
}

const times = (count: number) => ['once', 'twice'][count - 1] ?? `${count} times`

/** Describes the latest saga steps that were applied more than once, with their net effect. */
export function explainRepeatedSteps(writes: readonly Write[]): string | null {
  const steps = writes.filter(({ step, erasedRow }) => step !== null && erasedRow === null)
  const repeats = [...new Set(steps.map(({ step }) => step!))].flatMap((name) => {
    const own = steps.filter(({ step }) => step === name)
    const undone = own.filter(({ isCompensation }) => isCompensation).length
    const runs = own.length - undone
    if (runs < 2) return []
    const [saga, number] = name.split('/')
    const rest = undone === 0 ? '' : ` and was compensated ${times(undone)}`
    const remark =
      undone === 0 && own.filter(hasChanges).length === 1 ? ', but only one run changed a value' : ''
    const effect = own.some(hasChanges)
      ? `${remark} (net: ${describeDeltas(own)})`
      : '. That step only reads a balance, so repeating it changed no data, as a repeated debit or credit would have'
    return { own, text: `Step ${number} of ${saga} ran ${times(runs)} at ${own[0]!.site}${rest}${effect}.` }
  })
  const earlier = repeats.slice(0, -MAX_NAMED).flatMap(({ own }) => own.filter(hasChanges))
  const summary =
    earlier.length === 0 ? [] : `Earlier steps were repeated too (net: ${describeDeltas(earlier)}).`
  return [repeats.slice(-MAX_NAMED).map(({ text }) => text), summary].flat().join(' ') || null
}

/** The repeated steps alone need not add up to the error. Returns a further sentence, which may be empty. */
function describeOtherSteps(writes: readonly Write[]): string {
  const countRuns = ({ step }: Write) =>
    writes.filter((each) => each.step === step && !each.isCompensation).length
  const others = writes.filter((write) => countRuns(write) < 2)
  return sumDeltas(others, isAccount) === 0
    ? ''
    : ` The other steps of ${listNodes(listTransactions(others))} were not repeated (net: ${describeDeltas(others)}).`
}
