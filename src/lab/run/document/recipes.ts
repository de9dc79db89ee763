// Immer recipes for the larger document edits, such as replacing the intervention list or changing the initial
// settings.

import { current, type Draft, produce } from 'immer'
import { designOf, designsOf } from '../../../design/support.ts'
import { type Place, placeOf, type RunDocument, versionOf } from '../../../document/document.ts'
import { isSameTopology, type TopologyPart } from '../../../document/line.ts'
import { sortInterventions } from '../../../engine/intervention.ts'
import type { World } from '../../../engine/world.ts'
import type { Intervention } from '../../../kit/engineTypes.ts'
import type { Scenario } from '../../../kit/story/scenario.ts'
import { startSettings } from '../../../kit/system/worldSpec.ts'
import { isSameJson } from '../../../kit/util/sameJson.ts'
import type { StartChange } from './checks.ts'
import { withChange, withoutContrast } from './contrast.ts'
import { loadTargetOf } from './liveCommands.ts'
import { remapInterventions } from './remapInterventions.ts'

/** Mutates the draft, or returns a replacement document. */
export type Recipe = (draft: Draft<RunDocument>) => undefined | Draft<RunDocument>

/** Applies a recipe directly, for callers without a session or undo history. */
export function applyRecipe(document: RunDocument, recipe: Recipe): RunDocument {
  return produce(document, recipe)
}

/**
 * Returns an edit that replaces the intervention list. An entry with the id of one of the scenario's own interventions
 * reschedules that intervention. All other entries become user interventions. The scenario's interventions listed in
 * `without` are removed.
 */
export function listRecipe(
  { scenario }: Place,
  list: readonly Intervention[],
  without: readonly string[],
): Recipe {
  const planned = new Map(scenario.interventions.map((one) => [one.id, one]))
  return (draft) => {
    draft.added = structuredClone(list.filter(({ id }) => !planned.has(id))) as never
    draft.planned = {}
    for (const { id, atUs, after } of list) {
      const stock = planned.get(id)
      if (stock === undefined || (stock.atUs === atUs && stock.after === after)) continue
      draft.planned[id] = { atUs, ...(after === undefined ? {} : { after }) }
    }
    for (const id of without) if (planned.has(id)) draft.planned[id] = null
    draft.disabled = draft.disabled.filter((id) => draft.added.some((one) => one.id === id))
  }
}

export function contrastRecipe(document: RunDocument, scenario: Scenario, isOn: boolean): Recipe {
  if (!isOn) return () => structuredClone(withoutContrast(document, scenario)) as never
  return () => withChange(document, scenario.contrast?.change ?? {}) as never
}

/** Replaces the design or cluster, and retains the interventions that still apply. */
export function topologyRecipe(
  place: Place,
  part: TopologyPart,
  renamed: Readonly<Record<string, string>> = {},
  isUnrelated = false,
): Recipe {
  return (draft) => {
    const before = current(draft)
    if (part.design !== undefined && isSameTopology(before, part)) return
    const change = {
      before: placeOf(place, before),
      after: placeOf(place, part),
      renamed: new Map(Object.entries(renamed)),
    }
    delete draft.line
    delete draft.grammar
    delete draft.design
    delete draft.startDesign
    Object.assign(draft, part)
    // A setting that the new text specifies, such as W=2, overrides the user's earlier choice.
    for (const [key, value] of Object.entries(change.after.scenario.settings))
      if (value !== change.before.scenario.settings[key])
        delete (draft.settings as Record<string, unknown>)[key]
    const planned = change.after.scenario.interventions.map(({ id }) => id)
    for (const id of Object.keys(draft.planned)) if (!planned.includes(id)) delete draft.planned[id]
    const kept = isUnrelated ? [] : foldLiveChanges(before.added, hasSameLoad(change.before, change.after))
    draft.added = remapInterventions(kept, change) as never
    draft.v = versionOf(draft)
    draft.disabled = draft.disabled.filter((id) => draft.added.some((one) => one.id === id))
  }
}

/** A restarted run has the design's changes from the start, and also the latest load, unless that is dropped. */
function foldLiveChanges(added: readonly Intervention[], keepsLoad: boolean): readonly Intervention[] {
  const latest = new Map(sortInterventions(added).map((each) => [loadTargetOf(each.do), each]))
  return added.flatMap((each) => {
    const target = loadTargetOf(each.do)
    if (target === null) return each.do.kind === 'reconfigure' ? [] : each
    return keepsLoad && latest.get(target) === each ? { id: each.id, atUs: 0, do: each.do } : []
  })
}

function hasSameLoad(...places: readonly [Place, Place]): boolean {
  const [a, b] = places.map(({ sim, scenario }) => {
    const nodes = scenario.topology.map(({ id, process, plan = {} }) => ({
      id,
      process,
      plan,
      ownPlan: plan,
    }))
    return designsOf(sim)?.measureLoads(nodes, designOf(scenario)?.slice ?? 1)
  })
  return isSameJson(a, b)
}

/** Returns the run of the latest design from the start, with the same faults. */
export function withRestart(stock: Place, document: RunDocument): RunDocument {
  const { design, startDesign } = document
  return design && startDesign ? produce(document, topologyRecipe(stock, { design })) : document
}

/** Like `withRestart`, but the latest load also applies from the start if the design has not changed. */
export function withLiveChangesFolded(stock: Place, document: RunDocument): RunDocument {
  if (document.startDesign) return withRestart(stock, document)
  const added = foldLiveChanges(document.added, true)
  if (isSameJson(added, document.added)) return document
  return {
    ...document,
    added,
    disabled: document.disabled.filter((id) => added.some((one) => one.id === id)),
  }
}

/** Changes the initial settings and disabled rules. Only settings that differ from the scenario's are stored. */
export function startRecipe({ sim, scenario }: Place, { settings = {}, broken }: StartChange): Recipe {
  const stock = startSettings(sim, scenario, {})
  return (draft) => {
    for (const [key, value] of Object.entries(settings)) {
      if (stock[key] === value) delete (draft.settings as Record<string, unknown>)[key]
      else (draft.settings as Record<string, unknown>)[key] = value
    }
    if (broken !== undefined) draft.broken = [...broken]
  }
}

export function withoutInterventions(document: RunDocument, removed: readonly Intervention[]): RunDocument {
  const ids = removed.map(({ id }) => id)
  const planned = ids.filter((id) => document.added.every((own) => own.id !== id))
  return {
    ...document,
    planned: { ...document.planned, ...Object.fromEntries(planned.map((id) => [id, null])) },
    added: document.added.filter(({ id }) => !ids.includes(id)),
  }
}

/** Removes the interventions that the world has not reached. */
export function withoutLater(document: RunDocument, world: World): RunDocument {
  return withoutInterventions(document, world.interventions.slice(world.nextIntervention))
}
