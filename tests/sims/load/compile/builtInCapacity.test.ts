// No built-in design that a stored run can omit takes a capacity from a default, so the defaults can change without
// changing its runs. Neither does a graded design.

import { expect, test } from 'vitest'
import { optionsInEffect } from '../../../../sims/load/compile/defaults.ts'
import { CHALLENGES } from '../../../../sims/load/grade/challenges/index.ts'
import { submitDesign } from '../../../../sims/load/grade/submit.ts'
import { moreScenarios } from '../../../../sims/load/lessons/more.ts'
import { families } from '../../../../sims/load/lessons/questions/index.ts'
import { sim } from '../../../../sims/load/sim.ts'
import type { Design } from '../../../../src/design/design.ts'
import { designOf } from '../../../../src/design/support.ts'
import { parseBoard } from '../../../../src/design/text/parse.ts'
import { DESIGN_SCENARIO, SHOP_SCENARIO } from '../../../../src/document/links/stockLink.ts'
import { registryWith } from '../../../../src/document/registry.ts'
import { createRandomSource } from '../../../../src/kit/chaos/random.ts'
import { buildDraw } from '../../../../src/lab/tools/questions/runs.ts'
import { need } from '../../../design/designs.ts'

const CAPACITY = ['workers', 'serviceUs', 'rateLimit']
/** Users start their own designs from these, so they have the defaults. */
const EXAMPLES = [DESIGN_SCENARIO, SHOP_SCENARIO]
const UNLIMITED = [undefined, 0]

const parse = (text: string): Design => need(parseBoard(text)).design

/** Lists the limits that the design's components have without stating them. */
function listDefaultLimits(design: Design): string[] {
  return design.components.flatMap((component) => {
    const { name, options } = component
    const values = optionsInEffect(component, { design, wires: [] })
    const isStated = (key: string) => key in options || (key === 'serviceUs' && 'capacity' in options)
    return CAPACITY.filter((key) => !isStated(key) && !UNLIMITED.includes(values[key] as number)).map(
      (key) => `${name}.${key}`,
    )
  })
}

test('lessons and prompts state their capacities', () => {
  const scenarios = [...sim.scenarios, ...moreScenarios].filter(({ id }) => !EXAMPLES.includes(id))
  for (const scenario of scenarios) {
    const omitted = (scenario.revision?.former as Design | undefined) ?? designOf(scenario)!
    expect(listDefaultLimits(omitted), scenario.id).toEqual([])
  }
})

test('questions state their capacities', async () => {
  for (const family of families) {
    const variables = family.draw(createRandomSource('1', family.id))
    const { document } = await buildDraw(registryWith([sim]), family, variables, '1')
    expect(listDefaultLimits(document.design!), family.id).toEqual([])
  }
})

test.each(Object.entries(CHALLENGES))('%s states the capacities of any submission', async (_, load) => {
  const { challenge } = await load()
  const answer = parse(challenge.answers[0]!.line)
  // Only a small model fixes a rate limit that the design leaves unset.
  const fixed = CAPACITY.filter((key) => key !== 'rateLimit' || challenge.sample === undefined)
  const components = answer.components.map((each) => {
    const options = Object.entries(each.options).filter(([key]) => !fixed.includes(key))
    return { ...each, options: Object.fromEntries(options) }
  })
  const unsized = { ...answer, components }
  expect(listDefaultLimits(unsized)).not.toEqual([])
  expect(listDefaultLimits(need(submitDesign(challenge, unsized)).design as Design)).toEqual([])
})
