// Groups the interventions of a run into actions. An action is everything that a user or a scenario did at once.

import { faultsAfter, isOn } from '../../../engine/faultsInForce.ts'
import {
  type ActiveFault,
  type CommandKind,
  type Intervention,
  sortInterventions,
} from '../../../engine/intervention.ts'
import type { WorldSpec } from '../../../engine/worldSpec.ts'
import type { AccountWords } from '../../../kit/account/words.ts'
import { START_WORKLOAD } from '../../../kit/client/workload.ts'
import { isCut } from '../../../kit/explain/obstacles.ts'
import type { Sim } from '../../../kit/system/sim.ts'
import { isSameJson } from '../../../kit/util/sameJson.ts'
import { SANDBOX_ID } from '../../run/document/sandboxMarker.ts'
import { parseTriggerId } from '../../run/document/trigger.ts'
import { findActor } from '../../run/words/actor.ts'

export interface Action {
  /** The id of the action's first intervention. */
  readonly id: string
  readonly atUs: number
  readonly interventions: readonly Intervention[]
  readonly isPlanned: boolean
  /** True for a client request. Requests are part of the workload, so they are never blamed for a failure. */
  readonly isRequest: boolean
  /**
   * True if the action starts a sandbox's workload. Such an action counts as a request and is not listed under "What
   * happened".
   */
  readonly isSetup: boolean
  /** True if the action targets a client, which may shift the timing of that client's later requests. */
  readonly isOnClient: boolean
  /** True if the action halts only nodes that are already halted, or cuts only links that are cut anyway. */
  readonly isRedundant: boolean
  /** Ids of the faults that the action ends. */
  readonly ends: readonly string[]
  /**
   * The time at which the action's last fault ends: Infinity if a fault never ends, and `atUs` if the action starts no
   * fault.
   */
  readonly untilUs: number
}

const SLIGHT_SERVICE_US = 1_000
const SLIGHT_DELAY_US = 10_000
const SLIGHT_PAUSE_US = 100_000
const SLIGHT_DRIFT_PPM = 1_000

type Draft = { -readonly [Key in keyof Action]: Action[Key] }

export function groupActions(
  sim: Sim,
  words: AccountWords,
  spec: WorldSpec,
  plannedIds: ReadonlySet<string>,
): readonly Action[] {
  const clients = spec.nodes.filter(({ process }) => !sim.servers.includes(process.name)).map(({ id }) => id)
  const actions: Draft[] = []
  const endedUs = new Map<string, number>()
  const faultsBefore = new Map<string, readonly ActiveFault[]>()
  let faults: readonly ActiveFault[] = []
  let wasIdle = false
  for (const intervention of sortInterventions(spec.interventions)) {
    const { id, atUs, do: command } = intervention
    const isPlanned = plannedIds.has(id)
    const isSetup =
      id === SANDBOX_ID || (command.kind === 'tell' && command.order.name === START_WORKLOAD.name)
    const isRequest =
      isSetup ||
      (command.kind === 'tell' && clients.includes(command.node) && !words.isCommand?.(command.order))
    const isOnClient = 'node' in command && clients.includes(command.node)
    const fresh = {
      id,
      atUs,
      interventions: [],
      isPlanned,
      isRequest,
      isSetup,
      isOnClient,
      isRedundant: false,
      ends: [],
      untilUs: atUs,
    }
    const before = faults
    faults = faultsAfter(before, intervention)
    const last = actions.at(-1)
    // A click that changed nothing stays apart, so that it can say so.
    const isApart =
      (wasIdle || faults === before) && (last?.interventions.at(-1)?.after ?? 0) !== (intervention.after ?? 0)
    wasIdle = faults === before
    if (last === undefined || isApart || !isSameAction(spec, last, fresh, intervention)) actions.push(fresh)
    const action = actions.at(-1)!
    const ended = before.filter((fault) => !faults.includes(fault)).map((fault) => fault.id)
    for (const fault of ended) endedUs.set(fault, atUs)
    action.interventions = [...action.interventions, intervention]
    action.isOnClient ||= isOnClient
    faultsBefore.set(id, before)
    action.ends = [...action.ends, ...ended]
  }
  for (const { id } of faults) endedUs.set(id, Number.POSITIVE_INFINITY)
  for (const action of actions) {
    const endOf = (id: string) => endedUs.get(id) ?? action.atUs
    action.untilUs = Math.max(...action.interventions.map(({ id }) => endOf(id)))
    action.isRedundant = action.interventions.every((each) =>
      isRedundant(each, faultsBefore.get(each.id)!, endOf),
    )
  }
  return actions
}

/** True if the command starts no fault, or only cuts links that earlier cuts keep cut for at least as long. */
function isRedundant(
  { id, do: command }: Intervention,
  before: readonly ActiveFault[],
  endOf: (id: string) => number,
): boolean {
  if (command.kind === 'cut') {
    const faults = before.filter((each) => endOf(each.id) >= endOf(id))
    return command.links.every(([from, to]) => isCut({ faults }, from, to))
  }
  const isHalt = (command.kind === 'crash' && !command.loseDisk) || command.kind === 'pause'
  return isHalt && [command.kind, 'crash' as const].some((kind) => before.some(isOn(kind, command.node)))
}

