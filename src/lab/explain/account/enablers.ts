// Finds the actions, besides the blamed one, without which a harm does not occur.

import { type Action, endBeforeNext, isRepair, isSlight, lastsPast } from './actions.ts'
import { countLike, type Evidence, MAX_APART_US, MAX_CANDIDATES } from './faultSets.ts'
import { type Finding, type FindingLog, isSafetyHarm } from './findings.ts'
import { SLACK_US } from './requestCause.ts'
import { detailOf, type Edit } from './reruns.ts'

/** The number of reruns with other seeds that must agree. */
const CONFIRMATIONS = 3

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
  const { seenUs } = findings.at(-1)!
  const untilUs = endBeforeNext(actions, seenUs, seenUs + SLACK_US, aheadUs - SLACK_US)
  const rerun = (edit: Edit) => reruns.runEdited(edit, detailOf(findings[0]!), untilUs)
  const isHarmless = (log: FindingLog) => {
    const fromUs = log.occurrences.get(blamed.id)?.atUs ?? blamed.atUs
    return countLike(log, listAlike(run, log, findings), fromUs, untilUs) === 0
  }
  return listCandidates(actions, blamed, findings[0]!, untilUs).flatMap((action): Enabler[] => {
    const edit = { removed: [action], ...(action.atUs < blamed.atUs && { rearmed: blamed }) }
    const log = rerun(edit)
    // If the action only decided which node had a role, such as the leader's, the user would have chosen another node.
    const isComparable =
      action.atUs > blamed.atUs ||
      action.interventions.every((each) => each.do.kind === 'set') ||
      targetRoles(log, blamed) === targetRoles(run.log, blamed)
    if (!isComparable) return []
    const holdsAlways = (holds: (other: FindingLog) => boolean) =>
      rareSalts.slice(0, CONFIRMATIONS).every((salt) => holds(rerun({ ...edit, salt })))
    // A command has no end, so it is a candidate long after it ran. Reruns without it prove nothing about a rare harm.
    const isCoincidence =
      action.atUs < blamed.atUs &&
      action.interventions.every((each) => each.do.kind === 'tell') &&
      !isSafetyHarm(findings[0]!) &&
      rareSalts.slice(0, CONFIRMATIONS).filter((salt) => isHarmless(rerun({ saltedAt: action, salt })))
        .length > 1
    if (isCoincidence) return []
    if (isHarmless(log)) return [{ action, isCertain: holdsAlways(isHarmless) }]
    const clients = [...new Set(findings.flatMap(({ wait }) => wait?.request.client ?? []))].filter(
      (client) => {
        const isSpared = (other: FindingLog) =>
          other.countAll(({ wait }) => wait?.request.client === client, blamed.atUs, untilUs) === 0
        return isSpared(log) && holdsAlways(isSpared)
      },
    )
    return clients.length === 0 ? [] : [{ action, isCertain: true, clients }]
  })
}

/** Lists the actions before the first finding. For harm to requests, they must also overlap `blamed`. */
function listCandidates(
  actions: readonly Action[],
  blamed: Action,
  first: Finding,
  untilUs: number,
): readonly Action[] {
  const overlaps = (each: Action) =>
    each.atUs <= blamed.atUs ? lastsPast(each, blamed.atUs - 1) : lastsPast(blamed, each.atUs - 1)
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

/** An action that only changes the mechanism of a harm does not enable it, so every mechanism in a rerun counts. */
function listAlike({ system }: Evidence, log: FindingLog, findings: readonly Finding[]): readonly Finding[] {
  if (findings[0]!.counted === undefined || system.isSampled) return findings
  const isSameKind = ({ topic }: Finding) => topic.split(' ')[0] === findings[0]!.topic.split(' ')[0]
  return [...log.topics.values()].flatMap(({ items }) => items.slice(0, 1)).filter(isSameKind)
}
