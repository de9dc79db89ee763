// Describes an action as a sentence in the past tense: "You crashed the leader, n1".

import type { WorldSpec } from '../../../engine/worldSpec.ts'
import { listNodes } from '../../../kit/account/reachability.ts'
import type { AccountWords } from '../../../kit/account/words.ts'
import type { Command, Order } from '../../../kit/engineTypes.ts'
import { joinWithAnd } from '../../../kit/explain/obstacles.ts'
import { milliseconds } from '../../../kit/system/words.ts'
import { findActor } from '../../run/words/actor.ts'
import { cutTitle, interventionSentence, type Names, resolveHeal } from '../../run/words/titles.ts'
import type { Action } from './actions.ts'
import { pastOf } from './pastTense.ts'

export interface ActionContext {
  readonly words: AccountWords
  readonly names: Names
  readonly isRequest: boolean
  readonly isOtherCutActive: boolean
  /** True if the user has also sent a request through another client. */
  readonly hasOtherClient: boolean
  readonly nodes: WorldSpec['nodes']
  /** The names of the server processes. */
  readonly servers: readonly string[]
  /** Each node's role just before the action, by node id. */
  readonly roles: ReadonlyMap<string, string>
  /** The nodes that were already down. */
  readonly down: readonly string[]
}

type Cut = Extract<Command, { kind: 'cut' }>

const MAX_PHRASES = 3
const OWNER = /\S+’s/

export function describeAction(action: Action, context: ActionContext): string {
  const commands = action.interventions.map((each) => resolveHeal(each.do, context.names))
  const first = commands[0]!
  const client = action.isRequest && first.kind === 'tell' ? first.node : null
  const phrases = shorten([...new Set(commands.map((command) => describeAmong(command, commands, context)))])
  const named =
    phrases.length > MAX_PHRASES ? [phrases[0]!, `made ${phrases.length - 1} more changes`] : phrases
  const doer = findActor(action.id, action.isPlanned)
  if (doer === 'scenario' && client !== null) return `${client} ${joinWithAnd(named)}`
  return `${doer === 'you' ? 'You' : `The ${doer}`} ${joinWithAnd(named)}${client !== null && (context.words.namesClient || context.hasOtherClient) ? ` as ${client}` : ''}`
}

/** Says once what all phrases share: "set the latency on n1’s and n2’s links", or "cut the link A and the link B". */
function shorten(phrases: readonly string[]): readonly string[] {
  const isShared = (read: (phrase: string) => string) => new Set(phrases.map(read)).size === 1
  const [first, ...others] = phrases
  if (others.length === 0) return phrases
  if (isShared((each) => each.replace(OWNER, '')))
    return [first!.replace(OWNER, () => joinWithAnd(phrases.map((each) => OWNER.exec(each)![0])))]
  const verb = /^\w+ (?=the )/
  return isShared((each) => verb.exec(each)?.[0] ?? each)
    ? [first!, ...others.map((each) => each.replace(verb, ''))]
    : phrases
}

/**
 * Describes one command of an action. If several commands do the same thing to different nodes, they all produce the
 * same phrase, which lists all of those nodes.
 */
function describeAmong(command: Command, all: readonly Command[], context: ActionContext): string {
  if (command.kind === 'tell') return describeTell(command, context)
  if (command.kind === 'align') {
    const nodes = all.flatMap((each) =>
      each.kind === 'align' && each.timer === command.timer ? each.nodes : [],
    )
    return `set the ${command.timer} ${nodes.length === 1 ? 'timer' : 'timers'} of ${listNodes(nodes)}`
  }
  const degradation = describeDegradation(command, all, context)
  if (degradation !== null) return degradation
  if (!('node' in command)) return describeCommand(command, context)
  const shapeOf = (each: Command) => JSON.stringify({ ...each, node: '' })
  const nodes = [
    ...new Set(
      all.flatMap((each) => ('node' in each && shapeOf(each) === shapeOf(command) ? each.node : [])),
    ),
  ]
  const target = nameNodes(nodes, context)
  // A name with a role, such as "the leader, n1", needs a closing comma if the sentence continues.
  const inner = nodes.length === 1 && target.includes(',') ? `${target},` : target
  if (command.kind === 'crash' && command.loseDisk === true) {
    const disks = nodes.length === 1 ? 'disk' : 'disks'
    if (nodes.every((id) => context.down.includes(id))) return `wiped the ${disks} of ${target}`
    return `crashed ${inner} and wiped ${nodes.length === 1 ? 'its' : 'their'} ${disks}`
  }
  if (command.kind === 'clock' && command.offsetUs !== 0 && command.driftPpm === 0) {
    const offset = `${milliseconds(Math.abs(command.offsetUs))} ms ${command.offsetUs > 0 ? 'ahead' : 'behind'}`
    return `set ${nodes.length === 1 ? `${command.node}’s clock` : `the clocks of ${target}`} ${offset}`
  }
  const isSimple = ['crash', 'pause', 'restart', 'resume'].includes(command.kind)
  const text = toPast({ ...command, node: isSimple ? target : listNodes(nodes) }, context.names)
  return nodes.length === 1 ? text : text.replace(/ (.+)’s (disk|clock)\b/, ' the $2s of $1')
}

