// Lists what changes when text written for grammar version 1 is parsed with the latest grammar. The text itself is not
// modified.

import { designsOf } from '../../../design/support.ts'
import type { ScenarioNode } from '../../../kit/story/scenario.ts'
import type { Sim } from '../../../kit/system/sim.ts'
import { LATEST_GRAMMAR } from '../../../kit/topology/grammar.ts'
import type { Result } from '../../../kit/util/result.ts'
import { isSameJson } from '../../../kit/util/sameJson.ts'

/** Returns one sentence per change, or an error if the text cannot run under the latest grammar. */
export function listUpgradeChanges(
  sim: Sim,
  line: string,
  before: readonly ScenarioNode[],
): Result<readonly string[]> {
  const reading = sim.nodesOf!(line, LATEST_GRAMMAR)
  if (!reading.ok) return { ok: false, error: reading.error }
  const after = reading.value
  const titleOf = (process: string) =>
    sim.kit?.kinds.find(({ name }) => name === process)?.title.toLowerCase() ?? process
  const isIn = (nodes: readonly ScenarioNode[], id: string) => nodes.some((node) => node.id === id)
  const changes = after.flatMap(({ id, process, region, distancesUs = {} }) => {
    const old = before.find((node) => node.id === id)
    if (old === undefined) return [`${id} is added.`]
    if (old.process !== process)
      return [`${id} changes its kind from ${titleOf(old.process)} to ${titleOf(process)}.`]
    const added = Object.entries(distancesUs).filter(
      ([other]) => other > region! && old.distancesUs?.[other] === undefined,
    )
    return added.map(([other, us]) => `${region} and ${other} are ${us / 1000} ms apart.`)
  })
  const all = [
    ...before.filter(({ id }) => !isIn(after, id)).map(({ id }) => `${id} is removed.`),
    ...changes,
    ...(sim.kit?.hasPrimary && after[0]!.id !== before[0]!.id
      ? [`${after[0]!.id} starts as the primary.`]
      : []),
    ...(designsOf(sim)?.describeUpgrade(before, after) ?? []),
  ]
  const isUnexplained = all.length === 0 && !isSameJson(before, after)
  return {
    ok: true,
    value: isUnexplained ? ['Some options are read differently, so the run can change.'] : [...new Set(all)],
  }
}
