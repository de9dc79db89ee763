// Built-in scenarios run without the frozen grammars, and stored text loads them wherever it is opened.

import { execFileSync } from 'node:child_process'
import { expect, test } from 'vitest'
import { nodesOfDesign } from '../../sims/load/compile/compile.ts'
import { moreScenarios } from '../../sims/load/lessons/more.ts'
import { sim } from '../../sims/load/sim.ts'
import { designOf } from '../../src/design/support.ts'
import { createLocalLab } from '../../src/lab/remote/local.ts'

/** The tests' setup has loaded the grammars, so these checks need a process of their own. */
function runInNewProcess(script: string, ...args: string[]): string {
  return execFileSync('node', ['--input-type=module', '-e', script, ...args], { encoding: 'utf8' })
}

function openInNewProcess(text: string) {
  const script = `
    import { registerHooks } from 'node:module'
    let isLoaded = false
    registerHooks({ load: (url, context, next) => ((isLoaded ||= url.includes('/legacy/')), next(url, context)) })
    const { sim } = await import('./sims/load/sim.ts')
    const lab = (await import('./src/lab/remote/local.ts')).createLocalLab([sim])
    const { trouble } = await lab.open(process.argv[1])
    await lab.describeDesign()
    await lab.challenge()
    console.log(JSON.stringify({ isLoaded, trouble, fingerprint: await lab.fingerprint() }))`
  return JSON.parse(runInNewProcess(script, text))
}

const TEXT = '#/load/own?line=users-%3Eapi&grammar=2&dice=2&v=6'

async function opened(text: string) {
  const lab = createLocalLab([sim])
  await lab.open(text)
  return lab
}

async function linkWithTextInABranch() {
  const lab = await opened(TEXT)
  await lab.setLine('users -> db')
  return lab.link()
}

test.each([
  ['a lesson', false, async () => 'load/stampede'],
  ['the starting design', false, async () => '#/load/own?dice=2'],
  ['a challenge', false, async () => '#/load/photos?dice=2&grammar=2'],
  ['a link with text', true, async () => TEXT],
  ['a prompt’s link without a grammar', true, async () => '#/load/photos?dice=2'],
  ['a run file with text', true, async () => (await (await opened(TEXT)).export('run')).text],
  ['a link with text in another branch', true, linkWithTextInABranch],
])('%s loads the frozen grammars: %s', async (_, isLoaded, write) => {
  const text = await write()
  const fingerprint = await (await opened(text)).fingerprint()
  expect(openInNewProcess(text)).toEqual({ isLoaded, trouble: null, fingerprint })
})

test('grading stored text loads the frozen grammars', () => {
  const script = `
    const { grade } = await import('./tests/sims/load/grade/grading.ts')
    console.log((await grade('load/url-shortener', 'users -> api x3')).cost.total)`
  expect(JSON.parse(runInNewProcess(script))).toBe(30)
})

test('every built-in design passes the compiler’s checks', () => {
  for (const scenario of [...sim.scenarios, ...moreScenarios].filter(designOf))
    expect(nodesOfDesign(designOf(scenario)!), scenario.id).toMatchObject({ ok: true })
})