/** Describes the end of a `degrade` fault, and its start if the system has its own wording. */
function describeDegradation(
  command: Command,
  all: readonly Command[],
  { words, names }: ActionContext,
): string | null {
  const faultOf = (each: Command) =>
    each.kind === 'heal' && each.fault !== undefined ? names.fault(each.fault) : each
  const fault = faultOf(command)
  if (fault?.kind !== 'degrade') return null
  const nodes = all
    .filter(({ kind }) => kind === command.kind)
    .map(faultOf)
    .flatMap((each) => (each?.kind === 'degrade' && each.name === fault.name ? each.node : []))
  const isEnded = command.kind === 'heal'
  return (
    words.degradation?.(fault, listNodes(nodes), isEnded) ??
    (isEnded ? `restored ${listNodes(nodes)} to normal` : null)
  )
}

function describeTell({ order, node }: Extract<Command, { kind: 'tell' }>, context: ActionContext): string {
  const { words, names, isRequest } = context
  const phrase = names.order(order)
  if (phrase !== null) return isRequest ? inPastTense(phrase) : `told ${node} to ${phrase}`
  return words.order?.(order, node) ?? describeOrder(order, isRequest ? null : node)
}

/** Matches the name of a cut that blocks everything to, or everything from, one node. */
const ONE_WAY = /^(?:(\S+) hears nothing|(\S+) not heard)$/

function describeCommand(command: Command, context: ActionContext): string {
  if (command.kind === 'cut') return describeCut(command, context)
  const healed =
    command.kind === 'heal' && command.fault !== undefined ? context.names.fault(command.fault) : null
  if (healed?.kind === 'cut' && nameLink(healed) !== null) return `restored ${nameLink(healed)}`
  const [, deaf, mute] = (healed?.kind === 'cut' && ONE_WAY.exec(healed.name)) || []
  if (deaf ?? mute) return `unblocked the messages ${deaf ? 'to' : 'from'} ${deaf ?? mute}`
  if (healed?.kind === 'cut')
    return `healed the partition${context.isOtherCutActive ? ` “${cutTitle(healed.name)}”` : ''}`
  if (healed?.kind === 'clock') return `corrected ${healed.node}’s clock`
  if (healed?.kind === 'loss') return 'ended the message loss'
  if (healed?.kind === 'hold') return 'released the held messages'
  const text = toPast(command, context.names).replace(/(\S+)→(\S+)/, 'from $1 to $2')
  // Put quotes around a setting's chosen value, because its label can be a whole clause. Drop any trailing warning in
  // parentheses.
  const isChoice = command.kind === 'set' && typeof command.value === 'string'
  return isChoice ? text.replace(/” to (.*?)(?: \([^)]*\))?$/, '” to “$1”') : text
}

function describeCut({ name, links }: Cut, context: ActionContext): string {
  const side = /^(.+) cut off(?: from the others)?$/.exec(name)?.[1]
  if (side !== undefined) {
    const ids = side.split(/, | and /)
    return `cut off ${nameNodes(ids, context)}${ids.length > 1 ? ' from the rest' : ''}`
  }
  const [, deaf, mute] = ONE_WAY.exec(name) ?? []
  if (deaf ?? mute)
    return `blocked all messages ${deaf ? 'to' : 'from'} ${nameNodes([deaf ?? mute!], context)}`
  const link = nameLink({ links })
  return link === null ? `partitioned the network: ${cutTitle(name)}` : `cut ${link}`
}

/** Null if the cut involves more than two nodes. */
function nameLink({ links }: Pick<Cut, 'links'>): string | null {
  const ends = [...new Set(links.flat())]
  if (ends.length !== 2) return null
  return `the link ${links.length === 1 ? `from ${ends[0]} to ${ends[1]}` : `between ${joinWithAnd(ends)}`}`
}

function nameNodes(ids: readonly string[], { nodes, servers, roles }: ActionContext): string {
  const role = ids.length === 1 ? roles.get(ids[0]!) : undefined
  if (role !== undefined) return role.split(' ').includes(ids[0]!) ? role : `${role}, ${ids[0]}`
  if (ids.length === 1) return ids[0]!
  const region = nodes.find(({ id }) => id === ids[0])?.region
  const inside = nodes.filter((node) => region !== undefined && node.region === region)
  const isAll = (some: typeof nodes) => some.length === ids.length && some.every(({ id }) => ids.includes(id))
  if (isAll(inside)) return `every node in ${region}`
  if (isAll(inside.filter(({ process }) => servers.includes(process.name))))
    return `every server in ${region}`
  const [special, ...others] = ids.filter((id) => roles.has(id))
  const withRole = (id: string) => (id === special && others.length === 0 ? `${id} (${roles.get(id)})` : id)
  return listNodes(ids.map(withRole))
}

function describeOrder({ name, key, value, to }: Order, node: string | null): string {
  const place = to === undefined ? '' : ` at ${to}`
  if (name === 'write' && key !== undefined) return `wrote ${key}=${value}${place}`
  if (name === 'read' && key !== undefined) return `read ${key}${place}`
  if (name === 'append') return `appended ${value} to ${key}${place}`
  const command = `sent the command “${key === undefined ? name : `${name} ${key}`}”`
  return node === null ? command : `${command} to ${node}`
}

function toPast(command: Command, names: Names): string {
  return inPastTense(interventionSentence(command, 'you', names).slice('You '.length))
}

function inPastTense(phrase: string): string {
  return phrase.replace(/^\w+/, pastOf)
}
