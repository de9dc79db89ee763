// Chooses which callouts to show beside the cards, and places them. Callouts use only free space, so cards never move
// to make room for a callout.

import { cross, least, range, sort, sum } from 'd3-array'
import type { ClusterPicture, Decision, NodePicture } from '../../../kit/pictures/picture.ts'
import {
  type Box,
  centre,
  clampInto,
  distance,
  inflateBox,
  meetsBox,
  nearestIn,
  overlap,
  type Point,
} from '../shared/geometry.ts'
import { textWidth } from '../shared/textWidth.ts'
import { segmentsOf } from './outlines.ts'
import type { StagePlan } from './plan.ts'
import { findCrossing, type Route, touches } from './routes.ts'

export interface Callout {
  readonly node: string
  /** The node's name, on the top edge of the box. */
  readonly title: string
  /**
   * The callout's lines. `atUs` is the time of a decision, or null for a line that explains the node's current state.
   */
  readonly lines: readonly (Pick<Decision, 'text'> & { readonly atUs: number | null })[]
  readonly box: Box
  /**
   * The speech-bubble tail from the card to the callout's box. Empty if the card and the box are far apart, because a
   * long line would look like a network link.
   */
  readonly stem: readonly Point[]
}

interface Surroundings {
  /** The box of each card, including its tags. */
  readonly cards: ReadonlyMap<string, Box>
  readonly stage: Box
  readonly reserved: readonly Box[]
  /** The routes of the links. A callout covers a link only if there is no other room. */
  readonly routes: readonly Route[]
  /** Message arrows. Pass none during playback, or the callouts would move with every message. */
  readonly arrows?: readonly Route[]
  readonly walls: readonly Route[]
}

const MAX_CALLOUTS = 4
const MAX_LINES = 2
/** The maximum number of links that a callout may cover. The most important callout is exempt. */
const MAX_COVERED_LINKS = 8
const WIDTHS_PX = [250, 340, 180, 130]
const GAPS_PX = [8, 34, 70]
const MAX_STEM_PX = 110
const GRID_PX = 50
const WALL_HALF_WIDTH_PX = 5
/** Text metrics, which must match the `.stage-callout` styles. */
const TEXT = { px: 12, lineHeightPx: 15, paddingXPx: 7, paddingYPx: 4, gapPx: 3, titlePx: 12 }
export const TITLE_OVERHANG_PX = 8
/** The widest possible "… ago:" prefix on a decision line. It is used to measure the line's width. */
const AGE = '2.5 s ago:'
const COST = {
  arrow: 160,
  route: 12,
  wall: 220,
  beyondWall: 260,
  apart: 170,
  dropped: 150,
  width: 6,
  distance: 0.15,
}

/**
 * Caches the last placement. Placement takes a few milliseconds, and callouts change far less often than frames arrive.
 */
const latest = new WeakMap<StagePlan, { readonly key: string; readonly callouts: Callout[] }>()

export function calloutsOf(
  { nodes, links }: ClusterPicture,
  plan: StagePlan,
  cards: Surroundings['cards'],
  reserved: readonly Box[],
  arrows: readonly Route[],
): Callout[] {
  if (plan.density === 'tiny' || !nodes.some(({ reason, decisions }) => reason || decisions)) return []
  const key = JSON.stringify([
    nodes.map(listLines),
    [...cards.values()],
    reserved,
    arrows.map((route) => [route[0], route.at(-1)]),
  ])
  if (latest.get(plan)?.key !== key) {
    const routes = links.flatMap(({ a, b }) => (cards.has(a) && cards.has(b) ? [plan.route(a, b)] : []))
    const walls = plan.walls.flatMap(({ lines }) => lines)
    latest.set(plan, {
      key,
      callouts: placeCallouts(nodes, { cards, stage: plan.stage, reserved, routes, arrows, walls }),
    })
  }
  return latest.get(plan)!.callouts
}

export function placeCallouts(nodes: readonly NodePicture[], around: Surroundings): Callout[] {
  const taken = [...around.cards.values(), ...around.reserved]
  const callouts: Callout[] = []
  for (const { node, isRepeat } of byImportance(nodes)) {
    if (callouts.length === MAX_CALLOUTS) break
    const callout = place(node, taken, around, {
      maxCovered: callouts.length === 0 ? Infinity : MAX_COVERED_LINKS,
      mayStandApart: node.glyph !== 'client' && !isRepeat,
    })
    if (callout === null) continue
    callouts.push(callout)
    taken.push(inflateBox(callout.box, 3))
  }
  return callouts
}

function listLines({ reason, decisions = [] }: NodePicture): Callout['lines'] {
  return [...decisions, ...(reason ? [{ text: reason, atUs: null }] : [])].slice(-MAX_LINES)
}

/**
 * Sorts nodes by callout priority. Nodes with an ongoing condition come first, followed by nodes with recent decisions,
 * in order of the decisions' rank. Ties go to nodes marked `isBroken`. A node goes last if its text only repeats that
 * of an earlier node.
 */
function byImportance(nodes: readonly NodePicture[]): { node: NodePicture; isRepeat: boolean }[] {
  const explained = sort(
    nodes.filter(({ reason, decisions }) => reason || decisions),
    ({ reason, decisions = [] }) => (reason ? -1 : Math.min(...decisions.map(({ rank }) => rank))),
    ({ isBroken }) => !isBroken,
  )
  const kindsOf = ({ id, label = id, reason, decisions = [] }: NodePicture) =>
    [reason?.replaceAll(label, '') ?? [], decisions.map(({ rank }) => rank)].flat()
  const isNew = (node: NodePicture, i: number) =>
    kindsOf(node).some((kind) => explained.slice(0, i).every((other) => !kindsOf(other).includes(kind)))
  return sort(
    explained.map((node, i) => ({ node, isRepeat: !isNew(node, i) })),
    ({ isRepeat }) => isRepeat,
  )
}

