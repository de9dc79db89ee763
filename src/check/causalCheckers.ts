// Checkers for the consistency models that are based on reads-from relations: session guarantees and causal
// consistency.

import { type Causality, findCausalViolation } from './causal.ts'
import { Budget, type CheckContext, type Checker, commonVerdictFields } from './checkContext.ts'
import { type Link, link } from './cycle.ts'
import {
  type History,
  type HistoryOperation,
  isOpen,
  nonFailedOperations,
  withUnknownOutcome,
} from './history.ts'
import { type CheckMessage, type CheckMessageCode, checkMessage } from './messages.ts'
import { displayValue } from './models/cell.ts'
import { deriveReadsFrom, type Event } from './readsFrom.ts'
import { smallestFailingSubset } from './search/smallest.ts'
import { findSessionViolation, type Guarantee } from './sessions.ts'
import type { Broken, CitedOperation, Verdict } from './verdict.ts'

/** Finds a cycle of links that violates a consistency model. Returns null if there is none. */
type Contradiction = (events: readonly Event[]) => readonly Link[] | null

/** Cost of one pass over a history, in budget steps per operation. */
const STEPS_PER_OPERATION = 20

export function sessionGuaranteeChecker(name: Guarantee, claim: CheckMessageCode): Checker {
  return (history, setting) =>
    checkForCycle(history, setting, claim, (events) =>
      findSessionViolation(events, name, givenOrder(events, setting)),
    )
}

export function causalChecker(name: Causality, claim: CheckMessageCode): Checker {
  return (history, setting) =>
    checkForCycle(history, setting, claim, (events) => findCausalViolation(events, name))
}

/** Builds links between consecutive writes to each key, following `setting.order`. */
function givenOrder(events: readonly Event[], { order }: CheckContext): Link[] {
  const places = new Map(order.map((id, place) => [id, place]))
  const orderNumber = ({ operation }: Event) => places.get(operation.id)!
  const known = events.filter(({ operation, isWrite }) => isWrite && places.has(operation.id))
  const latest = new Map<string, Event>()
  return known
    .sort((a, b) => orderNumber(a) - orderNumber(b))
    .flatMap((event) => {
      const before = latest.get(event.key)
      latest.set(event.key, event)
      return before === undefined ? [] : [link(before.index, event.index, 'tookEffectBefore')]
    })
}

function checkForCycle(
  history: History,
  setting: CheckContext,
  claim: CheckMessageCode,
  contradiction: Contradiction,
): Verdict {
  const facts = deriveReadsFrom(history, setting)
  if (facts.is === 'unclear') {
    const { key, why } = facts
    return { ...commonVerdictFields(history, setting, 0), verdict: 'undecided', key, why }
  }
  const sight = new SubsetChecker(history, setting, contradiction)
  const closed = nonFailedOperations(history).filter((operation) => !isOpen(operation))
  const found = sight.among(closed)
  const common = commonVerdictFields(history, setting, sight.budget.used)
  if (found === null) return { ...common, verdict: 'holds', orders: [] }
  return { ...common, verdict: 'broken', ...evidenceIn(closed, sight, claim) }
}

/**
 * A consistency violation. `links` holds the cycle that proves it. If a read returned a value that was never written,
 * `claim` describes that instead.
 */
interface CycleViolation {
  readonly events: readonly Event[]
  readonly links: readonly Link[]
  readonly claim: CheckMessage | null
}

/**
 * Checks a history repeatedly. Each check treats a chosen subset of the operations as completed, and the rest as having
 * unknown outcomes.
 */
class SubsetChecker {
  readonly budget: Budget
  private readonly operations: readonly HistoryOperation[]
  private readonly whenOpen: readonly HistoryOperation[]
  private readonly setting: CheckContext
  private readonly contradiction: Contradiction

  constructor(history: History, setting: CheckContext, contradiction: Contradiction) {
    this.budget = new Budget(setting.steps)
    this.operations = nonFailedOperations(history)
    this.whenOpen = this.operations.map(withUnknownOutcome)
    this.setting = setting
    this.contradiction = contradiction
  }

  among(closed: readonly HistoryOperation[]): CycleViolation | null {
    this.budget.used += this.operations.length * STEPS_PER_OPERATION
    const kept = new Set(closed)
    const history = this.operations.map((each, index) => (kept.has(each) ? each : this.whenOpen[index]!))
    const facts = deriveReadsFrom(history, this.setting)
    if (facts.is === 'unclear') return null
    if (facts.is === 'invented') {
      const claim = checkMessage('wasInvented', facts.operation.id, facts.value)
      return { events: [], links: [], claim }
    }
    const links = this.contradiction(facts.events)
    return links === null ? null : { events: facts.events, links, claim: null }
  }
}

function evidenceIn(
  closed: readonly HistoryOperation[],
  sight: SubsetChecker,
  claim: CheckMessageCode,
): Pick<Broken, 'key' | 'evidence'> {
  const isBroken = (chosen: readonly HistoryOperation[]) => sight.among(chosen) !== null
  const { chosen, isProven } = smallestFailingSubset(closed, isBroken, () => sight.budget.hasStep())
  const found = sight.among(chosen)!
  const keys = new Set(chosen.map(({ key }) => key))
  const evidence = {
    claim: found.claim ?? checkMessage(claim),
    operations: chosen.map((operation) => explainOperation(operation, found)),
    context: contextOf(chosen, found),
    isTight: true,
    isShortest: isProven,
    longest: null,
  }
  return { key: keys.size === 1 ? [...keys][0]! : null, evidence }
}

/**
 * Explains an operation's role in the violation, using its first outgoing link in the cycle. If the operation has no
 * such link, states the value that it read or wrote.
 */
function explainOperation(operation: HistoryOperation, { events, links }: CycleViolation): CitedOperation {
  const { id, f, input, output } = operation
  const idOf = (index: number) => events[index]!.operation.id
  const each = links.find(({ from, to }) => idOf(from) === id && idOf(to) !== id)
  if (each !== undefined)
    return { id, reason: checkMessage(each.why, idOf(each.to), ...each.because.map(idOf)) }
  return {
    id,
    reason:
      f === 'read'
        ? checkMessage('wasTold', displayValue(output))
        : checkMessage('wrote', displayValue(input)),
  }
}

/**
 * Ids of the operations that are involved in the cycle but are not in `chosen`. Their results do not matter for the
 * violation.
 */
function contextOf(
  chosen: readonly HistoryOperation[],
  { events, links }: CycleViolation,
): readonly number[] {
  const ids = new Set(chosen.map(({ id }) => id))
  const inCircle = links.flatMap(({ from, to, because }) => [from, to, ...because])
  const others = inCircle.map((index) => events[index]!.operation.id).filter((id) => !ids.has(id))
  return [...new Set(others)].sort((a, b) => a - b)
}
