// "Watch it" on each drill that a starting design fails: the side panel agrees with the scorecard.

import { expect, test } from 'vitest'
import { CHALLENGES } from '../../sims/load/challenges/index.ts'
import { sim } from '../../sims/load/sim.ts'
import { createLocalLab } from '../../src/lab/remote/local.ts'
import { addDrillResult } from '../../src/lab/tools/grade/drillAccount.ts'
import { findGradedDrill, identifyRun } from '../../src/ui/state/hooks/useGradedDrill.ts'
import { IS_LONG } from '../effort.ts'
import { briefOf, grade } from '../sims/load/grading.ts'

/** No fault, a traffic change, orphaned writes, and requests that miss the deadline but are still pending. */
const SAMPLE = {
  'load/api-gateway': /Measured on requests sent from 1.0 s to \S+ s, except those that failed/,
  'load/job-queue': /The drill set traffic to 100 req\/s/,
  'load/orders': /whole run.*made stock faulty.*Missed the target/,
  'load/singleton-job': /from 6.5 s \(4 s into the drill\) to 16.5 s. No reply within 2 s counts as an error/,
}

async function watchFailures(id: string) {
  const { requirements } = await grade(id, (await briefOf(id)).start)
  const failed = requirements.filter(({ status, watch }) => status === 'failed' && watch !== null)
  return Promise.all(
    failed.map(async (requirement) => {
      const lab = createLocalLab([sim])
      const state = await lab.open(requirement.watch!.link)
      const moment = { row: state.frame.row, atUs: state.frame.atUs }
      const drill = { requirement, moment, runKey: identifyRun(state), design: { link: '', kept: null } }
      return { lab, drill, account: addDrillResult(await lab.account(), drill) }
    }),
  )
}

test.each(Object.keys(IS_LONG ? CHALLENGES : SAMPLE))('%s', { timeout: 60_000 }, async (id) => {
  const watched = await watchFailures(id)
  const panels = watched.map(({ drill: { requirement }, account: { actions, miss } }) => {
    const { method, explanation, watch } = requirement
    expect(miss).toMatchObject({ explanation, atUs: Math.round(watch!.atMs * 1000) })
    // A race can break an invariant before the drill's first fault, which is then not listed yet.
    const { added } = watch!.document
    if (added.length === 0 || added[0]!.atUs <= miss!.atUs) expect(actions.length > 0).toBe(added.length > 0)
    for (const { text } of actions)
      expect(text.replace(/“[\w ]+” traffic/g, 'traffic')).toMatch(/^The drill [^()“→]+$/)
    const lines = actions.flatMap((action) => [action, ...action.consequences]).map(({ text }) => text)
    expect(lines.join()).not.toMatch(/No (request failed|additional harm|client was)/)
    // The run opens inside the measured window, or while its last requests finish.
    const times = [...method!.matchAll(/(?:from|to|at) (\d+\.\d) s/g)].map(([, s]) => Number(s) * 1e6)
    expect(miss!.atUs).toBeGreaterThanOrEqual(times.length > 1 ? times[0]! : 0)
    expect(miss!.atUs).toBeLessThan(times.at(-1)! + 2_100_000)
    return [method, ...lines, miss!.text].join(' ')
  })
  expect(panels.join('\n')).toMatch(SAMPLE[id as keyof typeof SAMPLE] ?? /Missed the target/)
})

test('the result applies at any playhead, but not to a changed run', async () => {
  const { lab, drill } = (await watchFailures('load/singleton-job'))[0]!
  expect(findGradedDrill(drill, await lab.seek({ us: 3_000_000 }))).toBe(drill)
  expect(findGradedDrill(drill, await lab.inject({ kind: 'restart', node: 'runner' }))).toBeNull()
  expect((await lab.account()).actions.map(({ text }) => text)).toEqual([
    'The drill crashed runner',
    'You restarted runner',
  ])
  expect(findGradedDrill(drill, await lab.undo())).toBe(drill)
  expect(findGradedDrill(drill, await lab.setSeed('9'))).toBeNull()
})