interface Spot extends Omit<Callout, 'node' | 'title'> {
  readonly cost: number
}

/**
 * Places one callout, or returns null if there is no room. To cover fewer links, the callout may be moved away from its
 * card, or the older of its two lines of text may be dropped.
 */
function place(
  node: NodePicture,
  taken: readonly Box[],
  around: Surroundings,
  { maxCovered, mayStandApart }: { readonly maxCovered: number; readonly mayStandApart: boolean },
): Callout | null {
  const { cards, stage, routes, arrows = [], walls } = around
  const [card, all] = [cards.get(node.id)!, listLines(node)]
  const spots = all
    .map((_, dropped) => all.slice(dropped))
    .flatMap((lines) => [
      ...spotsBeside(card, lines, stage),
      ...(mayStandApart ? spotsApart(card, lines, stage) : []),
    ])
    .filter(({ box }) => taken.every((other) => overlap(box, other) === 0))
  const covered = (lines: readonly Route[], box: Box) => sum(lines, (route) => Number(touches(route, box)))
  const best = least(
    spots
      .map((spot) => ({ ...spot, links: covered(routes, spot.box) }))
      .filter(({ links }) => links <= maxCovered),
    ({ box, cost, lines, links }) =>
      cost +
      COST.arrow * covered(arrows, box) +
      COST.route * links +
      COST.wall * Number(touchesWall(walls, box)) +
      COST.beyondWall * Number(findCrossing([centre(card), centre(box)], walls) !== null) -
      COST.dropped * lines.length,
  )
  if (best === undefined) return null
  return { node: node.id, title: node.label ?? node.id, lines: best.lines, box: best.box, stem: best.stem }
}

export function touchesWall(walls: readonly Route[], box: Box): boolean {
  const padded = inflateBox(box, WALL_HALF_WIDTH_PX)
  return walls.some((line) => segmentsOf(line).some((segment) => meetsBox(segment, padded)))
}

export function listGridBoxes(w: number, h: number, stage: Box): Box[] {
  const steps = (roomPx: number) => range(0, roomPx + GRID_PX, GRID_PX)
  return cross(steps(stage.w - w), steps(stage.h - h), (x, y) => clampInto({ x, y, w, h }, stage))
}

function spotsApart(card: Box, lines: Callout['lines'], stage: Box): Spot[] {
  return WIDTHS_PX.flatMap((w, rank) => {
    const costOf = (box: Box) => COST.apart + spotCost(card, box, rank)
    const boxes = listGridBoxes(w, heightOf(lines, w), stage)
    return boxes.map((box) => ({ lines, box, stem: stemOf(card, box), cost: costOf(box) }))
  })
}

function spotsBeside(card: Box, lines: Callout['lines'], stage: Box): Spot[] {
  return WIDTHS_PX.flatMap((w, rank) => {
    const h = heightOf(lines, w)
    const xs = [card.x + (card.w - w) / 2, card.x, card.x + card.w - w, card.x + card.w - 40, card.x + 40 - w]
    const ys = [card.y + (card.h - h) / 2, card.y, card.y + card.h - h, card.y + card.h - 24, card.y + 24 - h]
    return GAPS_PX.flatMap((gap) =>
      [
        ...xs.flatMap((x) => [card.y - gap - h, card.y + card.h + gap].map((y) => ({ x, y }))),
        ...ys.flatMap((y) => [card.x - gap - w, card.x + card.w + gap].map((x) => ({ x, y }))),
      ].map((corner) => {
        const box = clampInto({ ...corner, w, h }, stage)
        return { lines, box, stem: stemOf(card, box), cost: gap + spotCost(card, box, rank) }
      }),
    )
  })
}

function stemOf(card: Box, box: Box): Point[] {
  const end = nearestIn(inflateBox(box, -TITLE_OVERHANG_PX), centre(card))
  const start = nearestIn(inflateBox(card, -4), end)
  return distance(start, end) > MAX_STEM_PX ? [] : [start, end]
}

function spotCost(card: Box, box: Box, widthRank: number): number {
  return COST.width * widthRank + COST.distance * distance(centre(box), centre(card))
}

export function heightOf(lines: Callout['lines'], widthPx: number): number {
  const rows = sum(lines, ({ text, atUs }) =>
    countRows(
      atUs === null ? splitWords(text) : [AGE, ...splitWords(inThePast(text))],
      widthPx - 2 * TEXT.paddingXPx,
    ),
  )
  return rows * TEXT.lineHeightPx + (lines.length - 1) * TEXT.gapPx + 2 * TEXT.paddingYPx + TEXT.titlePx
}

/** Splits a text where a line may break. A number stays with its unit. */
export function splitWords(text: string): string[] {
  return text.split(/ (?!(?:ms|s|req\/s)(?![\w’]))/)
}

/**
 * Replaces "ago" with "earlier". A decision is shown with its age, so a duration in the decision's text is relative to
 * the time of the decision, not to the current time.
 */
export function inThePast(text: string): string {
  return text.replace(/\bago\b/g, 'earlier')
}

function countRows(words: readonly string[], widthPx: number): number {
  let [rows, usedPx] = [1, 0]
  for (const word of words) {
    if (usedPx > 0 && usedPx + textWidth(word, TEXT.px) > widthPx) [rows, usedPx] = [rows + 1, 0]
    usedPx += textWidth(`${word} `, TEXT.px)
  }
  return rows
}
