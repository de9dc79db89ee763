// What the cards of a sharded store and of a cache tier must show.

import { keysOf, ownersOf, type View } from '../../sims/hashing/protocol/layout.ts'
import type { Disk, Rec } from '../../sims/hashing/protocol/state.ts'
import { sim } from '../../sims/hashing/sim.ts'
import type { PictureView } from '../../sims/hashing/system.ts'
import { testCards } from './checkCards.ts'
import type { Oracle, Value } from './oracle.ts'

const isOlder = (a: Rec, b: Rec | undefined) =>
  b !== undefined && (a.version < b.version || (a.version === b.version && a.tag < b.tag))

/** A wiped disk has no map, so the newest one says what it should hold. */
function mapOf(disk: Disk, { nodes, truth }: PictureView): View | undefined {
  if (disk.view !== null || truth.wipes === 0) return disk.view ?? undefined
  const maps = nodes.flatMap((node) => ('view' in node.disk ? (node.disk.view ?? []) : []))
  return maps.sort((a, b) => b.epoch - a.epoch)[0]
}

function heldItem(id: string, key: string, rec: Rec, { now, was }: View, { truth }: PictureView): Value {
  const isLeaving = was !== null && !ownersOf(now, key).includes(id)
  const owners = ownersOf(isLeaving ? was : now, key)
  const heir = isLeaving && ownersOf(now, key).find((node) => !owners.includes(node))
  const isStale = isOlder(rec, truth.acked[key]?.rec) || !owners.includes(id)
  return {
    text: heir ? `${key}→${heir}` : key,
    state: isStale ? 'stale' : owners[0] === id && !isLeaving ? 'committed' : undefined,
  }
}

function absentItem(id: string, key: string, { was }: View, { nodes, truth }: PictureView): Value {
  const isAnywhere = nodes.some((node) => node.process === 'store' && key in node.disk.data)
  if (!isAnywhere && (truth.firstKeyLoss !== null || key in truth.acked)) return { text: key, state: 'lost' }
  const sources = was === null ? [] : ownersOf(was, key)
  return { text: sources.length === 1 && sources[0] !== id ? `${key}←${sources[0]}` : key, state: 'pending' }
}

function storeCard(id: string, disk: Disk, view: PictureView): ReturnType<Oracle> {
  const map = mapOf(disk, view)
  const held = Object.entries(disk.data).map(([key, rec]) => heldItem(id, key, rec, map!, view))
  const absent = (map ? [...new Set([...keysOf(map.now), ...Object.keys(view.truth.acked)])] : [])
    .filter((key) => !(key in disk.data) && ownersOf(map!.now, key).includes(id))
    .map((key) => absentItem(id, key, map!, view))
  const isGivingUp = Object.keys(disk.data).some(
    (key) => map!.was !== null && !ownersOf(map!.now, key).includes(id),
  )
  const onDisk =
    absent.length === 0 || isGivingUp ? held.length : `${held.length} of ${held.length + absent.length}`
  if (view.nodes.some(({ plan }) => plan.keys))
    return { 'on disk': onDisk, keys: { items: [...held, ...absent] } }
  const stays = Object.keys(disk.data).map((key) => ownersOf(map!.now, key).includes(id))
  const replicas = held.filter((item, i) => stays[i] && typeof item === 'object' && !item.state).length
  return { 'on disk': onDisk, map: disk.view?.epoch ?? null, 'as replica': replicas }
}

const oracle: Oracle = ({ id, process, disk, memory }, view) => {
  if (process === 'store') return storeCard(id, disk, view as PictureView)
  if (process === 'database') return { requests: memory?.served ?? null }
  if (process === 'cache')
    return {
      'in memory': memory && Object.keys(memory.entries).length,
      hits: memory?.hits ?? null,
      misses: memory && memory.reads - memory.hits,
    }
  if (process !== 'directory') return {}
  const map: View | null = disk.view
  return {
    map: map?.epoch ?? null,
    members: map?.now.members.length ?? null,
    'copies per key': map && Math.min(map.now.copies, map.now.members.length),
  }
}

testCards(sim, oracle, [
  { scenario: 'hashing/sandbox' },
  { scenario: 'hashing/sandbox', settings: { copies: 3, tokens: 6 } },
  { scenario: 'hashing/sandbox', settings: { scheme: 'modulo', copies: 2 } },
  { scenario: 'hashing/own', settings: { posts: 20, scheme: 'directory' } },
  { scenario: 'hashing/cache-dies', settings: { workloadEveryUs: 80_000 } },
])
