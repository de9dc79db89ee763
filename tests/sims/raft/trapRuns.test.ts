// The short run of each trap: with its rule all holds, without it the named guarantee breaks, and both are told in full.

import { describe, expect, test } from 'vitest'
import { moreScenarios } from '../../../sims/raft/scenarios/more.ts'
import { trapScenarios } from '../../../sims/raft/scenarios/traps/index.ts'
import { at } from '../../../sims/raft/scenarios/traps/schedule.ts'
import { sim } from '../../../sims/raft/sim.ts'
import { traps } from '../../../sims/raft/traps.ts'
import { switchLink } from '../../../src/document/links/stockLink.ts'
import type { Beat, Story } from '../../../src/kit/story/scenario.ts'
import { createLocalLab } from '../../../src/lab/remote/local.ts'
import { switchesOf } from '../../../src/lab/session/cards.ts'
import { told } from '../running.ts'

const SEEDS = Array.from({ length: Number(process.env.SEEDS ?? 4) }, (_, i) => String(i + 1))
const MAX_WORDS = 25

function saidOf(beats: readonly Beat[], story: Story): readonly Beat[] {
  return beats.filter(({ at }) => at(story) !== null)
}

test('every trap has a short run or a story that throws its switch', () => {
  const shown = moreScenarios.flatMap(switchesOf)
  expect(traps.filter(({ id }) => !shown.includes(id))).toEqual([])
})

describe.each(trapScenarios)('$showsRule', (scenario) => {
  const { beats, interventions } = scenario
  const rule = sim.rules.find(({ id }) => id === scenario.showsRule)!
  const right = beats.filter(({ isForChangedRuns }) => isForChangedRuns !== true)
  const wrong = beats.filter(({ isForChangedRuns }) => isForChangedRuns === true)

  test('with the rule, every guarantee holds and the right outcome is told', () => {
    for (const seed of SEEDS) {
      const { story } = told(sim, scenario, seed)
      expect(story.violations, seed).toEqual([])
      expect(saidOf(beats, story), seed).toEqual(right)
    }
  })

  test('without it, the right outcome is missing, the guarantee breaks, and it is told how', () => {
    for (const seed of SEEDS) {
      const { story } = told(sim, scenario, seed, scenario.contrast!.change)
      // The right steps are hidden by the switch and the violation. Their events must be missing, too.
      expect(right.at(-1)!.at({ ...story, follows: () => true, violations: [] }), seed).toBeNull()
      expect(
        story.violations.map(({ invariant }) => invariant),
        seed,
      ).toContain(rule.breaks)
      expect(saidOf(wrong, story), seed).toEqual(wrong)
    }
  })

  test('the guarantee also breaks if the switch is thrown where the run opens', () => {
    const add = [at(240, { kind: 'rule', rule: rule.id, broken: true })]
    const { violations } = told(sim, scenario, scenario.seed, { add }).story
    expect(violations.map(({ invariant }) => invariant)).toContain(rule.breaks)
  })

  test('without its schedule, only the opening is told', () => {
    const without = interventions.map(({ id }) => id).filter((id) => id !== 'timeout-139')
    expect(saidOf(beats, told(sim, scenario, scenario.seed, { without }).story)).toEqual([beats[0]])
  })

  test('the link of its switch has a step where the guarantee breaks, and all steps can be read and drawn', async () => {
    const lab = createLocalLab([{ ...sim, scenarios: [scenario] }])
    const { isContrast, run } = await lab.open(switchLink(scenario.id, rule.id))
    const { violations } = told(sim, scenario, scenario.seed, { rules: [rule.id] }).story
    expect(isContrast).toBe(true)
    expect(run.beats.find(({ say }) => say.includes('Guarantee violated'))?.row).toBe(
      violations.find(({ invariant }) => invariant === rule.breaks)!.row,
    )
    for (const isBroken of [true, false]) {
      const state = isBroken ? lab.getState() : await lab.contrast(false)
      for (const { row, say } of state.run.beats) {
        const { frame, trouble } = await lab.seek({ row })
        expect([trouble, frame.row]).toEqual([null, row])
        expect(say).not.toContain('{')
        expect(say + JSON.stringify(frame)).not.toMatch(/undefined|NaN|\[object/)
        expect(say.split(/[.?:] /).filter((one) => one.split(' ').length > MAX_WORDS)).toEqual([])
      }
    }
  })
})
