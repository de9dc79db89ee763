// A storage node's card, which lists or counts the keys on its disk and the keys that it lacks.

import {
  counterPart,
  type DrawnNode,
  type Hue,
  type NodeId,
  type PartValue,
  PLAIN_NODE,
  percent,
  pluralize,
  queuePart,
} from '../../../src/kit/index.ts'
import { isMember, type Layout, ownersOf, placementOf } from '../protocol/layout.ts'
import { isRing, ringShares } from '../protocol/placement/ring.ts'
import type { NodeView } from '../system.ts'
import { COPY_STATES, type Copy, type CopyState, listCopies } from './copies.ts'
import { describeStoreStatus, type Surroundings } from './status.ts'

export interface StoreContext extends Surroundings {
  readonly hue: Hue
  /** The number of card lines for listing keys, or 0 if keys are only counted. */
  readonly keyLines: number
}

const MARKS: Readonly<Record<CopyState, Pick<PartValue, 'state'>>> = {
  lost: { state: 'lost' },
  missing: { state: 'pending' },
  incoming: { state: 'pending' },
  stale: { state: 'stale' },
  outgoing: {},
  primary: { state: 'committed' },
  replica: {},
  leftover: { state: 'stale' },
}

export function drawStore(node: NodeView<'store'>, context: StoreContext): DrawnNode {
  const copies = listCopies(node.id, node.disk, context.verdicts)
  const held = Object.keys(node.disk.data).length
  const role = describeRole(node, context.latestEpoch)
  const isSpare = role === 'spare' && copies.length === 0
  return {
    ...PLAIN_NODE,
    glyph: 'participant',
    letter: 'S',
    hue: context.hue,
    role,
    value: shortKeyCount(held),
    caption: node.memory === null ? 'crashed' : isSpare ? 'not a member' : pluralize(held, 'key'),
    detail: describeStoreStatus(node, copies, context) ?? describeWeight(node),
    isBroken: copies.some(({ state }) => state === 'lost'),
    ...(isSpare && { isOutside: true }),
    ...drawKeys(node, copies, held, context),
  }
}

/** Formats a key count in at most eight characters, which is all that fits on a tiny card. */
export function shortKeyCount(keys: number): string {
  return keys < 1_000 ? pluralize(keys, 'key') : String(keys)
}

function drawKeys(
  { id, disk }: NodeView<'store'>,
  copies: readonly Copy[],
  held: number,
  { keyLines, hue }: StoreContext,
): Pick<DrawnNode, 'headline' | 'parts'> {
  // Omit the total key count while the node is also handing off keys, because the total would exceed the number of keys
  // that the node will ever own.
  const isShort = held < copies.length && !isGivingUpKeys(id, disk)
  const onDisk = counterPart('on disk', isShort ? `${held} of ${copies.length}` : held)
  if (keyLines === 0) {
    const replicas = copies.filter(({ state }) => state === 'replica').length
    return {
      headline: counterPart('map', disk.view?.epoch),
      parts: [onDisk, counterPart('as replica', replicas)],
    }
  }
  const items = COPY_STATES.flatMap((state) => copies.filter((copy) => copy.state === state)).map(
    ({ key, state, from, to }) => ({
      text: from ? `${key}←${from}` : to ? `${key}→${to}` : key,
      hue,
      ...MARKS[state],
    }),
  )
  return { headline: onDisk, parts: [queuePart('keys', keyLines, items)] }
}

function isGivingUpKeys(id: NodeId, { view, data }: NodeView<'store'>['disk']): boolean {
  return view?.was != null && Object.keys(data).some((key) => !ownersOf(view.now, key).includes(id))
}

function describeRole({ id, disk: { view, hasLeft } }: NodeView<'store'>, latestEpoch: number): string {
  if (view === null) return 'shard'
  const [isIn, wasIn] = [isMember(view.now, id), isMember(view.was ?? view.now, id)]
  if (isIn && wasIn) return hasLeft ? 'leaving' : describeMember(view.now, id, view.epoch < latestEpoch)
  if (wasIn) return hasLeft ? 'leaving' : 'removed'
  return isIn || !hasLeft ? 'joining' : 'spare'
}

/**
 * Returns a member's role label. The label shows the attribute that most affects which keys the member gets: its shard,
 * weight, failure domain or ring share.
 */
function describeMember(layout: Layout, id: NodeId, isOutdated: boolean): string {
  const index = layout.members.findIndex((member) => member.id === id)
  const { domain, shard } = layout.members[index]!
  if (shard !== undefined) return `shard ${shard}`
  const [widest, , host] = domain.split('/')
  // Show the failure domain only if keys are replicated. In a full "zone/rack/host" path, the zone is a bare name, so
  // prefix it with the word "zone".
  if (widest !== id && layout.copies > 1) return host === undefined ? widest! : `zone ${widest}`
  const placement = placementOf(layout)
  // Omit the ring share if the node's map is outdated, because the percentages on all cards would not add up to 100%.
  return isRing(placement) && !isOutdated
    ? `${percent(ringShares(placement)[index]!) || '<1'}% of ring`
    : 'shard'
}

function describeWeight({ id, disk: { view } }: NodeView<'store'>): string | null {
  const weight = view?.now.members.find((member) => member.id === id)?.weight ?? 1
  return weight === 1 ? null : `weight ${weight}: aims for ${weight}× the keys`
}
