// Plans the edits that act on a running design at the playhead. Loaded on first use.

import { describeChange } from '../../design/describeChange.ts'
import type { Design } from '../../design/design.ts'
import { designOf, designsOf } from '../../design/support.ts'
import { nodesOf, type Place, type RunDocument, sampleOfRun } from '../../document/document.ts'
import { sortInterventions } from '../../engine/intervention.ts'
import type { World } from '../../engine/world.ts'
import type { Command, Intervention } from '../../kit/engineTypes.ts'
import { interventionsHere } from '../run/document/checks.ts'
import { loadTargetOf } from '../run/document/liveCommands.ts'
import { withoutInterventions } from '../run/document/recipes.ts'
import type { Recording } from '../run/recording/recording.ts'

/** A sample this many times coarser than the load needs leaves too few requests to measure. */
const TOO_COARSE = 10

export interface LiveEdit {
  readonly document: RunDocument
  /** The id of the new intervention, or null if the edit changes no node. */
  readonly focus: string | null
}

/** Returns an error message if the load cannot be set. */
export function planLoadChange(
  recording: Recording,
  world: World,
  value: number,
  flow: string | null,
): LiveEdit | string {
  const { sim, scenario } = recording.place
  const command = designsOf(sim)?.planLoad(world.nodes, designOf(scenario)?.slice ?? 1, value, flow)
  if (typeof command !== 'object') return command ?? 'this system has no load to set'
  const edit = supersede(recording, world, command)
  return typeof edit === 'string' ? edit : refineSample(recording.place, edit)
}

/** A run has one sample factor, which its highest load decides. So only removing an earlier peak makes the sample finer. */
function refineSample(place: Place, { document, focus }: LiveEdit): LiveEdit {
  const loads = sortInterventions(document.added).filter((each) => loadTargetOf(each.do) !== null)
  const latest = new Map(loads.map((each) => [loadTargetOf(each.do), each]))
  const earlier = loads.filter((each) => latest.get(loadTargetOf(each.do)) !== each)
  const refined = withoutInterventions(document, earlier)
  if (sampleOfRun(place, document) < TOO_COARSE * sampleOfRun(place, refined)) return { document, focus }
  const added = refined.added.map((each) =>
    each.id === focus && each.do.kind === 'plan'
      ? { ...each, do: { ...each.do, name: `${each.do.name}, and replay without the earlier peak` } }
      : each,
  )
  return { document: { ...refined, added }, focus }
}

/** Returns null if the edit needs a restart. Changes after the playhead are in the design, and so happen now too. */
export function planDesignChange(
  { place, document }: Recording,
  world: World,
  design: Design,
): LiveEdit | null {
  const latest = designOf(place.scenario)
  if (latest === undefined || world.isManual) return null
  const designs = designsOf(place.sim)!
  const { startDesign = latest } = document
  const { interventions, nextIntervention } = world
  const earlier = interventions
    .slice(0, nextIntervention)
    .flatMap((each) => (each.do.kind === 'reconfigure' ? each.do : []))
  const change = designs.planReconfiguration(startDesign, earlier, design)
  if (change === null) return null
  const ids = new Set([...Object.keys(world.indexOf), ...change.joins.map(({ id }) => id)])
  const outdated = interventions
    .slice(nextIntervention)
    .filter((each) => each.do.kind === 'reconfigure' || nodesOf(each.do).some((id) => !ids.has(id)))
  const base = { ...withoutInterventions(document, outdated), design, startDesign }
  if (change.plans.length === 0) return { document: base, focus: null }
  const moved = outdated.flatMap((each) => (each.do.kind === 'reconfigure' ? each.do.name : []))
  const name = joinChanges(describeChange(designs.describe(latest), designs.describe(design)), moved)
  const edit = append(place, base, world, { ...change, name })
  return typeof edit === 'string' ? null : edit
}

function joinChanges(own: string, moved: readonly string[]): string {
  if (moved.length === 0) return own
  return `${own}, and ${moved.length === 1 ? moved[0] : `${moved.length} later changes`}`
}

/**
 * Adds a change of the load. Later ones are dropped, or they would undo it as the run plays on. If the latest event is
 * one too, the command takes its place.
 */
function supersede({ place, document }: Recording, world: World, command: Command): LiveEdit | string {
  const { interventions, nextIntervention, nowUs, eventsAtNow } = world
  const isOwn = (each: Intervention) =>
    loadTargetOf(each.do) === loadTargetOf(command) && document.added.some(({ id }) => id === each.id)
  const base = withoutInterventions(document, interventions.slice(nextIntervention).filter(isOwn))
  const last = interventions[nextIntervention - 1]
  if (last?.atUs === nowUs && (last.after ?? 0) + 1 >= eventsAtNow && isOwn(last)) {
    const added = base.added.map((each) => (each.id === last.id ? { ...each, do: command } : each))
    return { document: { ...base, added }, focus: last.id }
  }
  return append(place, base, world, command)
}

function append(place: Place, base: RunDocument, world: World, command: Command): LiveEdit | string {
  const added = interventionsHere(place, base, world, [command])
  if (typeof added === 'string') return added
  return { document: { ...base, added: [...base.added, ...added] }, focus: added[0]!.id }
}
