// Describes the circumstances of an action: what chose its moment, what delayed it, and which faults it ended or left.

import { faultsAfter } from '../../../engine/faultsInForce.ts'
import { PERSISTENT } from '../../../engine/intervention.ts'
import type { Trace } from '../../../engine/trace.ts'
import { listNodes } from '../../../kit/account/reachability.ts'
import { hasLatencyBetween } from '../../../kit/explain/delivery.ts'
import { isDisconnected } from '../../../kit/explain/obstacles.ts'
import { fireTrigger, parseTriggerId } from '../../run/document/trigger.ts'
import { type Action, isEndedBy, isOfKind } from './actions.ts'
import { nameFaults, type Subject } from './causes.ts'
import type { Consequence } from './picture.ts'

/** `lines` are the action's own. */
export function describeCircumstances(
  subject: Subject,
  action: Action,
  lines: readonly Consequence[],
  trace: Trace,
): readonly Consequence[] {
  return [
    ...describeTrigger(subject, action, trace),
    ...describeDeferral(subject, action),
    ...describeReplacement(subject, action),
    ...describeRestarts(subject, action, lines),
    ...describeRestoredTraffic(subject, action),
    ...describeRemainingCuts(subject, action),
  ]
}

/** Names the trigger that chose the moment of an action. After a change such as another seed, it can miss its event. */
function describeTrigger({ system, blame }: Subject, action: Action, trace: Trace): readonly Consequence[] {
  const { id } = action
  const trigger = system.sandbox.triggers?.find((each) => each.id === parseTriggerId(id)?.trigger)
  if (trigger === undefined) return []
  const { row, atUs } = blame.log.occurrences.get(id)!
  const nodes = blame.spec.nodes.map((node) => ({ id: node.id, process: node.process.name }))
  const hasMissed =
    row <= trace.rows &&
    fireTrigger(trigger, system.sim, nodes, { row: row - 1, atUs, notes: trace.notes(row - 1) }) === null
  const title = `“${trigger.title(blame.spec.settings)}”`
  const text = hasMissed
    ? `Your trigger, ${title}, had chosen this time. The run has since been changed, so the event that it waited for no longer happens then`
    : `Your trigger chose this moment: ${title}`
  return [{ text, ...describeOpenEnd(action), tone: 'event', topic: 'trigger', isState: true, row, atUs }]
}

/** Users expect a trigger to play a whole incident, including the recovery. */
function describeOpenEnd({ interventions, untilUs }: Action): Pick<Consequence, 'mechanism'> {
  const { do: command } = interventions[0]!
  if (untilUs < Number.POSITIVE_INFINITY) return {}
  if (command.kind === 'pause') return { mechanism: `${command.node} stays paused until you resume it.` }
  return command.kind === 'crash' ? { mechanism: `${command.node} stays down until you restart it.` } : {}
}

/** A paused node carries out a command only once it resumes, and a node that is down has no use for a fault yet. */
function describeDeferral(
  { blame }: Subject,
  { id, interventions, isRedundant }: Action,
): readonly Consequence[] {
  const { do: command } = interventions[0]!
  const { row, atUs, obstacle, down } = blame.log.occurrences.get(id)!
  if (command.kind === 'tell' && obstacle === 'paused') {
    const text = `${command.node} was paused, so the command had to wait until it resumed`
    return [{ text, tone: 'stuck', topic: 'notSent', isState: true, row, atUs }]
  }
  const nodes = interventions.flatMap(({ do: each }) =>
    'node' in each &&
    PERSISTENT.has(each.kind) &&
    !['crash', 'pause'].includes(each.kind) &&
    down.includes(each.node)
      ? each.node
      : [],
  )
  if (nodes.length === 0 || isRedundant) return []
  const text = `${listNodes(nodes)} ${nodes.length === 1 ? 'was' : 'were'} down, so this could take effect there only after a restart`
  return [{ text, tone: 'event', topic: 'deferred', isState: true, row, atUs }]
}

