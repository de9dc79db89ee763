// Checkers for the consistency models that are based on reads-from relations: session guarantees and causal
// consistency.

import { brokenCausality, type Causality } from './causal.ts'
import { type Link, link } from './cycle.ts'
import { type Event, factsOf } from './facts.ts'
import { effective, type History, type HistoryOperation, isOpen, opened } from './history.ts'
import { shownValue } from './models/cell.ts'
import { smallest } from './search/smallest.ts'
import { brokenGuarantee, type Guarantee } from './sessions.ts'
import { Budget, type Checker, judged, type Setting } from './setting.ts'
import type { Broken, Reasoned, Verdict } from './verdict.ts'
import { type Code, type Said, said } from './words.ts'

/** Finds a cycle of links that violates a consistency model. Returns null if there is none. */
type Contradiction = (events: readonly Event[]) => readonly Link[] | null

/** Cost of one pass over a history, in budget steps per operation. */
const STEPS_TO_LOOK = 20

export function guarantee(name: Guarantee, claim: Code): Checker {
  return (history, setting) =>
    decided(history, setting, claim, (events) => brokenGuarantee(events, name, givenOrder(events, setting)))
}

export function causality(name: Causality, claim: Code): Checker {
  return (history, setting) => decided(history, setting, claim, (events) => brokenCausality(events, name))
}

/** Links that chain the writes of each key in the order given by `setting.order`. */
function givenOrder(events: readonly Event[], { order }: Setting): Link[] {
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

function decided(history: History, setting: Setting, claim: Code, contradiction: Contradiction): Verdict {
  const facts = factsOf(history, setting)
  if (facts.is === 'unclear') {
    const { key, why } = facts
    return { ...judged(history, setting, 0), verdict: 'undecided', key, why }
  }
  const sight = new Sight(history, setting, contradiction)
  const closed = effective(history).filter((operation) => !isOpen(operation))
  const found = sight.among(closed)
  const common = judged(history, setting, sight.budget.used)
  if (found === null) return { ...common, verdict: 'holds', orders: [] }
  return { ...common, verdict: 'broken', ...evidenceIn(closed, sight, claim) }
}

/** A violation. `links` is the cycle. `claim` is set instead if a read returned a value that was never written. */
interface Found {
  readonly events: readonly Event[]
  readonly links: readonly Link[]
  readonly claim: Said | null
}

/** Checks a history repeatedly, each time treating a chosen subset of operations as completed and the rest as open. */
class Sight {
  readonly budget: Budget
  private readonly operations: readonly HistoryOperation[]
  private readonly whenOpen: readonly HistoryOperation[]
  private readonly setting: Setting
  private readonly contradiction: Contradiction

  constructor(history: History, setting: Setting, contradiction: Contradiction) {
    this.budget = new Budget(setting.steps)
    this.operations = effective(history)
    this.whenOpen = this.operations.map(opened)
    this.setting = setting
    this.contradiction = contradiction
  }

  among(closed: readonly HistoryOperation[]): Found | null {
    this.budget.used += this.operations.length * STEPS_TO_LOOK
    const kept = new Set(closed)
    const history = this.operations.map((each, index) => (kept.has(each) ? each : this.whenOpen[index]!))
    const facts = factsOf(history, this.setting)
    if (facts.is === 'unclear') return null
    if (facts.is === 'invented') {
      const claim = said('wasInvented', facts.operation.id, facts.value)
      return { events: [], links: [], claim }
    }
    const links = this.contradiction(facts.events)
    return links === null ? null : { events: facts.events, links, claim: null }
  }
}

function evidenceIn(
  closed: readonly HistoryOperation[],
  sight: Sight,
  claim: Code,
): Pick<Broken, 'key' | 'evidence'> {
  const isBroken = (chosen: readonly HistoryOperation[]) => sight.among(chosen) !== null
  const { chosen, isProven } = smallest(closed, isBroken, () => sight.budget.hasStep())
  const found = sight.among(chosen)!
  const keys = new Set(chosen.map(({ key }) => key))
  const evidence = {
    claim: found.claim ?? said(claim),
    operations: chosen.map((operation) => reasoned(operation, found)),
    context: contextOf(chosen, found),
    isTight: true,
    isShortest: isProven,
    longest: null,
  }
  return { key: keys.size === 1 ? [...keys][0]! : null, evidence }
}

/** Explains an operation by its first outgoing link in the cycle, or otherwise by the value that it read or wrote. */
function reasoned(operation: HistoryOperation, { events, links }: Found): Reasoned {
  const { id, f, input, output } = operation
  const idOf = (index: number) => events[index]!.operation.id
  const each = links.find(({ from, to }) => idOf(from) === id && idOf(to) !== id)
  if (each !== undefined) return { id, reason: said(each.why, idOf(each.to), ...each.because.map(idOf)) }
  return { id, reason: f === 'read' ? said('wasTold', shownValue(output)) : said('wrote', shownValue(input)) }
}

/** Ids of the other operations involved in the cycle. Their results do not matter for the violation. */
function contextOf(chosen: readonly HistoryOperation[], { events, links }: Found): readonly number[] {
  const ids = new Set(chosen.map(({ id }) => id))
  const inCircle = links.flatMap(({ from, to, because }) => [from, to, ...because])
  const others = inCircle.map((index) => events[index]!.operation.id).filter((id) => !ids.has(id))
  return [...new Set(others)].sort((a, b) => a - b)
}
