// Layout hints for a story: which nodes communicate, and which groups of nodes the story's partitions separate. Both
// hints come from the unmodified story and its variant, so that nodes keep their positions across steps, variants and
// edits.

import { type Place, type RunDocument, specOfRun, stockDocument } from '../../../document/document.ts'
import type { LayoutHints, WallPicture } from '../../../kit/pictures/picture.ts'
import type { Scenario } from '../../../kit/story/scenario.ts'
import { withChange } from '../document/contrast.ts'
import { Timeline } from '../timeline/timeline.ts'
import { wallOf } from './walls.ts'

const MAX_ROWS = 2_000
const cache = new WeakMap<Scenario, LayoutHints>()
const originals = new WeakMap<Scenario, Place>()

/** Makes a modified copy of a scenario place its nodes as the original does. */
export function shareLayout(copy: Scenario, original: Place): void {
  originals.set(copy, original)
}

export function layoutHintsOf(given: Place): LayoutHints {
  const place = originals.get(given.scenario) ?? given
  const hints = cache.get(place.scenario) ?? { pairs: talkingPairs(place), partitions: partitionsOf(place) }
  cache.set(place.scenario, hints)
  return hints
}

/**
 * Layout hints for a sandbox. In a sandbox any server may take any role, so if two servers communicate, every pair of
 * servers of those two kinds is linked.
 */
export function sandboxHintsOf(place: Place): LayoutHints {
  const { pairs, partitions } = layoutHintsOf(place)
  const { sim, scenario } = place
  if (scenario.isOwn !== true) return { pairs, partitions }
  const processOf = new Map(scenario.topology.map(({ id, process }) => [id, process]))
  const kindOf = (pair: readonly string[]) => String(pair.map((id) => processOf.get(id)).sort())
  const kinds = new Set(pairs.map(kindOf))
  const servers = scenario.topology.filter(({ process }) => sim.servers.includes(process)).map(({ id }) => id)
  const clients = scenario.topology.map(({ id }) => id).filter((id) => !servers.includes(id))
  const hasMinority = servers.length > 4 && new Set(servers.map((id) => processOf.get(id))).size === 1
  const serverPairs = servers.flatMap((a, i) => servers.slice(i + 1).map((b) => [a, b] as const))
  return {
    pairs: [
      ...serverPairs.filter((pair) => kinds.has(kindOf(pair))),
      ...pairs.filter((pair) => pair.some((id) => !servers.includes(id))),
    ],
    partitions: hasMinority ? [...partitions, usualPartition(servers, clients)] : partitions,
  }
}

/**
 * Returns the two sides of the typical partition, which cuts off the first server (usually the leader) with one
 * follower and one client.
 */
function usualPartition(servers: readonly string[], clients: readonly string[]): WallPicture['sides'] {
  return [
    [...servers.slice(0, 2), ...clients.slice(0, 1)],
    [...servers.slice(2), ...clients.slice(1)],
  ]
}

function talkingPairs(place: Place): LayoutHints['pairs'] {
  const { contrast } = place.scenario
  const original = stockDocument(place)
  const variant = contrast ? [withChange(original, contrast.change)] : []
  const pairs = [original, ...variant].flatMap((document) => pairsIn(place, document))
  return [...new Map(pairs.map((pair) => [pair.join(' '), pair])).values()]
}

function pairsIn(place: Place, document: RunDocument): LayoutHints['pairs'] {
  const { sim, scenario } = place
  const timeline = new Timeline(specOfRun(place, document), sim.gauges)
  timeline.extendTo(scenario.durationUs, MAX_ROWS)
  const { trace } = timeline
  return Array.from({ length: trace.messages }, (_, id) => trace.messageAt(id))
    .filter(({ from, to }) => from !== to)
    .map(({ from, to }) => (from < to ? [from, to] : [to, from]))
}

function partitionsOf({ sim, scenario }: Place): LayoutHints['partitions'] {
  const isClient = (id: string) =>
    scenario.topology.some((node) => node.id === id && !sim.servers.includes(node.process))
  return [...scenario.interventions, ...(scenario.contrast?.change.add ?? [])].flatMap(({ do: command }) =>
    command.kind === 'cut' ? [wallOf('', command, isClient).sides] : [],
  )
}
