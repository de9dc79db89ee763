// What a board shows: the text and size of its cards, notes, frames and connections.

import type { Group } from '../../../design/canvas.ts'
import { countPlaced, locationOf } from '../../../design/canvasEdits.ts'
import { databaseOf, failoverUsOf } from '../../../design/database.ts'
import {
  type Component,
  type Design,
  findComponent,
  fullLabelOf,
  type Options,
} from '../../../design/design.ts'
import { isQueueKind, type Kind, nounOf } from '../../../design/kinds.ts'
import { isProduct, kindOfName, parseKind } from '../../../design/kindWords.ts'
import { formatQuantity } from '../../../design/options/quantity.ts'
import { findProduct } from '../../../design/products/catalog.ts'
import { hasBrokers, streamOptionsOf } from '../../../design/stream.ts'
import { formatTitle } from '../flow/graph.ts'
import type { Box } from '../shared/geometry.ts'
import { LINE_PX, measureLines, TEXT_PX, TITLE_PX, wrapText } from './text.ts'

export interface Card extends Box {
  readonly type: 'component'
  readonly key: string
  readonly name: string
  readonly kind: Kind
  readonly noun: string
  readonly label: string
  /** The label with the number of servers or shards. */
  readonly title: string
  readonly titleLines: readonly string[]
  /** Null if there is no product, or the title already names it. */
  readonly product: string | null
  /** It has no product, although its name could be that of one. */
  readonly isGeneric: boolean
  /** The lines under the title: product, replication and regions. */
  readonly details: readonly string[]
  /** A large card has a headline figure above its status line. */
  readonly isLarge: boolean
}

export interface NoteBox extends Box {
  readonly type: 'note'
  readonly key: string
  readonly text: string
  readonly lines: readonly string[]
}

export interface Frame extends Box, Omit<Group, 'bounds'> {
  readonly type: 'frame'
  readonly key: string
  /** Says whether the members' servers run here. Empty for a plain group. */
  readonly status: string
  readonly canPlace: boolean
}

export type Item = Card | NoteBox | Frame

export interface Arrangement {
  readonly cards: readonly Card[]
  readonly notes: readonly NoteBox[]
  readonly frames: readonly Frame[]
}

export interface Link {
  readonly from: string
  readonly to: string
  /** An implied call is made by the simulation, but is not a connection of the design. */
  readonly style: 'sync' | 'async' | 'implied'
  /** The timeout, retries and breaker, one per line. */
  readonly policies: readonly string[]
}

const CARD = { minTextPx: 94, maxTextPx: 136, paddingPx: 14 }
/** What a large card adds: its headline and meter, and wider margins. */
const LARGE_CARD = { minTextPx: 112, widthPx: 6, heightPx: 36 }
const STATUS_PX = 13
const WIDEST_GENERIC_LINE = 'generic · p99 888 ms'
const MAX_LARGE_CARDS = 9
export const NOTE = { minTextPx: 100, maxTextPx: 240, paddingPx: 10 }

/** Lists the items from back to front. */
export function listItems({ cards, notes, frames }: Arrangement): Item[] {
  return [...[...frames].sort((a, b) => b.w * b.h - a.w * a.h), ...notes, ...cards]
}

/** Even sizes keep both the center and the corners on whole pixels. */
const roundUpToEven = (px: number) => 2 * Math.ceil(px / 2)

export function hasLargeCards({ components }: Design): boolean {
  return components.length <= MAX_LARGE_CARDS
}

export function measureCard(component: Component, groups: readonly Group[], isLarge = false): Card {
  const { name, kind, count } = component
  const isStore = kind === 'store'
  const title = formatTitle(fullLabelOf(component), isStore ? databaseOf(component).shards : count, isStore)
  const titleLines = wrapText(title, CARD.maxTextPx, TITLE_PX, 4)
  const productTitle = (component.product && findProduct(component.product)?.title) || ''
  const isNamed = [productTitle, component.product ?? ''].some((word) =>
    title.toLowerCase().includes(word.toLowerCase()),
  )
  const product = isNamed ? null : productTitle
  const details = [
    product,
    isStore && describeReplication(component),
    hasBrokers(component) && `min ISR ${streamOptionsOf(component.options).minInsyncReplicas}`,
    describeFailover(component),
    describeRegions(component, groups),
    'managerRegion' in component.options && `manager in ${component.options.managerRegion}`,
  ].flatMap((text) => (text ? wrapText(text, CARD.maxTextPx, TEXT_PX, 2) : []))
  const isGeneric = couldNameProduct(component)
  const textPx = Math.max(
    isGeneric ? measureLines([isLarge ? WIDEST_GENERIC_LINE : `generic ${nounOf(kind)}`], STATUS_PX) : 0,
    (isLarge ? LARGE_CARD : CARD).minTextPx,
    measureLines(titleLines, TITLE_PX),
    measureLines(details),
  )
  return {
    type: 'component',
    key: `component ${name}`,
    label: fullLabelOf(component),
    noun: nounOf(kind),
    isGeneric,
    ...{ name, kind, title, titleLines, product, details, isLarge, x: 0, y: 0 },
    w: roundUpToEven(textPx + CARD.paddingPx + (isLarge ? LARGE_CARD.widthPx : 0)),
    h: roundUpToEven(
      (titleLines.length + details.length + 1) * LINE_PX +
        CARD.paddingPx +
        (isLarge ? LARGE_CARD.heightPx : 0),
    ),
  }
}

