// The sandbox's context menus for nodes, links and messages, and the command that each tool runs on those targets.

import { group, range } from 'd3-array'
import { split } from '../../../kit/chaos/partitions.ts'
import type { Command, Link } from '../../../kit/engineTypes.ts'
import type { Frame, MenuItem, RunInfo } from '../../../lab/run/frame.ts'
import type { SandboxEdit } from '../../../lab/session/sandbox/picture.ts'
import { areCut, linksBetween, nodeOf } from '../../actions/names.ts'
import { listLinks, type StageItem, type StageLink } from '../../base/selectable.ts'
import type { ListedServer } from './listedServers.ts'
import { onMessage } from './moves.ts'

/** A menu entry. If `tool` is set, the toolbar's Crash or Slow tool also triggers this entry. */
export interface Choice {
  readonly title: string
  /** Replaces the title before a server's name. */
  readonly verb?: string
  /** The real servers that the entry hits, if its node stands for several. */
  readonly standsFor?: string
  readonly tool?: 'crash' | 'slow'
  /** Set if the entry ends a fault. */
  readonly isRepair?: true
  readonly does: { readonly commands: readonly Command[] } | { readonly edit: SandboxEdit }
}

export interface Scene {
  readonly frame: Frame
  readonly run: RunInfo
  readonly latencyUs: number
}

/** Slowdowns scale with the network latency, so they are noticeable in a fast cluster and survivable in a slow one. */
const SLOW_NODE = { latencies: 2, minUs: 20_000 }
const SLOW_LINK = { latencies: 10, minUs: 200_000 }

function slowUs({ latencies, minUs }: typeof SLOW_NODE, { latencyUs }: Scene): number {
  return Math.max(minUs, Math.round((latencies * latencyUs) / 10_000) * 10_000)
}

function choice(title: string, command: Command, tool?: Choice['tool']): Choice {
  return { title, does: { commands: [command] }, ...(tool && { tool }) }
}

function heal(title: string, faults: readonly string[], tool?: Choice['tool']): Choice | null {
  const commands = faults.map((fault): Command => ({ kind: 'heal', fault }))
  return commands.length === 0 ? null : { title, does: { commands }, isRepair: true, ...(tool && { tool }) }
}

function restart(node: string): Choice {
  return { ...choice('Restart', { kind: 'restart', node }, 'crash'), isRepair: true }
}

export function findFaults(
  { frame, run }: Pick<Scene, 'frame' | 'run'>,
  matches: (command: Command) => boolean,
): string[] {
  const active = new Set(frame.faults.map(({ id }) => id))
  return run.interventions.filter((one) => active.has(one.id) && matches(one.do)).map(({ id }) => id)
}

export function partitionOf(frame: Frame, side: readonly string[]): Command | null {
  const links = linksBetween(frame, side, 'both')
  return areCut(frame, links) ? null : { kind: 'cut', name: split(side, []).name, links }
}

/**
 * Lists the menu entries for a node, link or message. If the target is a node, `items` holds the actions that the lab
 * offers for that node.
 */
export function listChoices(scene: Scene, target: StageItem, items: readonly MenuItem[]): readonly Choice[] {
  if (target.kind === 'link') return linkChoices(scene, target)
  if (target.kind === 'message') return messageChoices(scene, target.id)
  const own = items
    .filter(
      ({ command, choice, isNodeAction }) =>
        (isNodeAction || command.kind === 'tell') && choice === undefined,
    )
    .filter(({ id }) => id !== SYSTEM_SLOW)
    .map(({ title, command }) => choice(title, command))
  const timers = (scene.frame.manual?.timers ?? [])
    .filter(({ node }) => node === target.id)
    .map(({ node, name, title }) => choice(`Fire its ${title}`, { kind: 'timer', node, timer: name }))
  const isClient = nodeOf(scene.frame, target.id)?.glyph === 'client'
  return isClient
    ? [...own, ...timers, ...clientFaults(scene, target.id)]
    : [...timers, ...serverFaults(scene, target.id, items).map((each) => nameServers(each, items)), ...own]
}

function nameServers(entry: Choice, items: readonly MenuItem[]): Choice {
  const standsFor = items.find((item) => item.standsFor)?.standsFor
  const { title, verb = title, tool } = entry
  return standsFor && tool ? { ...entry, verb, standsFor, title: `${verb} ${standsFor}` } : entry
}

