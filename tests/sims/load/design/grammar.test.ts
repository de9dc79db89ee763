// Grammar 2 reads everything that grammar 1 did, and documents, links and branches say which one they use.

import { readFileSync } from 'node:fs'
import { expect, test } from 'vitest'
import { sim } from '../../../../sims/load/sim.ts'
import { sim as quorum } from '../../../../sims/quorum/sim.ts'
import { sim as replication } from '../../../../sims/replication/sim.ts'
import { nodesFromLine } from '../../../../src/design/legacy/grammar1/nodes.ts'
import { OPTIONS } from '../../../../src/design/legacy/grammar1/options.ts'
import { writePhrase } from '../../../../src/design/legacy/grammar1/phrase.ts'
import type { CallPlan } from '../../../../src/design/plan.ts'
import { readRun } from '../../../../src/document/links/link.ts'
import { stockLink } from '../../../../src/document/links/stockLink.ts'
import type { Scenario, ScenarioNode } from '../../../../src/kit/story/scenario.ts'
import type { Sim } from '../../../../src/kit/system/sim.ts'
import { createLocalLab } from '../../../../src/lab/remote/local.ts'
import { need } from '../../../design/designs.ts'
import { tries } from '../../../effort.ts'
import { nodesOf, OWN } from './running.ts'

const SIMS = [sim, quorum, replication]

/** Without what grammar 2 adds by default: health checks, a workload for caches, fallbacks, and at-least-once jobs. */
function withoutAdditions(nodes: readonly ScenarioNode[]) {
  const added = ['dedupe', 'keys', 'writes', 'isUnversioned', 'askers', 'checkUs', 'fall', 'panic', 'step']
  const isAdded = (key: string, value: Partial<CallPlan>) =>
    added.includes(key) || value?.onlyIfDown || (key === 'cache' && 'bit' in value)
  return JSON.parse(JSON.stringify(nodes, (key, value) => (isAdded(key, value) ? undefined : value)))
}

test('every stock line and random design means what it meant', () => {
  const stock = sim.scenarios
    .filter(({ design }) => !design)
    .map((each) => (each.grammar === 2 ? each.inGrammar1?.line : each.line))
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

test('a new design is saved as grammar 2, in link version 6 and file version 5', async () => {
  const lab = await opened('#/load/own')
  await lab.setLine('users(20 rps) -> load balancer\nload balancer -> api x2')
  const [link, { text }] = [await lab.link(), await lab.export('run')]
  expect(link).toMatch(/&grammar=2&.*&v=6$/)
  expect(JSON.parse(text)).toMatchObject({ v: 5, grammar: 2 })
  for (const saved of [link, text])
    expect(await (await opened(saved)).fingerprint()).toBe(await lab.fingerprint())
})

test('editing an old line keeps its grammar', async () => {
  const lab = await opened(OLD_LINK)
  await lab.setLine('users -> kafka -> db')
  expect(await lab.moment()).not.toHaveProperty('grammar')
  expect((await lab.checkLine('users -> api x3'))!.error).toMatch(/This text needs grammar 2$/)
})

test('the upgrade lists what changes, is undone as one step, and both runs travel in one link', async () => {
  const lab = await opened(OLD_LINK)
  const before = await lab.fingerprint()
  expect(need(await lab.previewUpgrade())).toEqual([
    'Workload of users: 100 keys, 10% writes.',
    'lb sends each request to one of a, b instead of to all.',
    'lb checks the health of a, b every 1s.',
    ...['a', 'b'].flatMap((name) => [
      `${name} checks the health of redis every 200ms.`,
      `${name} calls postgres directly only while its cache is down.`,
    ]),
  ])
  await lab.setLine(LINE, { grammar: 2 })
  expect(lab.getState().line!.grammar).toBe(2)
  expect(await lab.fingerprint()).not.toBe(before)
  const { family } = await readRun(await lab.link(), SIMS)
  expect(family!.branches.map(({ document }) => document.grammar)).toEqual([undefined, 2])
  await lab.undo()
  expect(await lab.fingerprint()).toBe(before)
})

test('the upgrade of a cluster names the nodes that change', async () => {
  const lab = await opened(
    `#/replication/own?line=${encodeURIComponent('master + slave1 + slave2')}&dice=2&v=4`,
  )
  expect(need(await lab.previewUpgrade())).toEqual([
    'master changes its kind from failover manager to replica.',
    'm is added.',
    'c1 is added.',
    'master starts as the primary.',
  ])
})

test('a corrected scenario opens as it was from links that name no grammar', async () => {
  const { line, topology } = OWN.scenario
  const corrected: Scenario = {
    ...OWN.scenario,
    line: 'users -> api x2',
    grammar: 2,
    topology: nodesOf('users -> api x2'),
    inGrammar1: { line: line!, topology },
  }
  const sims = [{ ...sim, scenarios: [corrected] }]
  const lineOf = async (text: string) => {
    const lab = await opened(text, sims)
    return [lab.getState().line!.text, (await opened(await lab.link(), sims)).getState().line!.text]
  }
  expect(await lineOf('#/load/own?dice=2')).toEqual([line, line])
  for (const text of ['load/own', stockLink('load/own')])
    expect(await lineOf(text)).toEqual([corrected.line, corrected.line])
})

test('settings in a cluster’s text apply, also over earlier choices', async () => {
  const lab = await opened('#/quorum/own?dice=2&set=w:1&set=r:3')
  await lab.setLine('5 nodes, N=5, W=4')
  expect(lab.getState().frame.settings).toMatchObject({ n: 5, w: 4, r: 3 })
})

test('an unknown grammar is named', async () => {
  expect((await readRun('#/load/own?grammar=3', SIMS)).problem).toBe('grammar is 3: it must be 1 or 2')
})
