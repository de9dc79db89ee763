// How many keys move when a node joins or leaves, and between which nodes.

import { type Family, joinWithAnd, MS, percent } from '../../../src/kit/index.ts'
import { movesOfLayouts } from '../protocol/layout.ts'
import { join, layoutAt, leave, viewOf } from '../scenarios/cluster.ts'
import type { HashingSystem, Story } from '../system.ts'
import { QUIET_STORE, STAGE, START_MS } from './setup.ts'

export interface Variables {
  readonly asks: 'share' | 'routes'
  readonly scheme: 'modulo' | 'ring'
  readonly tokens: number
  /** The number of nodes, including the one that joins or leaves. */
  readonly size: number
  readonly node: string
  readonly event: 'joins' | 'leaves'
}

const NAMES = [...'ABCDEFGH']
const SHARES = { 'About 1/8': 1 / 8, 'About 1/3': 1 / 3, 'About 2/3': 2 / 3, 'About 7/8': 7 / 8 }
const SHARE_TOLERANCE = 0.1

const listRoutes = (node: string) => ({
  one: `Only between ${node} and one other node`,
  several: `Only between ${node} and several other nodes`,
  others: `Also between nodes other than ${node}`,
})

export const keysMoved: Family<Variables, HashingSystem> = {
  id: 'hashing/keys-moved',
  version: 1,
  draw(random) {
    const asks = random.pick(['share', 'routes'] as const)
    const scheme = random.pick(
      asks === 'share' ? (['modulo', 'ring'] as const) : (['modulo', 'ring', 'ring'] as const),
    )
    // A node's share of the ring is predictable only if it has many virtual nodes.
    const tokens = random.pick(asks === 'share' ? [200] : [1, 100])
    const size = random.pick(asks === 'share' ? [3, 8] : [4, 5])
    const event = random.pick(['joins', 'leaves'] as const)
    // Removing another node from a mod N cluster would renumber the rest, which the question would have to explain.
    const index = event === 'leaves' && scheme === 'ring' ? random.integer(0, size - 1) : size - 1
    return { asks, scheme, tokens, size, node: NAMES[index]!, event }
  },
  build(variables) {
    const { asks, scheme, tokens, size, node, event } = variables
    const isJoin = event === 'joins'
    const nodes = NAMES.slice(0, size).map((id) =>
      isJoin && id === node ? `${id}:store(spare)` : `${id}:store`,
    )
    const positions = tokens === 1 ? 'one ring position' : `${tokens} virtual nodes`
    const rule = scheme === 'ring' ? `consistent hashing, with ${positions} each` : 'hash mod N'
    return {
      ...STAGE,
      // A share needs many keys. Routes are easier to follow with the twelve named ones.
      unusedNodes: ['dir', 'Alice'],
      topology: [...nodes, asks === 'share' ? 'dir' : 'dir(named)', 'Alice:client'].join(' + '),
      change: {
        settings: { ...QUIET_STORE, scheme, tokens, posts: 600, chunkKeys: 50, bytesPerSecond: 100_000_000 },
        add: [(isJoin ? join : leave)('change', START_MS, node)],
      },
      endMs: 500,
      given: `${isJoin ? size - 1 : size} nodes shard their keys by ${rule}. Node ${node} is about to ${isJoin ? 'join' : 'leave'}.`,
      question: asks === 'share' ? 'What share of the keys moves to another node?' : 'Where do keys move?',
      options: asks === 'share' ? Object.keys(SHARES) : Object.values(listRoutes(node)),
      reason: explain(variables),
    }
  },
  premise(story, { asks, tokens }) {
    const { moved, keys } = measureMoves(story)
    // A single key cannot show that virtual nodes spread the moves.
    const minMoved = tokens === 1 ? 1 : 2
    return (
      viewOf(story).was === null &&
      moved >= minMoved &&
      (asks === 'routes' || nameShare(moved / keys) !== undefined)
    )
  },
  measure(story) {
    const { moved, keys, flows } = measureMoves(story)
    const atUs = story.last('settles')!.atUs + 20 * MS
    if (viewOf(story).now.keys === undefined)
      return {
        answer: nameShare(moved / keys)!,
        says: `${moved} of ${keys} keys moved: ${percent(moved / keys)}%.`,
        atUs,
      }
    const { node } = story.first('wishes')!
    const routes = listRoutes(node)
    const isOnlyWithNode = flows.every(({ from, to }) => from === node || to === node)
    return {
      answer: !isOnlyWithNode ? routes.others : flows.length === 1 ? routes.one : routes.several,
      says: `${moved} of ${keys} keys moved: ${joinWithAnd(flows.map(({ from, to }) => `${from}→${to}`).sort())}.`,
      atUs,
    }
  },
}

function measureMoves(story: Story) {
  return movesOfLayouts(layoutAt(story, story.at(STAGE.askMs * MS))!, viewOf(story).now)
}

function nameShare(share: number): string | undefined {
  return Object.entries(SHARES).find(([, value]) => Math.abs(share - value) < SHARE_TOLERANCE)?.[0]
}

function explain({ asks, scheme, tokens, size, node, event }: Variables): string {
  if (scheme === 'modulo')
    return `A key stays only if its hash has the same remainder mod ${size - 1} and mod ${size}, which is 1 hash in ${size}. Hash mod N reshuffles the rest across all the nodes.`
  if (asks === 'share')
    return `Consistent hashing moves only the keys that ${node} ${event === 'joins' ? 'takes over' : 'owned'}. Virtual nodes keep that close to its fair share, which is 1/${size} with ${size} nodes.`
  const action = event === 'joins' ? 'takes keys from' : 'hands its keys to'
  return tokens === 1
    ? `With one ring position, ${node} has a single arc, so it ${action} only the next node clockwise. Virtual nodes would spread that work.`
    : `With virtual nodes, ${node} has ${tokens} small arcs, so it ${action} many different neighbors. Consistent hashing leaves every other arc alone.`
}
