// Text for interventions: undo titles ("Crash n1"), chips for active faults ("n1 crashed"), feed sentences ("You crash
// n1"), and impact summaries ("12 messages lost").

import { typicalMaxUs } from '../../../engine/distribution.ts'
import { listNodes } from '../../../kit/account/reachability.ts'
import type {
  Command,
  Distribution,
  FaultImpact,
  Links,
  MessageAct,
  Order,
} from '../../../kit/engineTypes.ts'
import { milliseconds } from '../../../kit/system/words.ts'
import type { InterventionActor } from './actor.ts'

/** Resolves the ids in a command to display text. */
export interface Names {
  /** Formats a setting change for use in a sentence, as the setting's name and its new value: "“PreVote” to on". */
  readonly setting: (key: string, value: number | boolean | string) => string
  readonly rule: (id: string) => string
  /** Returns the command of the intervention with this id, or null if there is none. */
  readonly fault: (id: string) => Command | null
  /** Returns the system's own phrase for a client or operator command ("run COMMIT"), or null. */
  readonly order: (order: Order) => string | null
}

const FALLBACK_NAMES: Names = {
  setting: (key, value) => `${key} to ${value}`,
  rule: (id) => id,
  fault: () => null,
  order: () => null,
}

/** Returns an imperative title for buttons, undo and menus: "Crash n1". */
export function actionTitle(command: Command, names: Partial<Names> = {}): string {
  const text = phrase(command, { ...FALLBACK_NAMES, ...names })
  return text.charAt(0).toUpperCase() + text.slice(1)
}

/**
 * Describes an intervention as a sentence: "You crash n1" for the user's own action, and "n1 crashes" for any other.
 */
export function interventionSentence(
  command: Command,
  doer: InterventionActor,
  names: Names = FALLBACK_NAMES,
): string {
  if (doer === 'you') return `You ${phrase(command, names)}`
  return eventSentence(resolveHeal(command, names), doer, names)
}

/** Describes commands that were given together. The `node` of each may name several nodes. */
export function groupSentence(commands: readonly Command[], doer: InterventionActor, names: Names): string {
  const phrases = commands.map((command) => phrase(command, names))
  if (doer === 'you') return `You ${phrases.join(' and ')}`
  return `The ${doer} ${phrases.map(toThirdPerson).join(' and ')}`
}

function toThirdPerson(phrase: string): string {
  return phrase.replace(/^\w+/, (verb) => (verb === 'crash' ? 'crashes' : `${verb}s`))
}

function eventSentence(command: Command, doer: InterventionActor, names: Names): string {
  switch (command.kind) {
    case 'crash':
      return `${command.node} crashes${command.loseDisk === true ? ' and loses its disk' : ''}`
    case 'restart':
    case 'pause':
    case 'resume':
      return `${command.node} ${command.kind}s`
    case 'cut':
      return `The network is partitioned: ${cutTitle(command.name)}`
    case 'tell':
      return `${command.node} ${orderPredicate(command.order, names)}`
    case 'message':
      return `A message from ${command.message.from} to ${command.message.to} is ${ACT_FATES[command.act]}`
    case 'heal':
      if (endsManualMode(command, names)) return 'Manual mode ends'
      return command.fault === undefined
        ? 'All faults end'
        : `The fault ${faultName(command.fault, names)} ends`
    case 'degrade':
      return `${command.node} is now ${command.name}`
    default:
      return groupSentence([command], doer, names)
  }
}

