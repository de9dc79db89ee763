// Checks a history of transactions against an isolation level, looking for the most severe anomalies first.

import { Budget, type Checker } from '../checkContext.ts'
import { cyclicEdges } from '../components.ts'
import type { History } from '../history.ts'
import { checkMessage } from '../messages.ts'
import type { Evidence, VerdictBase } from '../verdict.ts'
import { explainAlternatives, explainCycle, findCycle, findCycleOf } from './cycles.ts'
import { buildGraph, type Dependency, Events, type Graph, realTimeEdges } from './graph.ts'
import { describeAnomaly, type IsolationLevel, type Violation } from './levels.ts'
import { type Ambiguity, type KeyHistory, Observations } from './observations.ts'
import {
  abortedRead,
  findInAnyKey,
  incompatibleOrder,
  intermediateRead,
  lostUpdate,
  nonRepeatableRead,
  type Transactions,
} from './readAnomalies.ts'
import { VersionOrderSearch } from './versionOrder.ts'

/** A violation, a reason why the check is undecided, or null if the level holds. */
type Finding = Violation | Ambiguity | null

/**
 * The slack values that the search tries in turn. Slack is how many transactions a snapshot may lag behind real time.
 */
const SLACKS = [0, 4, 16, 64]
/**
 * Limits the number of edges added for slack, to bound memory use. A slack of n adds about n edges per transaction, so
 * large histories use less slack.
 */
const MAX_SLACK_EDGES = 2_000_000

export function isolation(level: IsolationLevel): Checker {
  return (unsorted, { consistency, initialOf, steps, onStep }) => {
    const history = [...unsorted].sort((a, b) => a.calledAt - b.calledAt)
    const observations = new Observations(history, initialOf)
    const keys = [...observations.keys.values()]
    const transactions = { history, keys, isCommitted: inferCommitted(history, keys, level) }
    const budget = new Budget(steps)
    const finding = observations.problem ?? new LevelCheck(transactions, level, budget, onStep).run()
    const common: VerdictBase = {
      consistency,
      model: 'store of transactions',
      operations: history.filter(({ outcome }) => outcome !== 'fail').length,
      keys: keys.length,
      steps: history.length + budget.used,
      figures: {},
    }
    if (finding === null) return { ...common, verdict: 'holds', orders: [] }
    if ('why' in finding) return { ...common, verdict: 'undecided', ...finding }
    return {
      ...common,
      verdict: 'broken',
      key: null,
      anomaly: finding.anomaly,
      evidence: evidenceOf(finding, level),
    }
  }
}

/**
 * Determines which transactions committed. A transaction with an unknown outcome must have committed if one of its
 * writes was read, unless the isolation level allows dirty reads.
 */
function inferCommitted(history: History, keys: readonly KeyHistory[], level: IsolationLevel): boolean[] {
  const isCommitted = history.map(({ outcome }) => outcome === 'ok')
  if (level === 'read-uncommitted') return isCommitted
  for (const { writes } of keys.flatMap(({ reads }) => reads))
    for (const { writer } of writes) isCommitted[writer] = history[writer]!.outcome !== 'fail'
  return isCommitted
}

function evidenceOf(
  { anomaly, claim, operations, isFromSearch }: Violation,
  level: IsolationLevel,
): Evidence {
  const code = isFromSearch ? 'noVersionOrder' : level === 'serializable' ? 'notSerializable' : 'notIsolated'
  return {
    claim: claim ?? checkMessage(code, describeAnomaly(anomaly), level),
    operations,
    context: [],
    isTight: !isFromSearch,
    isShortest: false,
    longest: null,
  }
}

class LevelCheck {
  private readonly transactions: Transactions
  private readonly level: IsolationLevel
  private readonly budget: Budget
  private readonly onStep: (steps: number) => void
  private readonly graph: Graph
  private readonly events: Events

  constructor(
    transactions: Transactions,
    level: IsolationLevel,
    budget: Budget,
    onStep: (steps: number) => void = () => {},
  ) {
    this.transactions = transactions
    this.level = level
    this.budget = budget
    this.onStep = onStep
    this.graph = buildGraph(transactions)
    this.events = new Events(transactions.history.length, level === 'snapshot-isolation')
  }

  run(): Finding {
    const { transactions, level } = this
    const dirtyWrite = findInAnyKey(transactions, incompatibleOrder) ?? this.checkEdges(['ww'])
    if (dirtyWrite !== null || level === 'read-uncommitted') return dirtyWrite
    const dirtyRead =
      findInAnyKey(transactions, abortedRead) ??
      findInAnyKey(transactions, intermediateRead) ??
      this.checkEdges(['ww', 'wr'])
    if (dirtyRead !== null || level === 'read-committed') return dirtyRead
    return (
      findInAnyKey(transactions, nonRepeatableRead) ??
      findInAnyKey(transactions, lostUpdate) ??
      this.checkCycles(this.graph.edges) ??
      this.checkOrder()
    )
  }

  private checkEdges(kinds: readonly Dependency['kind'][]): Violation | null {
    const { history } = this.transactions
    const cycle = findCycleOf(kinds, history.length, this.graph.edges)
    return cycle && explainCycle(cycle, history)
  }

  private checkCycles(edges: readonly Dependency[]): Violation | null {
    const { history } = this.transactions
    const cycle = findCycle(history.length, edges, this.level === 'snapshot-isolation')
    return cycle && explainCycle(cycle, history)
  }

  /**
   * Checks that a valid order of the transactions exists. A violation that does not depend on real time is more severe,
   * so it is preferred as evidence.
   */
  private checkOrder(): Finding {
    if (this.level !== 'strict-serializable') return this.searchWithoutRealTime()
    const edges = [...this.graph.edges, ...realTimeEdges(this.transactions)]
    const strict = this.checkCycles(edges) ?? this.search(edges, this.budget.left)
    if (strict === null) return null
    const relaxed = this.searchWithoutRealTime()
    return relaxed !== null && 'anomaly' in relaxed ? relaxed : strict
  }

  /**
   * Searches for a serialization order that need not respect real time. Orders close to real time are far easier to
   * find, so they are tried first. Only the final, unconstrained search can prove that no order exists.
   */
  private searchWithoutRealTime(): Finding {
    const { graph, budget, transactions, events } = this
    const size = transactions.history.length
    const hasRegisters = transactions.keys.some(({ writeKind }) => writeKind === 'write')
    for (const slack of hasRegisters ? SLACKS : []) {
      if (slack >= size || slack * size > MAX_SLACK_EDGES || budget.left === 0) break
      const edges = [...graph.edges, ...realTimeEdges(transactions, slack)]
      const isAcyclic = cyclicEdges(events.count, events.graphOf(edges)).length === 0
      if (isAcyclic && this.search(edges, budget.left / 2) === null) return null
    }
    return this.search(graph.edges, budget.left)
  }

  private search(edges: Dependency[], maxSteps: number): Finding {
    const { history } = this.transactions
    const { unordered } = this.graph
    if (unordered.length === 0) return null
    const share = new Budget(maxSteps)
    const search = new VersionOrderSearch(history, { edges, unordered }, this.events, share)
    const result = search.run(() => this.onStep(this.budget.used + share.used))
    this.budget.used += share.used
    if (result === 'out-of-steps') return { key: null, why: checkMessage('orderOfWrites') }
    return result === 'found' ? null : explainAlternatives(result, history)
  }
}
