// The replay of a failure shows the events that its verdict rests on.

import { expect, test } from 'vitest'
import { readRun } from '../../../../src/document/links/link.ts'
import { exerciseOf, grade, SIMS } from './grading.ts'
import { WRONG } from './wrong.ts'

async function replay(name: string, source: string) {
  const { found, text } = await grade(name, source)
  const { story } = (await readRun(found!.walkthrough, SIMS)).document
  return { text, steps: story!.steps.map(({ say }) => say).join('\n') }
}

test('a missing value is followed from its broadcast to the lost message', { timeout: 60_000 }, async () => {
  const { text, steps } = await replay('broadcast', exerciseOf('broadcast').starter)
  const [, node, value] = /(n\d) still lacks the value (\d+)/.exec(text)!
  expect(steps).toContain(`for “broadcast ${value}”`)
  expect(steps).toMatch(new RegExp(`to ${node} is lost`))
  expect(steps.match(/for “read”/g)).toHaveLength(1)
})

test('two leaders of one term are both shown winning', { timeout: 60_000 }, async () => {
  const { text, steps } = await replay(
    'leader-election',
    WRONG.find(({ mistake }) => mistake === 'votes twice')!.source,
  )
  const [, ...leaders] = /(n\d) and (n\d) both/.exec(text)!
  for (const leader of leaders)
    expect(steps).toMatch(new RegExp(`${leader} gets \\w+ from n\\d: role becomes leader`))
  expect(steps).not.toContain('status')
})
