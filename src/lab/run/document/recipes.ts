// Changes of the document that are more than a line: another list of interventions, another start.

import { current, type Draft, produce } from 'immer'
import { type Place, placeOf, type RunDocument, versionOf } from '../../../document/document.ts'
import { linePart } from '../../../document/line.ts'
import type { Intervention } from '../../../kit/engineTypes.ts'
import type { Scenario } from '../../../kit/story/scenario.ts'
import { startSettings } from '../../../kit/system/worldSpec.ts'
import type { Grammar } from '../../../kit/topology/grammar.ts'
import type { StartChange } from './checks.ts'
import { putContrast, withoutContrast } from './contrast.ts'
import { allFollowed } from './follow.ts'

/** Changes the draft, or gives a whole new document. */
export type Recipe = (draft: Draft<RunDocument>) => undefined | Draft<RunDocument>

/** For whoever has no session, and nothing to undo. */
export function applied(document: RunDocument, recipe: Recipe): RunDocument {
  return produce(document, recipe)
}

/** Those that are not planned are by hand; planned ones stand where the list has them, or are left out. */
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

/** The scenario's one thing changed, or taken back. */
export function contrastRecipe(document: RunDocument, scenario: Scenario, isOn: boolean): Recipe {
  if (!isOn) return () => structuredClone(withoutContrast(document, scenario)) as never
  return (draft) => {
    if (scenario.contrast !== undefined) putContrast(draft, scenario.contrast.change)
  }
}

/** Another system from the start on, with everything that can still be done to it. The scenario’s own line is not kept. */
export function lineRecipe(
  place: Place,
  line: string,
  grammar: Grammar,
  renamed: Readonly<Record<string, string>>,
): Recipe {
  const part = linePart(place, line, grammar)
  return (draft) => {
    const change = {
      before: placeOf(place, draft),
      after: placeOf(place, part),
      renamed: new Map(Object.entries(renamed)),
    }
    delete draft.line
    delete draft.grammar
    Object.assign(draft, part)
    draft.v = versionOf(draft)
    // A setting that the new line names, such as W=2, replaces the one that was chosen before.
    for (const [key, value] of Object.entries(change.after.scenario.settings))
      if (value !== change.before.scenario.settings[key])
        delete (draft.settings as Record<string, unknown>)[key]
    const planned = change.after.scenario.interventions.map(({ id }) => id)
    for (const id of Object.keys(draft.planned)) if (!planned.includes(id)) delete draft.planned[id]
    draft.added = allFollowed(current(draft).added, change) as never
    draft.disabled = draft.disabled.filter((id) => draft.added.some((one) => one.id === id))
  }
}

/** Of settings only the difference from the scenario's is kept. */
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