function isSameAction(spec: WorldSpec, last: Action, next: Action, intervention: Intervention): boolean {
  const isSameDoer = findActor(last.id, last.isPlanned) === findActor(next.id, next.isPlanned)
  const isOneChange = areOneChange(spec, last.interventions.at(-1)!, intervention)
  return isOneChange && isSameDoer && !last.isRequest && !next.isRequest
}

/**
 * Commands that are injected together have the same `after` value, whereas separate clicks on a paused run do not. Those
 * clicks still count as one change if they do the same to peers, because neither has consequences of its own.
 */
export function areOneChange({ nodes }: WorldSpec, first: Intervention, second: Intervention): boolean {
  if (first.atUs !== second.atUs) return false
  if ((first.after ?? 0) === (second.after ?? 0)) return true
  if ([first, second].some(({ id, do: { kind } }) => kind === 'tell' || parseTriggerId(id))) return false
  const shapeOf = ({ do: command }: Intervention) => {
    const node = 'node' in command && nodes.find(({ id }) => id === command.node)?.process.name
    return { ...command, node, links: null, name: null }
  }
  return isSameJson(shapeOf(first), shapeOf(second)) && !isSameJson(first.do, second.do)
}

/** True if the action only ends faults. */
export function isRepair({ interventions }: Pick<Action, 'interventions'>): boolean {
  return interventions.every(({ do: { kind } }) => kind === 'heal' || kind === 'restart' || kind === 'resume')
}

export function isOfKind({ interventions }: Action, kind: CommandKind): boolean {
  return interventions.every((each) => each.do.kind === kind)
}

/** An earlier setting makes a harm possible, but it is the fault that brings it about. */
export function isPreconditionOf(setting: Action, fault: Action): boolean {
  return isOfKind(setting, 'set') && setting.atUs < fault.atUs && fault.atUs < fault.untilUs
}

export function isPartition({ interventions }: Action): boolean {
  return interventions.some((each) => each.do.kind === 'cut')
}

export function isWipe({ interventions }: Action): boolean {
  return interventions.some(({ do: command }) => command.kind === 'crash' && command.loseDisk === true)
}

export function isEndedBy({ interventions }: Action, { ends }: Action): boolean {
  return interventions.some(({ id }) => ends.includes(id))
}

export function isRandomFault({ interventions }: Action): boolean {
  return interventions.some((each) => ['loss', 'latency', 'reorder', 'duplicate'].includes(each.do.kind))
}

/** True for a fault that lets requests succeed intermittently. */
export function isDegradation(action: Action): boolean {
  return (
    isRandomFault(action) ||
    action.interventions.some(({ do: { kind } }) => kind === 'slow' || kind === 'slowDisk')
  )
}

/** True for a fault that only shifts the timing of a run. Reruns may blame it, but a mere mention of it may not. */
export function isSlight({ atUs, untilUs, interventions }: Action): boolean {
  return interventions.every(({ do: command }) => {
    if (command.kind === 'slow') return command.serviceUs < SLIGHT_SERVICE_US
    if (command.kind === 'slowDisk') return command.syncUs < SLIGHT_DELAY_US
    if (command.kind === 'reorder') return command.extraUs < SLIGHT_DELAY_US
    if (command.kind === 'clock')
      return Math.abs(command.offsetUs) < SLIGHT_DELAY_US && Math.abs(command.driftPpm) < SLIGHT_DRIFT_PPM
    return command.kind === 'pause' && untilUs - atUs < SLIGHT_PAUSE_US
  })
}

/** True for a command to a client that is not recorded as a request, such as one request under load. */
export function isClientCommand(action: Action): boolean {
  return action.isOnClient && isOfKind(action, 'tell')
}

/** Ends a comparison at the first fault or command after `fromUs`, which can cause the same harm for another reason. */
export function endBeforeNext(
  actions: readonly Action[],
  fromUs: number,
  lastUs: number,
  aheadUs: number,
): number {
  const next = actions.find((each) => each.atUs > fromUs && !each.isRequest && !isRepair(each))
  return Math.max(lastUs, Math.min(lastUs + aheadUs, next?.atUs ?? Number.POSITIVE_INFINITY))
}

/** True if the action still applies after this time. A changed option starts no fault, so it never ends. */
export function lastsPast(action: Action, us: number): boolean {
  return action.untilUs === action.atUs ? !isRepair(action) && !action.isRequest : action.untilUs > us
}

/** Counts the clients through which the user has sent requests. */
export function countUserClients(actions: readonly Action[]): number {
  const requests = actions.filter(({ isRequest, isSetup, isPlanned }) => isRequest && !isSetup && !isPlanned)
  return new Set(
    requests.flatMap(({ interventions }) => interventions.map(({ do: each }) => 'node' in each && each.node)),
  ).size
}

/** True for two actions that change the plan of the same node, such as its traffic. */
export function isSameTarget(a: Action, b: Action): boolean {
  const [first, second] = [a, b].map(({ interventions }) => interventions[0]!.do)
  return first!.kind === 'degrade' && second!.kind === 'degrade' && first!.node === second!.node
}