/** Describes a command as an imperative verb phrase in lower case. */
function phrase(given: Command, names: Names): string {
  const command = resolveHeal(given, names)
  switch (command.kind) {
    case 'crash':
      return `crash ${command.node}${command.loseDisk === true ? ' with disk loss' : ''}`
    case 'restart':
    case 'pause':
    case 'resume':
      return `${command.kind} ${command.node}`
    case 'slow':
      return `slow ${command.node} down to ${milliseconds(command.serviceUs)} ms per event`
    case 'slowDisk':
      return `slow ${command.node}’s disk to ${milliseconds(command.syncUs)} ms per fsync`
    case 'lyingDisk':
      return `make ${command.node}’s disk ignore fsync`
    case 'clock':
      return `skew ${command.node}’s clock: ${clockSkewText(command)}`
    case 'cut':
      return `cut the network: ${cutTitle(command.name)}`
    case 'latency':
      return `set the latency ${onLinks(command.links)} to ${latencyText(command.latency)}`
    case 'loss':
      return `drop ${percent(command.probability)} of messages ${onLinks(command.links)}`
    case 'duplicate':
    case 'reorder':
      return `${command.kind} ${percent(command.probability)} of messages ${onLinks(command.links)}`
    case 'hold':
      return `hold messages ${onLinks(command.links)}`
    case 'message':
      return `${command.act} a message from ${command.message.from} to ${command.message.to}`
    case 'manual':
      return 'switch to manual mode'
    case 'timer':
      return `fire ${command.node}’s ${command.timer} timer`
    case 'tell': {
      const own = names.order(command.order)
      return `tell ${command.node}${own === null ? `: ${orderText(command.order)}` : ` to ${own}`}`
    }
    case 'align':
      return `align the ${command.timer} timers of ${command.nodes.join(', ')}`
    case 'set':
      return `set ${names.setting(command.key, command.value)}`
    case 'plan':
    case 'reconfigure':
      return `set ${command.name}`
    case 'degrade':
      return `make ${command.node} ${command.name}`
    case 'dice':
      return 'change the random seed'
    case 'rule':
      return `${command.broken ? 'disable' : 'restore'} a rule: ${names.rule(command.rule)}`
    case 'heal':
      if (endsManualMode(command, names)) return 'leave manual mode'
      return `heal ${command.fault === undefined ? 'everything' : faultName(command.fault, names)}`
  }
}

/** Converts a `heal` command to a restart if it ends a crash, or to a resume if it ends a pause. */
export function resolveHeal(command: Command, names: Names): Command {
  const fault = command.kind === 'heal' && command.fault !== undefined ? names.fault(command.fault) : null
  if (fault?.kind === 'crash') return { kind: 'restart', node: fault.node }
  return fault?.kind === 'pause' ? { kind: 'resume', node: fault.node } : command
}

function faultName(id: string, names: Names): string {
  const fault = names.fault(id)
  return fault === null ? id : `“${faultTitle(fault)}”`
}

function endsManualMode({ fault }: Extract<Command, { kind: 'heal' }>, names: Names): boolean {
  return fault !== undefined && names.fault(fault)?.kind === 'manual'
}

/** Formats the label of an active fault, such as "n1 crashed". */
export function faultTitle(command: Command): string {
  switch (command.kind) {
    case 'crash':
      return command.loseDisk === true ? `${command.node} crashed, disk lost` : `${command.node} crashed`
    case 'pause':
      return `${command.node} paused`
    case 'slow':
      return `${command.node} slow: ${milliseconds(command.serviceUs)} ms per event`
    case 'slowDisk':
      return `${command.node} slow disk: ${milliseconds(command.syncUs)} ms`
    case 'lyingDisk':
      return `${command.node} ignores fsync`
    case 'clock':
      return `${command.node} clock ${clockSkewText(command)}`
    case 'degrade':
      return `${command.node} ${command.name}`
    case 'cut':
      return cutTitle(command.name)
    case 'latency':
      return `latency ${latencyText(command.latency)} ${onLinks(command.links)}`
    case 'loss':
      return `loss ${percent(command.probability)} ${onLinks(command.links)}`
    case 'duplicate':
      return `duplicates ${percent(command.probability)} ${onLinks(command.links)}`
    case 'reorder':
      return `reorder ${percent(command.probability)} ${onLinks(command.links)}`
    case 'hold':
      return `messages held ${onLinks(command.links)}`
    case 'manual':
      return 'manual mode'
    default:
      return actionTitle(command)
  }
}