const MAX_LISTED_SERVERS = 6

/**
 * Shortens a long list to one server of each supporting role, and main servers from the first to the last. In a sampled
 * run, the first is the hottest shard and the last stands for ordinary ones.
 */
function pickServers<Server extends Pick<ListedServer, 'supportRole'>>(
  servers: readonly Server[],
): readonly Server[] {
  if (servers.length <= MAX_LISTED_SERVERS) return servers
  const byRole = group(servers, ({ supportRole }) => supportRole)
  const main = byRole.get(undefined) ?? byRole.get(servers[0]!.supportRole)!
  const supporting = [...byRole.values()].flatMap((same) => (same === main ? [] : same[0]!))
  const count = Math.min(main.length, MAX_LISTED_SERVERS - supporting.length)
  const step = (main.length - 1) / Math.max(1, count - 1)
  return [...range(count).map((i) => main[Math.round(i * step)]!), ...supporting]
}

/** Merges the tool entries of a component's servers: first for all that offer the same one, then for single ones. */
export function mergeChoices(
  servers: readonly (Omit<ListedServer, 'id'> & { readonly choices: readonly Choice[] })[],
): Choice[] {
  const entries = servers.flatMap(({ choices, ...server }) =>
    choices.flatMap((each) => (each.tool ? { ...server, ...each } : [])),
  )
  return [...group(entries, ({ tool, isRepair }) => `${tool} ${isRepair}`).values()].flatMap((same) => {
    const { title, verb = title, tool } = same[0]!
    const commands = same.flatMap(({ does }) => ('commands' in does ? does.commands : []))
    const isSampled = same.some(({ standsFor }) => standsFor)
    const [all, some] = isSampled
      ? ['all servers', 'the remaining servers']
      : [`all ${same.length}`, `${same.length} servers`]
    const who = same.length === servers.length ? all : some
    const nameOf = ({ name, standsFor }: (typeof same)[number]) =>
      standsFor ? `${standsFor} (${name})` : name
    return [
      ...(same.length > 1 ? [{ title: `${verb} ${who}`, tool: tool!, does: { commands } }] : []),
      ...pickServers(same).map((one) => ({ ...one, title: `${verb} ${nameOf(one)}` })),
    ]
  })
}

/** The menu item id of a system's own slowdown action. Only systems that model service time provide one. */
const SYSTEM_SLOW = 'slower'

/**
 * Returns the faults for a client. Database sessions are the only clients that can be crashed, which is instructive
 * because a session may hold locks. The database figure draws no links, so the action that slows a session's link is in
 * the session's own menu.
 */
function clientFaults(scene: Scene, node: string): Choice[] {
  const { database } = scene.frame
  if (nodeOf(scene.frame, node)?.status === 'crashed') return [restart(node)]
  if (database === undefined) return isolationChoices(scene, node)
  const slow = linkChoices(scene, { kind: 'link', a: node, b: database.node }).filter(
    ({ tool }) => tool === 'slow',
  )
  return [choice('Crash', { kind: 'crash', node }, 'crash'), ...isolationChoices(scene, node), ...slow]
}

function serverFaults(scene: Scene, node: string, items: readonly MenuItem[]): Choice[] {
  const status = nodeOf(scene.frame, node)?.status
  if (status === 'crashed') return [restart(node)]
  const isSlowing = (command: Command) =>
    (command.kind === 'slow' || (command.kind === 'degrade' && SYSTEM_SLOW in command.plan)) &&
    command.node === node
  const slow: Command = items.find(({ id }) => id === SYSTEM_SLOW)?.command ?? {
    kind: 'slow',
    node,
    serviceUs: slowUs(SLOW_NODE, scene),
  }
  const skews = findFaults(scene, (command) => command.kind === 'clock' && command.node === node)
  const speedUp = heal('Restore its speed', findFaults(scene, isSlowing), 'slow')
  const correction = heal('Correct its clock', skews)
  return [
    choice('Crash', { kind: 'crash', node }, 'crash'),
    status === 'paused'
      ? choice('Resume', { kind: 'resume', node })
      : choice('Pause', { kind: 'pause', node }),
    ...isolationChoices(scene, node),
    speedUp ? { ...speedUp, verb: 'Restore the speed of' } : choice('Slow down', slow, 'slow'),
    ...oneWayCuts(scene, node),
    ...items
      .filter(({ id }) => id === 'crash-disk')
      .map(({ command }) => choice('Crash and wipe its disk', command)),
    ...(correction ? [correction] : []),
  ]
}