/** Nobody takes "db" or "Order service" for a product, but "FaunaDB" would seem to be simulated as one. */
function couldNameProduct(component: Component): boolean {
  const { kind, name, product } = component
  if (kind === 'users' || findProduct(product)) return false
  if (kind === 'service') return kindOfName(name) !== 'service' || isProduct(name)
  return parseKind(name) !== kind || isProduct(name)
}

function describeReplication(component: Component): string | null {
  const { replication } = databaseOf(component)
  const { count } = component
  if (replication.protocol === 'none') return null
  if (replication.protocol === 'raft') return `Raft, leader + ${count - 1}`
  if (replication.protocol === 'quorum') return `N=${replication.n}, R=${replication.r}, W=${replication.w}`
  return `${count - 1} ${component.options.replication} ${count === 2 ? 'replica' : 'replicas'}`
}

function describeFailover({ options }: Component): string | null {
  const us = options.brokers ? options.brokerSessionUs : failoverUsOf(options)
  return us ? `${formatQuantity('time', Number(us))} failover` : null
}

/** A card names its regions, unless the frame around it already does. */
function describeRegions({ name, placement }: Component, groups: readonly Group[]): string | null {
  const regions = placement.map(({ region }) => region).join(', ')
  const isFramed = groups.some(
    (group) => group.kind !== 'group' && group.members.includes(name) && locationOf(group) === regions,
  )
  return regions === '' || isFramed ? null : `in ${regions}`
}

export function measureNote(text: string, index: number): NoteBox {
  const lines = wrapText(text, NOTE.maxTextPx)
  const w = roundUpToEven(Math.max(NOTE.minTextPx, measureLines(lines)) + 2 * NOTE.paddingPx)
  const h = roundUpToEven(lines.length * LINE_PX + 2 * NOTE.paddingPx)
  return { type: 'note', key: `note ${index}`, text, lines, x: 0, y: 0, w, h }
}

export function describePlacement(design: Design, groups: readonly Group[], group: Group) {
  const { placed, total } = countPlaced(design, groups, group)
  const outside = design.components.filter(
    ({ name, placement }) =>
      !group.members.includes(name) && placement.some(({ region }) => region === locationOf(group)),
  )
  if (group.kind !== 'group' && outside.length > 0 && placed === total)
    return { status: `hosts ${outside.length} drawn outside`, canPlace: false }
  if (group.kind === 'group' || total === 0) return { status: '', canPlace: false }
  if (placed === total) return { status: 'servers run here', canPlace: false }
  return { status: placed === 0 ? 'drawing only' : `${placed} of ${total} run here`, canPlace: true }
}

/** Lists the design's connections, followed by those of the simulated `calls` that the design only implies. */
export function listLinks(design: Design, calls: readonly { from: string; to: string }[] = []): Link[] {
  const drawn = design.connections.map(({ from, to, isAsync, options }): Link => {
    const caller = findComponent(design, from)!
    const isDelivery = isQueueKind(caller.kind)
    const policies = isDelivery ? [] : listPolicies({ ...caller.options, ...options })
    return { from, to, style: isAsync || isDelivery ? 'async' : 'sync', policies }
  })
  const implied = calls.filter(({ from, to }) => !drawn.some((link) => link.from === from && link.to === to))
  return [...drawn, ...implied.map(({ from, to }): Link => ({ from, to, style: 'implied', policies: [] }))]
}

function listPolicies({ timeoutUs, retries, breakerThreshold }: Options): string[] {
  const ms = Number(timeoutUs) / 1000
  return [
    timeoutUs ? `timeout ${ms < 1000 ? `${ms} ms` : `${ms / 1000} s`}` : '',
    retries ? `${retries} ${retries === 1 ? 'retry' : 'retries'}` : '',
    breakerThreshold ? 'breaker' : '',
  ].filter(Boolean)
}