const CUT_TITLES: readonly (readonly [RegExp, string])[] = [
  [/^(\S+) alone(?: with the clients)?$/, '$1 cut off from the other servers'],
  [/^(\S+) hears nobody$/, '$1 cannot receive from the other servers'],
  [/^(.+) (?:hears nothing|hear nobody)$/, 'inbound traffic to $1 blocked'],
  [/^(.+) not heard$/, 'outbound traffic from $1 blocked'],
  [/^nobody hears (\S+)$/, '$1 cannot send to the other servers'],
  [/^(\S+) is the only bridge$/, 'two sides connected only through $1'],
  [/^every node sees another majority$/, 'each node reaches a different majority'],
  [/^(.+) against (.+)$/, '$1 cut off from $2'],
  [/^(\S+) to (\S+) cut$/, '$1 cannot send to $2'],
]

/**
 * Returns the display text for a network partition. The partition's name is part of the run's fingerprint (the hash of
 * its events), so generated names are reworded for display rather than changed at the source.
 */
export function cutTitle(name: string): string {
  const rule = CUT_TITLES.find(([pattern]) => pattern.test(name))
  return rule === undefined ? name : name.replace(...rule)
}

/** Returns the label to draw on a faulty link, or null if the command is not a link fault. */
export function linkFaultLabel(command: Command): string | null {
  switch (command.kind) {
    case 'latency':
      return `latency ${latencyText(command.latency)}`
    case 'loss':
      return `loss ${percent(command.probability)}`
    case 'duplicate':
      return `duplicates ${percent(command.probability)}`
    case 'reorder':
      return `reorder ${percent(command.probability)}`
    case 'hold':
      return 'held'
    default:
      return null
  }
}

/** Returns the short badge for a node fault other than a crash or pause, or null. */
export function nodeFaultBadge(command: Command): string | null {
  switch (command.kind) {
    case 'slow':
      return 'slow'
    case 'slowDisk':
      return 'slow disk'
    case 'lyingDisk':
      return 'ignores fsync'
    case 'clock':
      return `clock ${clockSkewText(command)}`
    case 'degrade':
      return command.name
    default:
      return null
  }
}

/** Summarizes a fault's impact: "12 messages lost, 3 writes lost", or "no effect on this run". */
export function effectText(command: Command, impact: FaultImpact, isSampled = false): string {
  // The engine has no impact counts for manual mode, or for a `degrade` fault, which acts inside the node.
  if (command.kind === 'degrade' || command.kind === 'manual') return 'active'
  const { readings = 0 } = impact
  const parts = (['messages', 'timers', 'writes'] as const)
    .filter((what) => impact[what] > 0)
    .map((what) => impactCountText(command, what, impact[what]))
  if (readings > 0) parts.push(`read the wrong time ${readings === 1 ? 'once' : `${readings} times`}`)
  return parts.length === 0 ? 'no effect on this run' : parts.join(', ') + (isSampled ? ' in the sample' : '')
}

/** Formats one impact count, such as "12 messages lost". */
export function impactCountText(
  command: Command,
  what: Exclude<keyof FaultImpact, 'readings'>,
  count: number,
): string {
  const fate = { messages: messageFate, timers: timerFate, writes: writeFate }[what](command)
  const noun = count === 1 ? what.slice(0, -1) : what
  // These are not clients' writes, which the outcome counts.
  return `${count} ${what === 'writes' ? 'disk ' : ''}${noun} ${fate}`
}

function messageFate(command: Command): string {
  switch (command.kind) {
    // Avoid the word "delayed", because the new latency may be lower than usual.
    case 'latency':
      return 'at this latency'
    case 'slow':
    case 'slowDisk':
    case 'reorder':
    case 'pause':
      return 'delayed'
    case 'duplicate':
      return 'duplicated'
    case 'hold':
      return 'held'
    case 'message':
      return ACT_FATES[command.act]
    default:
      return 'lost'
  }
}

