// The working copy of a diagram, which the steps of an import refine in place.

import type { Notice } from '../../kit/topology/grammar.ts'
import { MAX_LABEL_LENGTH, type Options } from '../design.ts'
import type { DiagramEdge, DiagramNode } from './diagram.ts'
import type { ArrowGuess, ShapeRole } from './imported.ts'
import type { Meaning } from './vocabulary.ts'

export interface Part extends DiagramNode {
  role: ShapeRole
  meaning: Meaning | undefined
  reason: string
  isCertain: boolean
  /** Options that follow from the drawing, such as the number of replicas. */
  options: Options
  /** The number of boxes that were merged into this one, if they drew its servers. */
  count?: number
  mergedInto?: Part
}

export interface Link extends Pick<DiagramEdge, 'isDotted' | 'heads'> {
  readonly id: string
  readonly drawn: readonly [from: Part, to: Part]
  label: string
  /** The caller and the callee. If `isReversed` is set, the arrow was drawn the other way. */
  from: Part
  to: Part
  mode: ArrowGuess['mode']
  isReversed: boolean
  reason: string
  /** The arrow is from our own export, so no guess may change its mode or direction. */
  isExact: boolean
  /** The caller also consumes from the queue that it publishes to. */
  isMutual?: true
}

export interface Graph {
  parts: Part[]
  links: Link[]
  readonly notices: Notice[]
}

export const PUSH = /push|notif|socket|\b(?:wss?|sse|sms|e-?mail)\b|real.?time|broadcast|signalr/i
export const CAPTURES = /\bcdc\b|debezium|outbox (?:relay|poller|publisher)/i
export const UNLABELED = 'Unlabeled'

export function createPart(node: DiagramNode, role: ShapeRole = 'service'): Part {
  return {
    role,
    meaning: undefined,
    reason: '',
    isCertain: true,
    options: {},
    ...node,
    label: node.label || node.icon?.slice(0, MAX_LABEL_LENGTH) || UNLABELED,
  }
}

export function createLink(
  from: Part,
  to: Part,
  { label = '', isDotted = false, heads = 1 }: Partial<Pick<Link, 'label' | 'isDotted' | 'heads'>> = {},
): Link {
  const id = `${from.id} -> ${to.id}`
  return {
    id,
    drawn: [from, to],
    from,
    to,
    label,
    isDotted,
    heads,
    mode: 'sync',
    isReversed: false,
    reason: '',
    isExact: false,
  }
}

export const isStore = ({ role }: Part): boolean => role === 'store' || role === 'object-store'
export const isQueue = ({ role }: Part): boolean => role === 'queue' || role === 'log'
export const isData = (part: Part): boolean => isStore(part) || part.role === 'cache'
export const isUsers = ({ role }: Part): boolean => role === 'users'
export const isProxy = ({ role }: Part): boolean => ['balancer', 'gateway', 'cdn', 'limiter'].includes(role)
export const isTelemetry = ({ meaning }: Part): boolean => meaning === 'telemetry'
export const isActive = ({ mode }: Link): boolean => mode !== 'ignored'

export function linksFrom({ links }: Graph, part: Part): Link[] {
  return links.filter((link) => link.from === part && isActive(link))
}

export function linksTo({ links }: Graph, part: Part): Link[] {
  return links.filter((link) => link.to === part && isActive(link))
}

export const calleesOf = (graph: Graph, part: Part): Part[] => linksFrom(graph, part).map(({ to }) => to)
export const callersOf = (graph: Graph, part: Part): Part[] => linksTo(graph, part).map(({ from }) => from)

export function findOpposite({ links }: Graph, { from, to }: Link): Link | undefined {
  return links.find((link) => link.from === to && link.to === from && isActive(link))
}

export function reverse(link: Link, reason: string): void {
  Object.assign(link, { from: link.to, to: link.from, isReversed: !link.isReversed, reason })
}

export function setMode(link: Link, mode: Link['mode'], reason: string): void {
  Object.assign(link, { mode, reason })
}

export function mergeInto(graph: Graph, part: Part, target: Part, reason: string): void {
  for (const link of graph.links) {
    if (link.from === part) link.from = target
    if (link.to === part) link.to = target
  }
  graph.parts = graph.parts.filter((each) => each !== part)
  Object.assign(part, { mergedInto: target, reason })
}

export function survivorOf(part: Part): Part {
  return part.mergedInto ? survivorOf(part.mergedInto) : part
}

/** The number of steps from `starts` to everything that can be reached from them. */
export function measureDepths<T>(starts: readonly T[], next: (item: T) => readonly T[]): Map<T, number> {
  const depths = new Map(starts.map((start) => [start, 0]))
  for (const [item, depth] of depths)
    for (const other of next(item)) if (!depths.has(other)) depths.set(other, depth + 1)
  return depths
}

export function findReached(graph: Graph, starts = graph.parts.filter(isUsers)): Map<Part, number> {
  return measureDepths(starts, (part) => calleesOf(graph, part))
}