/** Two faults of one kind on one target do not add up. */
function describeReplacement(subject: Subject, action: Action): readonly Consequence[] {
  const { row, atUs } = subject.blame.log.occurrences.get(action.id)!
  const { kind } = action.interventions[0]!.do
  const replaced = subject.actions.filter(
    (each) => each !== action && isEndedBy(each, action) && isOfKind(each, kind) && each.untilUs === atUs,
  )
  if (replaced.length === 0 || !isOfKind(action, kind)) return []
  const text = `This replaced ${nameFaults(subject, replaced)}`
  return [{ text, tone: 'event', topic: 'replaced', isState: true, row, atUs }]
}

/** Names the nodes that a heal restarted or resumed, unless the action's own lines mention them. */
function describeRestarts(
  { blame, actions }: Subject,
  action: Action,
  lines: readonly Consequence[],
): readonly Consequence[] {
  const occurrence = blame.log.occurrences.get(action.id)
  if (
    occurrence === undefined ||
    !action.interventions.every(({ do: each }) => each.kind === 'heal' && !each.fault)
  )
    return []
  const told = lines
    .filter(({ atUs, topic }) => atUs === action.atUs && topic !== 'fate')
    .flatMap(({ text }) => text.split(/[^\w-]+/))
  // A long list of nodes ends in "and 2 others".
  const isTold = (node: string) => told.includes(node) || told.includes('others')
  const { row, atUs } = occurrence
  return (['crash', 'pause'] as const).flatMap((kind): Consequence[] => {
    const nodes = actions
      .flatMap(({ interventions }) => interventions)
      .flatMap(({ id, do: each }) =>
        each.kind === kind && action.ends.includes(id) && !isTold(each.node) ? each.node : [],
      )
    const text = `${listNodes(nodes)} ${kind === 'crash' ? 'restarted' : 'resumed'}`
    return nodes.length === 0 ? [] : [{ text, tone: 'event', topic: 'restart', isState: true, row, atUs }]
  })
}

/** A heal also undoes a change of traffic. Beside another fault, that would go unnoticed. */
function describeRestoredTraffic(subject: Subject, action: Action): readonly Consequence[] {
  const ended = subject.actions.filter((each) => each !== action && isEndedBy(each, action))
  const traffic = ended.filter((each) => each.isOnClient && isOfKind(each, 'degrade'))
  if (!isOfKind(action, 'heal') || traffic.length === 0 || traffic.length === ended.length) return []
  const { row, atUs } = subject.blame.log.occurrences.get(action.id)!
  const text = `This also ended ${nameFaults(subject, traffic)}, so traffic was at the design’s normal rate from here on`
  return [{ text, tone: 'event', topic: 'restart', isState: true, row, atUs }]
}

/** A restart looks like a full repair, but ends no fault on the node's links. */
function describeRemainingCuts({ blame, actions }: Subject, action: Action): readonly Consequence[] {
  const { do: command } = action.interventions[0]!
  if ((command.kind !== 'restart' && command.kind !== 'resume') || action.ends.length === 0) return []
  const { node } = command
  const earlier = actions.slice(0, actions.indexOf(action)).flatMap(({ interventions }) => interventions)
  const view = { faults: earlier.reduce(faultsAfter, []) }
  const others = blame.spec.nodes.flatMap(({ id }) => (id === node ? [] : id))
  const isIsolated = (id: string) =>
    blame.spec.nodes.every((each) => each.id === id || isDisconnected(view, id, each.id))
  // A peer that is cut off from everyone is not this node's problem.
  const apart = others.filter((id) => isDisconnected(view, id, node) && (isIsolated(node) || !isIsolated(id)))
  const isSlow = others.every((id) => hasLatencyBetween(view, id, node))
  if (apart.length === 0 && !isSlow) return []
  const peers = apart.length === others.length ? 'the other nodes' : listNodes(apart)
  const text = `${node} was running again, but ${apart.length > 0 ? `a cut still kept it from exchanging messages with ${peers}` : 'its links still had the changed latency'}`
  const { row, atUs } = blame.log.occurrences.get(action.id)!
  return [{ text, tone: 'event', topic: 'restart', isState: true, row, atUs }]
}