const ACT_FATES: Readonly<Record<MessageAct, string>> = {
  drop: 'lost',
  hold: 'held',
  deliver: 'delivered',
  duplicate: 'duplicated',
}

function timerFate({ kind }: Command): string {
  if (kind === 'crash') return 'cancelled'
  return kind === 'align' ? 'aligned' : 'delayed'
}

function writeFate({ kind }: Command): string {
  if (kind === 'slowDisk') return 'delayed'
  return kind === 'lyingDisk' ? 'not persisted by fsync' : 'lost'
}

/** Describes a client or operator command in the third person, such as "writes x=7" or "runs COMMIT". */
function orderPredicate(order: Order, names: Names): string {
  const own = names.order(order) ?? (['read', 'write'].includes(order.name) ? orderText(order) : null)
  return own?.replace(/^\w+/, '$&s') ?? `receives the command “${orderText(order)}”`
}

/**
 * Formats a client or operator command without system-specific wording, such as "write x=7", "read x at n1" or
 * "timeout".
 */
function orderText({ name, key, value, to, by, voters, hasPriority: _, ...rest }: Order): string {
  const about = key === undefined ? value : value === undefined ? key : `${key}=${value}`
  const others = Object.values(rest).filter((part) => typeof part !== 'object')
  const where = to === undefined ? undefined : `at ${to}`
  return [
    name,
    about,
    ...others,
    by && `by ${by}`,
    voters && `the voters to ${[voters].flat().join(', ')}`,
    where,
  ]
    .filter((part) => part !== undefined)
    .join(' ')
}

function clockSkewText({
  offsetUs,
  driftPpm,
}: {
  readonly offsetUs: number
  readonly driftPpm: number
}): string {
  const offset = offsetUs === 0 ? null : `${offsetUs > 0 ? '+' : ''}${milliseconds(offsetUs)} ms`
  const drift = driftPpm === 0 ? null : `${Math.abs(driftPpm) / 10_000}% ${driftPpm > 0 ? 'fast' : 'slow'}`
  return [offset, drift].filter((part) => part !== null).join(', ') || 'in sync'
}

function latencyText(latency: Distribution): string {
  switch (latency.kind) {
    case 'constant':
      return `${milliseconds(latency.us)} ms`
    case 'uniform':
      return `${milliseconds(latency.minUs)}–${milliseconds(latency.maxUs)} ms`
    case 'exponential':
      return `${milliseconds(latency.meanUs)} ms on average`
    case 'lognormal':
      return `about ${milliseconds(latency.medianUs)} ms`
    case 'bimodal':
      return `${milliseconds(latency.fastUs)} ms, ${percent(latency.slowShare)} up to ${milliseconds(typicalMaxUs(latency))} ms`
    case 'pareto':
      return `at least ${milliseconds((latency.plusUs ?? 0) + latency.minUs)} ms`
    case 'mixture':
      return `${percent(latency.share)} ${latencyText(latency.first)}, otherwise ${latencyText(latency.second)}`
  }
}

function onLinks(links: Links): string {
  if (links === 'all') return 'everywhere'
  const nodes = [...new Set(links.flat())]
  if (links.length === 1) return `${links[0]![0]}→${links[0]![1]}`
  if (nodes.length === 2) return `between ${nodes[0]} and ${nodes[1]}`
  const [from, to] = [0, 1].map((end) => [...new Set(links.map((link) => link[end]!))])
  if (from!.length === 1 || to!.length === 1) return `from ${listNodes(from!)} to ${listNodes(to!)}`
  const hub = nodes.find((node) => links.every((link) => link.includes(node)))
  if (hub === undefined) return `on ${links.length} links`
  return hub.endsWith('s') ? `on the links of ${hub}` : `on ${hub}’s links`
}

function percent(share: number): string {
  return `${Math.round(share * 1000) / 10}%`
}
