// Runs the consistency checkers on the client history and describes their verdicts. The checkers see only the history,
// not the system.

import type { History, HistoryOperation as Judged } from '../../../check/history.ts'
import { type Consistency, firstProblem, judge } from '../../../check/judge.ts'
import { checkMessage, renderCheckMessage } from '../../../check/messages.ts'
import { MODELS } from '../../../check/models/models.ts'
import type { Broken, CitedOperation, LongestOrder, Verdict } from '../../../check/verdict.ts'
import type { Operation } from '../../../kit/engineTypes.ts'
import { pluralize } from '../../../kit/system/words.ts'
import type { InitialData } from './initialData.ts'
import type { OperationRemark, VerdictPicture } from './judgement.ts'
import type { LedgerLine } from './ledger.ts'
import { operationEvents } from './operationEvents.ts'
import { findSiblingReads } from './siblings.ts'

/**
 * The search budget for one verdict, as the number of operations tried. A search of this size takes well under a
 * second.
 */
const MAX_CHECKER_STEPS = 200_000
/** Only this many operations at the end of the longest valid ordering are shown. */
const MAX_SHOWN_OPERATIONS = 6

/**
 * The consistency models that any read returning siblings (conflicting versions) violates. The other models are checked
 * with such reads removed.
 */
const SINGLE_COPY: readonly Consistency[] = ['linearizable', 'sequential']

type ModelText = Pick<VerdictPicture, 'title' | 'plain'>

const CHECKED_MODELS: readonly (readonly [Consistency, ModelText])[] = [
  [
    'linearizable',
    {
      title: 'Linearizable',
      plain: 'as if there were one copy, and each operation took effect at one moment',
    },
  ],
  ['sequential', { title: 'Sequential', plain: 'one order for all, but not necessarily that of the clock' }],
  ['causal', { title: 'Causal', plain: 'no client sees an effect without its cause' }],
  ['read-your-writes', { title: 'Read your writes', plain: 'each client finds what it wrote' }],
  ['monotonic-reads', { title: 'Monotonic reads', plain: 'a later read never returns an older value' }],
  ['monotonic-writes', { title: 'Monotonic writes', plain: 'writes of one client stay in their order' }],
  [
    'writes-follow-reads',
    { title: 'Writes follow reads', plain: 'an answer is never seen without what it answers' },
  ],
  ['lost-writes', { title: 'Nothing lost', plain: 'what was acknowledged is found again, or was replaced' }],
]

/**
 * Checks the operations so far against each consistency model. A pending operation may take effect later or never.
 * Returns no verdicts if the history has operations that the key-value model does not support.
 */
export function verdictsOf(
  operations: readonly Operation[],
  ledger: readonly LedgerLine[],
  { initial, held, unsettled }: InitialData,
): readonly VerdictPicture[] {
  const all = [...historyOf(operations), ...priorOperations(unsettled, ledger.length)]
  const siblingReads = new Set(findSiblingReads(all, held))
  const history = all.filter((operation) => !siblingReads.has(operation))
  const [first] = siblingReads
  const omitted = first
    ? `. ${pluralize(siblingReads.size, 'read')} of conflicting values could not be judged`
    : ''
  const initialByKey = new Map(Object.entries(held))
  if (firstProblem(history, MODELS.kv) !== null) return []
  const nameOf = (id: number) => `${ledger[id]?.client} ${ledger[id]?.label}`
  const answerOf = (id: number) => ledger[id]?.answer ?? ''
  return CHECKED_MODELS.map(([consistency, told]): VerdictPicture => {
    const common = { id: consistency, evidence: [], longest: null, ...told }
    if (first !== undefined && SINGLE_COPY.includes(consistency)) {
      const say = `${nameOf(first.id)} returned ${answerOf(first.id)}, which combines conflicting writes. A single copy holds only one of them`
      return { ...common, verdict: 'broken', say, evidence: [{ id: first.id, say: '' }] }
    }
    const verdict = judge(history, {
      model: 'kv',
      consistency,
      steps: MAX_CHECKER_STEPS,
      initial,
      initialByKey,
    })
    const asked = verdict.operations - unsettled.length
    const picture = pictureOf({ ...verdict, operations: asked }, { nameOf, answerOf })
    return { ...common, ...picture, say: picture.say + (picture.verdict === 'holds' ? omitted : '') }
  })
}

/**
 * Creates history entries for writes that were issued before the run and whose outcome is unknown. No client of this
 * run made them, so they are not in the ledger.
 */
function priorOperations(unsettled: InitialData['unsettled'], firstId: number): History {
  return unsettled.map(({ f, key, value }, i) => ({
    id: firstId + i,
    process: `before ${i}`,
    f,
    key,
    input: value,
    output: null,
    outcome: 'unknown',
    calledAt: i - unsettled.length,
    endedAt: null,
    invokedUs: 0,
    completedUs: null,
  }))
}

/**
 * Converts operations to the checkers' format. Each client is a session, and `calledAt` and `endedAt` are positions in
 * the event order rather than timestamps.
 */
export function historyOf(operations: readonly Operation[]): History {
  const calledAt = new Map<number, number>()
  const endedAt = new Map<number, number>()
  for (const [position, { operation, isInvoke }] of operationEvents(operations).entries())
    (isInvoke ? calledAt : endedAt).set(operation.id, position)
  return operations.map(({ id, client, f, key, value, result, outcome, invokedUs, completedUs }): Judged => {
    const isKnown = outcome === 'ok' || outcome === 'fail'
    return {
      id,
      process: client,
      f,
      key,
      input: value,
      output: isKnown ? result : null,
      outcome: isKnown ? outcome : 'unknown',
      calledAt: calledAt.get(id)!,
      endedAt: isKnown ? (endedAt.get(id) ?? null) : null,
      invokedUs,
      completedUs,
    }
  })
}

interface Naming {
  readonly nameOf: (id: number) => string
  /** Returns an operation's reply, in the system's own wording. */
  readonly answerOf: (id: number) => string
}

function pictureOf(
  verdict: Verdict,
  naming: Naming,
): Pick<VerdictPicture, 'verdict' | 'say'> & Partial<VerdictPicture> {
  switch (verdict.verdict) {
    case 'holds':
      return {
        verdict: 'holds',
        say: `No answer of the ${verdict.operations} operations contradicts it`,
      }
    case 'undecided':
      return { verdict: 'unknown', say: renderCheckMessage(verdict.why, naming.nameOf) }
    case 'broken':
      return { verdict: 'broken', ...describeEvidence(verdict, naming) }
  }
}

function describeEvidence({ evidence }: Broken, naming: Naming) {
  const { claim, operations, longest } = evidence
  return {
    say: renderCheckMessage(claim, naming.nameOf),
    evidence: describeOperations(operations, naming),
    longest: longest === null ? null : describeLongestOrder(longest, naming),
  }
}

function describeLongestOrder({ placed, stuck }: LongestOrder, naming: Naming) {
  const last = placed
    .slice(-MAX_SHOWN_OPERATIONS)
    .map(({ id, state }) => ({ id, say: `then the value is ${state}` }))
  return { length: placed.length, last, stuck: describeOperations(stuck, naming) }
}

function describeOperations(
  operations: readonly CitedOperation[],
  { nameOf, answerOf }: Naming,
): OperationRemark[] {
  return operations.map(({ id, reason }) => {
    const own = reason.code === 'wasTold' ? checkMessage('wasTold', answerOf(id)) : reason
    return { id, say: renderCheckMessage(own, nameOf) }
  })
}
