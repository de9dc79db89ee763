// Finds the actions, besides the blamed one, without which a harm does not occur.

import {
  type Action,
  endBeforeNext,
  isOfKind,
  isRandomFault,
  isRepair,
  isSlight,
  isWipe,
  lastsPast,
} from './actions.ts'
import { countLike, type Evidence, listAlike, MAX_APART_US, MAX_CANDIDATES } from './faultSets.ts'
import {
  type Finding,
  type FindingLog,
  isSafetyHarm,
  isViolation,
  requestHarmOf,
  sumCounts,
} from './findings.ts'
import { SLACK_US } from './requestCause.ts'
import type { Edit } from './reruns.ts'

/** The number of reruns with other seeds that must agree. */
const CONFIRMATIONS = 3
/** Under load there is only one rerun, which can lack a rarer harm by chance. */
const MIN_LOADED_COUNT = 3

/** Replicas have normally caught up this long after a fault has ended. */
const MAX_AFTERMATH_US = 3_000_000

/** Under load, the queues that a fault left behind can take this long to drain. */
const MAX_DRAIN_US = 1_000_000

export interface Enabler {
  readonly action: Action
  /** False if the harm occurs without the action under other random numbers, so that it may only shift the timing. */
  readonly isCertain: boolean
  /** Set if the harm needed the action only for these clients. */
  readonly clients?: readonly string[]
}

export function findEnablers(
  run: Evidence,
  actions: readonly Action[],
  blamed: Action,
  findings: readonly Finding[],
): readonly Enabler[] {
  const { reruns, aheadUs, rareSalts } = run.oracle
  if (run.system.isSampled && !isViolation(findings[0]!) && sumCounts(findings) < MIN_LOADED_COUNT) return []
  const { seenUs } = findings.at(-1)!
  const untilUs = endBeforeNext(actions, seenUs, seenUs + SLACK_US, aheadUs - SLACK_US)
  const rerun = (edit: Edit) => reruns.runEdited(edit, untilUs)
  const isHarmless = (log: FindingLog, sinceUs = 0) => {
    const fromUs = Math.max(sinceUs, log.occurrences.get(blamed.id)?.atUs ?? blamed.atUs)
    // Under load, late requests that then fail are subtracted, which can cancel out those that stayed late.
    if (requestHarmOf(findings[0]!) === 'slow')
      return log.countAll((first) => requestHarmOf(first) === 'slow', fromUs, untilUs) === 0
    return countLike(log, listAlike(run, log, findings), fromUs, untilUs) === 0
  }
  const salts = rareSalts.slice(0, CONFIRMATIONS)
  // A random fault does harm with only some seeds, so a few harmless reruns prove less.
  const confirming = isRandomFault(blamed) ? rareSalts : salts
  const harmed = [...new Set(findings.flatMap(({ wait }) => wait?.request.client ?? []))]
  const spares = (client: string) => (log: FindingLog) =>
    log.countAll(({ wait }) => wait?.request.client === client, blamed.atUs, untilUs) === 0
  // An action that is long over shifts the timing of all that follows, so reruns without it prove nothing about a rare harm.
  const isLongOver = (action: Action) =>
    isOfKind(action, 'tell')
      ? !isSafetyHarm(findings[0]!)
      : !isWipe(action) && !lastsPast(action, Math.min(blamed.atUs, findings[0]!.seenUs - MAX_AFTERMATH_US))
  // Under load there are no other seeds, and any earlier action changes which messages a random fault hits.
  const isUntestable = salts.length === 0 && isRandomFault(blamed)
  const isCoincidence = (action: Action) =>
    action.atUs < blamed.atUs &&
    isLongOver(action) &&
    (isUntestable || salts.filter((salt) => isHarmless(rerun({ saltedAt: action, salt }))).length > 1)
  // Reruns without an action prove nothing about one request's harm if other seeds also spare it with that action.
  const mayRecurWithOtherSeed = (action: Action) =>
    findings.length > 1 ||
    findings[0]!.wait === undefined ||
    salts.length === 0 ||
    salts.some((salt) => !isHarmless(rerun({ saltedAt: action, salt })))
  const graceUs = run.system.isSampled && !isUntestable ? MAX_DRAIN_US : 1
  return listCandidates(actions, blamed, findings[0]!, untilUs, graceUs).flatMap((action): Enabler[] => {
    const edit = { removed: [action], ...(action.atUs < blamed.atUs && { rearmed: blamed }) }
    const log = rerun(edit)
    if (!isComparable(run.log, log, action, blamed) || isCoincidence(action)) return []
    // With another seed, the blamed action can hit a node in another role, which is another experiment.
    const holdsAlways = (holds: (other: FindingLog) => boolean) =>
      holds(log) &&
      confirming.every((salt) => {
        const other = rerun({ ...edit, salt })
        return holds(other) || !isComparable(run.log, other, action, blamed)
      })
    // Harm that ended before these requests began says nothing about a later action.
    const sinceUs = action.atUs > blamed.atUs ? findings[0]!.wait?.request.invokedUs : 0
    const isPrevented = (other: FindingLog) => isHarmless(other, sinceUs)
    if (isPrevented(log))
      return [{ action, isCertain: holdsAlways(isPrevented) && mayRecurWithOtherSeed(action) }]
    const clients = harmed.filter((client) => holdsAlways(spares(client)))
    return clients.length === 0 ? [] : [{ action, isCertain: true, clients }]
  })
}

/** If the removed action only decided which node had a role, such as the leader's, the user would have chosen another node. */
function isComparable(actual: FindingLog, rerun: FindingLog, removed: Action, blamed: Action): boolean {
  return (
    removed.atUs > blamed.atUs ||
    isOfKind(removed, 'set') ||
    targetRoles(rerun, blamed) === targetRoles(actual, blamed)
  )
}

/** Lists the actions before the first finding. For harm to requests, they must also overlap `blamed`, or end within `graceUs` of it. */
function listCandidates(
  actions: readonly Action[],
  blamed: Action,
  first: Finding,
  untilUs: number,
  graceUs: number,
): readonly Action[] {
  const overlaps = (each: Action) =>
    each.atUs <= blamed.atUs ? lastsPast(each, blamed.atUs - graceUs) : lastsPast(blamed, each.atUs - 1)
  const candidates = actions
    .filter((each) => each !== blamed && !each.isRequest && !isRepair(each) && !isSlight(each))
    .filter(({ atUs }) => atUs <= first.atUs && untilUs - atUs <= 2 * MAX_APART_US)
    .filter((each) => overlaps(each) || isSafetyHarm(first))
  return candidates.length < MAX_CANDIDATES ? candidates : []
}

/** The roles of the nodes that an action hit, as comparable text; null if the action did not occur. */
function targetRoles({ occurrences }: FindingLog, { id, interventions }: Action): string | null {
  const isTarget = (node: string) =>
    interventions.some(({ do: each }) => !('node' in each) || each.node === node)
  const roles = occurrences.get(id)?.roles
  return roles === undefined ? null : JSON.stringify([...roles].filter(([node]) => isTarget(node)))
}
