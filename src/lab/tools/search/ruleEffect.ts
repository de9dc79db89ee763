// Finds the event at which a disabled rule would have acted, by running the same faults with and without the rule.

import { Trace } from '../../../engine/trace.ts'
import { createWorld } from '../../../engine/world.ts'
import { isSameJson } from '../../../kit/util/sameJson.ts'
import type { AccountLine } from '../../explain/account/picture.ts'
import { createInterventionLookup, narrate } from '../../run/words/narrate.ts'
import { listNodes } from './cluster.ts'
import type { FailingRun } from './replay.ts'
import { type Candidate, toSpec, withRulesRestored } from './schedule.ts'

/**
 * Returns the first event whose description differs between the run with the rules disabled and the run with the rules
 * restored. If the runs diverge without such an event, returns the first event that left a node in a different state or
 * sent different messages. Returns null if no rule had an effect.
 */
export function findRuleEffect(run: FailingRun): AccountLine | null {
  if (run.document.broken.length === 0) return null
  const [broken, restored] = [startTraced(run), startTraced(withRulesRestored(run))]
  let silent: AccountLine | null = null
  while (broken.world.rows < run.events && broken.world.step(run.endUs)) {
    const { row, nowUs: atUs } = broken.world
    const line = (text: string) => ({ text: `The disabled rule matters here: ${text}`, row, atUs })
    const said = broken.sentencesAt(row)
    const isSameEvent = restored.world.step(run.endUs) && broken.eventAt(row) === restored.eventAt(row)
    if (!isSameEvent) return silent ?? line(said[0]!)
    const expected = restored.sentencesAt(row)
    const actual = said.find((text) => !expected.includes(text))
    const instead = expected.find((text) => !said.includes(text))
    if (instead !== undefined)
      return { text: `${actual ?? said[0]}. With the rule enabled: ${instead}`, row, atUs }
    if (actual !== undefined) return line(actual)
    if (broken.world.fingerprint() !== restored.world.fingerprint()) return silent ?? line(said[0]!)
    if (silent === null && !isSameJson(broken.stateAfter(row), restored.stateAfter(row)))
      silent = line(said[0]!)
  }
  return silent
}

function startTraced(candidate: Candidate) {
  const { sim } = candidate.place
  const spec = toSpec(candidate)
  const trace = new Trace(listNodes(candidate.place).everyone)
  const world = createWorld(spec, { trace })
  const interventionOf = createInterventionLookup(spec.interventions, [])
  return {
    world,
    eventAt: (row: number) => `${trace.atUs(row)} ${trace.kind(row)} ${trace.node(row)}`,
    stateAfter: (row: number) => world.nodes[trace.node(row)]?.state ?? null,
    sentencesAt(row: number): string[] {
      const { text, also } = narrate({ sim, trace, landmarkOf: () => null, interventionOf }, row)
      return [text, ...also]
    },
  }
}
