// What `netsplit check` says of an exported history is what the page says of the run, for every scenario as it stands.

import { expect, test } from 'vitest'
import { SIMS } from '../../../../src/app/registry.ts'
import { type Consistency, firstProblem, judge } from '../../../../src/check/judge.ts'
import { MODELS } from '../../../../src/check/models/models.ts'
import { type ReadHistory, readHistory } from '../../../../src/check/read/readHistory.ts'
import { exportRun } from '../../../../src/lab/explain/export/exportRun.ts'
import { judgementOf } from '../../../../src/lab/explain/verdicts/judgement.ts'
import { findSiblingReads } from '../../../../src/lab/explain/verdicts/siblings.ts'
import { isStory } from '../../../isStory.ts'
import { stockRun } from './runs.ts'

const PLACES = SIMS.flatMap((sim) => sim.scenarios.filter(isStory).map((scenario) => ({ sim, scenario })))
const WITH_SIBLINGS = ['quorum/conflict-at-heal', 'replication/conflict', 'multileader/concurrent']
const AS_ON_PAGE = { holds: 'holds', broken: 'broken', undecided: 'unknown' } as const

function readBack(text: string): ReadHistory | null {
  try {
    return readHistory(text, true)
  } catch (error) {
    expect(String(error)).toContain('nothing to check')
    return null
  }
}

/** One register that holds whatever is written to it, and nothing at first: all that Knossos knows of. */
function asKnossos(text: string): string {
  const { history } = readHistory(text, false)
  const isClosed = history.filter(
    ({ f, outcome, output }) => f !== 'read' || outcome !== 'ok' || output !== null,
  )
  expect(isClosed).toHaveLength(history.length)
  return AS_ON_PAGE[judge(history, { model: 'cas', consistency: 'linearizable' }).verdict]
}

const seen = { holds: 0, broken: 0, unknown: 0 }

test.each(PLACES.map((place) => [place.scenario.id, place] as const))('%s', (_id, place) => {
  const { recorded, world } = stockRun(place)
  const { verdicts } = judgementOf(place.sim, world)
  const read = readBack(exportRun(recorded, 'edn').text)
  if (read === null) {
    expect(new Set(verdicts.map(({ verdict }) => verdict))).toEqual(
      new Set(verdicts.length > 0 ? ['holds'] : []),
    )
    return
  }
  const forKnossos = exportRun(recorded, 'knossos').text
  if (!forKnossos.includes(' is left out: '))
    expect(asKnossos(forKnossos)).toBe(verdicts.find(({ id }) => id === 'linearizable')?.verdict)
  const { history, initialByKey } = read
  if (firstProblem(history, MODELS.kv) !== null) {
    expect(exportRun(recorded, 'edn').text).toMatch(/^; .* no model of netsplit check has: \w+/)
    expect(verdicts).toEqual([])
    return
  }
  // The page knows that a read returned siblings, and judges the weaker models without it. A file cannot say so.
  const siblingReads = findSiblingReads(history, Object.fromEntries(initialByKey))
  expect(siblingReads.length > 0).toBe(WITH_SIBLINGS.includes(place.scenario.id))
  for (const { id, verdict } of verdicts) {
    const isSingleCopy = id === 'linearizable' || id === 'sequential'
    const judged = history.filter((operation) => isSingleCopy || !siblingReads.includes(operation))
    const again = judge(judged, { model: 'kv', consistency: id as Consistency, initialByKey })
    expect(AS_ON_PAGE[again.verdict], id).toBe(verdict)
    seen[verdict]++
  }
})

test('some of them are broken', () => {
  expect(Math.min(seen.holds, seen.broken)).toBeGreaterThan(20)
})