function oneWayCuts({ frame }: Scene, node: string): Choice[] {
  const cuts = [
    {
      direction: 'incoming',
      name: `${node} hears nothing`,
      links: linksBetween(frame, [node], 'in'),
    },
    {
      direction: 'outgoing',
      name: `${node} not heard`,
      links: linksBetween(frame, [node], 'out'),
    },
  ]
  return cuts.flatMap(({ direction, name, links }) => {
    const faults = frame.cluster.walls.filter((wall) => wall.isOneWay && String(wall.links) === String(links))
    const healing = heal(
      `Unblock ${direction} messages`,
      faults.map(({ fault }) => fault),
    )
    return (
      healing ??
      (areCut(frame, links) ? [] : choice(`Block ${direction} messages`, { kind: 'cut', name, links }))
    )
  })
}

function isolationChoices({ frame }: Scene, node: string): Choice[] {
  const walls = frame.cluster.walls.filter(
    ({ sides, isOneWay }) => !isOneWay && sides.some((side) => side.join() === node),
  )
  const cut = partitionOf(frame, [node])
  const healing = heal(
    'Reconnect',
    walls.map(({ fault }) => fault),
  )
  return healing ? [healing] : cut ? [choice('Cut off', cut)] : []
}

function linkChoices(scene: Scene, target: StageLink): Choice[] {
  const { a, b } = target
  const { both: links, forth, back } = listLinks(target)
  const covers = (others: readonly Link[] | 'all') =>
    others !== 'all' && others.some((link) => links.some(([from, to]) => link[0] === from && link[1] === to))
  const cuts = scene.frame.cluster.walls.filter((wall) => covers(wall.links)).map(({ fault }) => fault)
  const delays = findFaults(scene, (command) => command.kind === 'latency' && covers(command.links))
  const healing = heal('Heal', cuts, 'crash')
  if (healing !== null) return [healing]
  const us = slowUs(SLOW_LINK, scene)
  return [
    choice('Cut the link', { kind: 'cut', name: `${a}–${b} cut`, links }, 'crash'),
    choice(`Cut only ${a} → ${b}`, { kind: 'cut', name: `${a}→${b} cut`, links: forth }),
    choice(`Cut only ${b} → ${a}`, { kind: 'cut', name: `${b}→${a} cut`, links: back }),
    heal('Restore the link’s speed', delays, 'slow') ??
      choice(
        `Slow the link to ${us / 1000} ms`,
        { kind: 'latency', links, latency: { kind: 'constant', us } },
        'slow',
      ),
  ]
}

export function findMessage({ cluster }: Frame, id: number) {
  const arrow = cluster.arrows?.find((each) => each.id === id)
  if (arrow !== undefined) return { ...arrow, isLost: arrow.fate === 'lost' }
  const flight = cluster.flights.find((each) => each.id === id)
  return flight && { ...flight, caption: flight.label, isLost: flight.lost !== null }
}

/** A message's arrow is drawn over its link, so the message's menu also includes the link's entries. */
function messageChoices(scene: Scene, id: number): Choice[] {
  const message = findMessage(scene.frame, id)
  if (message === undefined) return []
  const link = linkChoices(scene, { kind: 'link', a: message.from, b: message.to })
  if (message.isLost) return link
  const waiting = scene.frame.manual?.messages.find((each) => each.id === id)
  if (waiting)
    return [
      ...(waiting.isCut ? [] : [choice('Deliver', onMessage('deliver', waiting))]),
      choice('Drop', onMessage('drop', waiting), 'crash'),
      choice('Duplicate', onMessage('duplicate', waiting)),
      ...link,
    ]
  const delayUs = slowUs(SLOW_LINK, scene)
  return [
    { title: 'Drop the message', tool: 'crash', does: { edit: { kind: 'message', id, delayUs: 'drop' } } },
    {
      title: `Delay it by ${delayUs / 1000} ms`,
      tool: 'slow',
      does: { edit: { kind: 'message', id, delayUs } },
    },
    ...link,
  ]
}
