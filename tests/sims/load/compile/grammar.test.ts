// Grammar 2 reads everything that grammar 1 did, and documents, links and branches say which one they use.

import { readFileSync } from 'node:fs'
import { expect, test } from 'vitest'
import { moreScenarios } from '../../../../sims/load/lessons/more.ts'
import { sim } from '../../../../sims/load/sim.ts'
import { sim as quorum } from '../../../../sims/quorum/sim.ts'
import { sim as replication } from '../../../../sims/replication/sim.ts'
import { nodesFromLine } from '../../../../src/design/legacy/grammar1/nodes.ts'
import { OPTIONS } from '../../../../src/design/legacy/grammar1/options.ts'
import { writePhrase } from '../../../../src/design/legacy/grammar1/phrase.ts'
import type { CallPlan } from '../../../../src/design/plan.ts'
import { readRun } from '../../../../src/document/links/link.ts'
import { stockLink } from '../../../../src/document/links/stockLink.ts'
import type { ScenarioNode } from '../../../../src/kit/story/scenario.ts'
import type { Sim } from '../../../../src/kit/system/sim.ts'
import { createLocalLab } from '../../../../src/lab/remote/local.ts'
import { need } from '../../../design/designs.ts'
import { tries } from '../../../effort.ts'
import { nodesOf } from './running.ts'

const SIMS = [sim, quorum, replication]

/** Without what grammar 2 adds by default: health checks, a workload for caches, fallbacks, and at-least-once jobs. */
function withoutAdditions(nodes: readonly ScenarioNode[]) {
  const added = ['dedupe', 'keys', 'writes', 'isUnversioned', 'askers', 'checkUs', 'fall', 'panic', 'step']
  const isAdded = (key: string, value: Partial<CallPlan>) =>
    added.includes(key) || value?.onlyIfDown || (key === 'cache' && 'bit' in value)
  return JSON.parse(JSON.stringify(nodes, (key, value) => (isAdded(key, value) ? undefined : value)))
}

test('every stock line and random design means what it meant', () => {
  const stock = [...sim.scenarios, ...moreScenarios].map(({ lineInGrammar1 }) => lineInGrammar1)
  // The steps that the released prompts offered. Old links contain them.
  const steps = JSON.parse(readFileSync('tests/sims/testdata/released-design-lines.json', 'utf8'))
  const random = Array.from({ length: tries(300) }, (_, seed) => sim.randomDesigns!.draw(String(seed)))
  for (const line of [...new Set(stock.filter(Boolean)), ...steps, ...random])
    expect(withoutAdditions(nodesOf(line)), line).toEqual(withoutAdditions(nodesFromLine(line)))
})

const PLACES = {
  users: 'users(#) -> api',
  cache: 'users -> cache(#) -> db',
  box: 'users -> api(#) -> db(#)',
  queue: 'users -> jobs(#) -> worker',
  takes: 'users -> log(2 partitions) -> worker(#)',
  scaled: 'users -> api*9(#)',
  asks: 'users -> api(#) -> core*2',
  asked: 'users(#) -> api(#) -> core(#) -> db(#)',
}

test('every old spelling sets what it set', () => {
  for (const { about, phrase, key } of OPTIONS) {
    const text = writePhrase(phrase, { count: 3, time: 70_000, rate: 30, share: 0.25 }[phrase.unit!] ?? true)
    const line = PLACES[about].replaceAll('#', text)
    const [before, after] = [nodesFromLine(line), nodesOf(line)]
    if (about === 'cache' || key === 'writes')
      expect(withoutAdditions(after), line).toEqual(withoutAdditions(before))
    else expect(after, line).toEqual(before)
  }
})

async function opened(text: string, sims: readonly Sim[] = SIMS) {
  const lab = createLocalLab(sims)
  await lab.open(text)
  return lab
}

const LINE = 'users(20/s) -> lb -> (a + b) -> redis -> postgres'
const OLD_LINK = `#/load/own?line=${encodeURIComponent(LINE)}&dice=2&v=4`

test('new free text is stored as the design that the importer makes of it', async () => {
  const lab = await opened('#/load/own')
  const typed = 'users(20 rps) -> load balancer\nload balancer -> api:80 x2'
  await lab.setLine(typed)
  const [link, { text }] = [await lab.link(), await lab.export('run')]
  expect(JSON.parse(text)).toMatchObject({ v: 9, design: need(await lab.importDesign(typed)).board.design })
  for (const saved of [link, text])
    expect(await (await opened(saved)).fingerprint()).toBe(await lab.fingerprint())
})

test('an edit converts an old design, is undone as one step, and both runs travel in one link', async () => {
  const lab = await opened(OLD_LINK)
  const before = await lab.fingerprint()
  expect(lab.getState().line).toMatchObject({ text: LINE, grammar: 1, isOutdated: true })
  await lab.setDesign((await lab.describeDesign())!.design)
  expect(lab.getState().line!.isOutdated).toBe(false)
  expect(await lab.fingerprint()).not.toBe(before)
  const { family } = await readRun(await lab.link(), SIMS)
  expect(family!.branches.map(({ document }) => document.line)).toEqual([LINE, undefined])
  await lab.undo()
  expect(await lab.fingerprint()).toBe(before)
})

test.each([
  ['master + slave1 + slave2', true],
  ['n*3 + m + c1', false],
])('an edit of the old cluster %s is in grammar 2', async (line, isOutdated) => {
  const lab = await opened(`#/replication/own?line=${encodeURIComponent(line)}&dice=2&v=4`)
  expect(lab.getState().line).toMatchObject({ text: line, isOutdated })
  await lab.setLine('a primary and 3 replicas')
  expect(await lab.moment()).toMatchObject({ line: 'a primary and 3 replicas', grammar: 2 })
})

test('a corrected scenario opens as it was from links that name no grammar', async () => {
  const { id, line, lineInGrammar1 } = [...sim.scenarios, ...moreScenarios].find(
    (each) => each.lineInGrammar1,
  )!
  const lineOf = async (text: string) => {
    const lab = await opened(text)
    return [lab.getState().line!.text, (await opened(await lab.link())).getState().line!.text]
  }
  expect(await lineOf(`#/${id}?dice=2`)).toEqual([lineInGrammar1, lineInGrammar1])
  for (const text of [id, stockLink(id)]) expect(await lineOf(text)).toEqual([line, line])
})

test('settings in a cluster’s text apply, also over earlier choices', async () => {
  const lab = await opened('#/quorum/own?dice=2&set=w:1&set=r:3')
  await lab.setLine('5 nodes, N=5, W=4')
  expect(lab.getState().frame.settings).toMatchObject({ n: 5, w: 4, r: 3 })
})

test('an unknown grammar is named', async () => {
  expect((await readRun('#/load/own?grammar=3', SIMS)).problem).toBe('grammar is 3: it must be 1 or 2')
})
