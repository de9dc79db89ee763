// A store's card: the keys on its disk and those that it lacks, by name or as counts.

import {
  counted,
  counterPart,
  type DrawnNode,
  type Hue,
  type NodeId,
  type PartValue,
  PLAIN,
  percent,
  queuePart,
} from '../../../src/kit/index.ts'
import { isMember, type Layout, placementOf } from '../protocol/layout.ts'
import { isRing, ringShares } from '../protocol/placement/ring.ts'
import type { NodeView } from '../system.ts'
import { COPY_STATES, type Copy, type CopyState, listCopies } from './copies.ts'
import { describeStoreStatus, type Surroundings } from './status.ts'

export interface StoreContext extends Surroundings {
  readonly hue: Hue
  /** Lines for the names of keys; 0 where keys are only counted. */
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
    ...PLAIN,
    glyph: 'participant',
    letter: 'S',
    hue: context.hue,
    role,
    value: shortKeyCount(held),
    caption: node.memory === null ? 'crashed' : isSpare ? 'not a member' : counted(held, 'key'),
    detail: describeStoreStatus(node, copies, context),
    isBroken: copies.some(({ state }) => state === 'lost'),
    ...(isSpare && { isOutside: true }),
    ...drawKeys(node, copies, held, context),
  }
}

/** At most eight characters fit on a tiny card. */
export function shortKeyCount(keys: number): string {
  return keys < 1_000 ? counted(keys, 'key') : String(keys)
}

function drawKeys(
  { disk }: NodeView<'store'>,
  copies: readonly Copy[],
  held: number,
  { keyLines, hue }: StoreContext,
): Pick<DrawnNode, 'headline' | 'parts'> {
  const onDisk = counterPart('on disk', held < copies.length ? `${held} of ${copies.length}` : held)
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

function describeRole({ id, disk: { view, hasLeft } }: NodeView<'store'>, latestEpoch: number): string {
  if (view === null) return 'shard'
  const [isIn, wasIn] = [isMember(view.now, id), isMember(view.was ?? view.now, id)]
  if (isIn && wasIn) return hasLeft ? 'leaving' : describeMember(view.now, id, view.epoch < latestEpoch)
  if (wasIn) return hasLeft ? 'leaving' : 'removed'
  return isIn || !hasLeft ? 'joining' : 'spare'
}

/** Whatever most decides which keys the member gets. */
function describeMember(layout: Layout, id: NodeId, isOutdated: boolean): string {
  const index = layout.members.findIndex((member) => member.id === id)
  const { weight, domain, shard } = layout.members[index]!
  if (shard !== undefined) return `shard ${shard}`
  if (weight !== 1) return `weight ${weight}`
  const [widest, , host] = domain.split('/')
  // Failure domains matter only to replicas. A full path is "zone/rack/host", with a bare name for the zone.
  if (widest !== id && layout.copies > 1) return host === undefined ? widest! : `zone ${widest}`
  const placement = placementOf(layout)
  // A share from an outdated map would not add up with the others.
  return isRing(placement) && !isOutdated
    ? `${percent(ringShares(placement)[index]!) || '<1'}% of ring`
    : 'shard'
}
