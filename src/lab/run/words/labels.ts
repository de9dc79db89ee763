// Shows a design's components under the names that the user typed. Systems write their sentences with identifiers,
// because labels are not part of a run.

import { designOf } from '../../../design/support.ts'
import { titleOf } from '../../../design/title.ts'
import type { Place } from '../../../document/document.ts'
import type { Scenario } from '../../../kit/story/scenario.ts'
import { mapProse } from './prose.ts'

const IDENTIFIER = /[\p{L}\p{N}_]+(?:-[\p{L}\p{N}_]+)*/gu

type Labels = ReadonlyMap<string, string>

const labelsByScenario = new WeakMap<Scenario, Labels>()

/** Replaces identifiers with labels, in a sentence or in the prose fields of JSON data. Apply it only once. */
export function applyLabels<T>(place: Place, value: T): T {
  const { scenario } = place
  if (scenario.design === undefined) return value
  if (!labelsByScenario.has(scenario)) labelsByScenario.set(scenario, collectLabels(place))
  const labels = labelsByScenario.get(scenario)!
  return labels.size === 0
    ? value
    : mapProse(value, (text) => text.replace(IDENTIFIER, (word) => labels.get(word) ?? word))
}

function collectLabels({ sim, scenario }: Place): Labels {
  // An identifier such as "queue" is left alone, because a sentence may use it as an ordinary word.
  const words = new Set(Object.values(sim.words.notes).join(' ').match(IDENTIFIER))
  const { components } = designOf(scenario)!
  const named = [
    ...components.map(({ name, label }) => ({ id: name, label: label && titleOf(label) })),
    ...scenario.topology,
  ]
  return new Map(
    named.flatMap(({ id, label }) => (label === undefined || words.has(id) ? [] : [[id, label]])),
  )
}
