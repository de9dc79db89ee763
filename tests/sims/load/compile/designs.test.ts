// The interview prompts: each starting design works until a fault is injected, and released links keep their runs.

import { expect, test } from 'vitest'
import { designs } from '../../../../sims/load/lessons/prompts.ts'
import { sim } from '../../../../sims/load/sim.ts'
import { placeOf, type RunDocument, scenarioOf } from '../../../../src/document/document.ts'
import { readRun, writeFile, writeLink } from '../../../../src/document/links/link.ts'
import { stockLink } from '../../../../src/document/links/stockLink.ts'
import { createWorld } from '../../../../src/engine/world.ts'
import type { Scenario } from '../../../../src/kit/index.ts'
import { sentencesOf } from '../../../../src/kit/story/narration.ts'
import { defaultSettings, worldSpec } from '../../../../src/kit/system/worldSpec.ts'
import { told } from '../../running.ts'
import { briefOf } from '../grade/grading.ts'
import { memoryOf } from '../running.ts'

test('there is one for each of the 22 prompts', () => {
  expect(new Set(designs.map(({ id }) => id)).size).toBe(22)
})

test.each(designs)('$id works without faults, and has follow-up questions', async (scenario: Scenario) => {
  const world = createWorld(worldSpec(sim, scenario, '1', defaultSettings(sim), [], []))
  world.advanceTo(8_000_000)
  const users = scenario.topology
    .filter(({ process }) => process === 'users')
    .map(({ id }) => memoryOf(world, id))
  const failed = users.reduce((sum, memory) => sum + memory.failed, 0)
  const inTime = users.reduce((sum, memory) => sum + memory.inTime, 0)
  expect(inTime).toBeGreaterThan(30 * failed)
  expect(world.violations).toEqual([])
  if (scenario.isRetired) return
  const { guide } = await briefOf(scenario.id)
  expect((guide?.followUps ?? scenario.interview!.asks).length).toBeGreaterThanOrEqual(2)
})

test('the last step of a design reports the result of added load', () => {
  const scenario: Scenario = designs.find(({ id }) => id === 'load/url-shortener')!
  const add = [
    {
      id: 'load',
      atUs: 6_000_000,
      do: { kind: 'plan', name: 'users(1200/s)', nodes: ['users'], plan: { rate: 1200 } } as const,
    },
  ]
  const { story } = told(sim, scenario, scenario.seed, { add })
  expect(story.count('gaveUp')).toBeGreaterThan(500)
  expect(sentencesOf(scenario, story).at(-1)!.text).toContain(
    `and ${story.count('gaveUp').toLocaleString('en-US')} have failed`,
  )
})

/** Never regenerate these: a link without a grammar must give the run that it always gave. */
const RELEASED = {
  'url-shortener': '2c90167e850ce748',
  'rate-limiter': 'a0f19f4912e8fb24',
  notifications: '89a44e565a615d4a',
  chat: '01747df3364c5da8',
  photos: 'b9cfea9fe9896b1a',
  'news-feed': 'eafc998d40514548',
  'api-gateway': 'c4e89b7230289569',
  'job-queue': 'e483ff09f2e9b1b1',
  autocomplete: 'ff76f50d9170bf11',
  metrics: '19109ad3557d07f8',
  orders: 'e334f94390fb43a2',
  'ride-matching': '25746da1ed015631',
  video: '518699eb14cc4770',
  payments: '7073f7fe52adc04e',
  'home-page': '46cc569085a6dddf',
  'singleton-job': '07de7a753977c60e',
}

test.each(Object.entries(RELEASED))('%s keeps its released run in grammar 1', (name, fingerprint) => {
  const { scenario } = placeOf({ sim, scenario: designs.find(({ id }) => id === `load/${name}`)! }, {})
  expect(told(sim, scenario, scenario.seed).world.fingerprint()).toBe(fingerprint)
})

/** Never regenerate these either: the runs of the starting designs before they had a real product's size. */
const FORMER = {
  'rate-limiter': '01e411b5f1d4052f',
  notifications: '30af25e005b2ab77',
  photos: '3d9e0feab15c8aed',
  'api-gateway': '83cdfd77902b4813',
  'job-queue': 'e9a5e444ede5561e',
  autocomplete: 'a04dc55cd9c22eac',
  metrics: 'f1b2120f0f574254',
  video: '961b6dadadce09f8',
  'home-page': '6fc210ded61b39be',
  'singleton-job': '3808bc9fb7bfaec3',
  'flash-sale': '0c8c5280a7fe670e',
  'short-codes': '9affe2f07c655a5c',
  timelines: '6a14c06a525eab95',
  dispatch: 'd6f82423b9ea4d44',
  charges: '6789d6e95a2ab0ad',
}

const fingerprintOf = ({ document }: { document: RunDocument }) => {
  const { scenario } = scenarioOf([sim], document)
  return told(sim, scenario, scenario.seed).world.fingerprint()
}

test.each(Object.entries(FORMER))('a stored run of %s keeps its former design', async (name, fingerprint) => {
  const opened = await readRun(`#/load/${name}?grammar=2&dice=2&t=2000ms`, [sim])
  expect([opened.problem, fingerprintOf(opened)]).toEqual([null, fingerprint])
})

test('a resized prompt opens today’s design, and each kind of run survives a new link or file', async () => {
  const id = 'load/photos'
  const { current, former } = designs.find((each) => each.id === id)!.revision!
  const designsIn = async (link: string) => {
    const { document } = await readRun(link, [sim])
    const copies = [link, await writeLink(document, [sim]), writeFile(document)]
    return Promise.all(
      copies.map(async (text) => scenarioOf([sim], (await readRun(text, [sim])).document).scenario.design),
    )
  }
  for (const link of [id, stockLink(id), stockLink(id, '7')])
    expect(await designsIn(link)).toEqual([current, current, current])
  for (const query of ['seed=7', 't=1000ms'])
    expect(await designsIn(`#/${id}?grammar=2&dice=2&${query}`)).toEqual([former, former, former])
})
