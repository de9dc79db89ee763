// The sandbox's menus offer a system's own actions, and the faults that suit its figure.

import { expect, test } from 'vitest'
import { SIMS } from '../../src/app/registry.ts'
import { createLocalLab } from '../../src/lab/remote/local.ts'
import { listChoices, mergeChoices } from '../../src/ui/features/sandbox/commands.ts'

async function open(system: string, id: string) {
  const lab = createLocalLab(SIMS)
  await lab.open(`${system}/sandbox`)
  await lab.seek({ us: 1_000_000 })
  const list = async () =>
    listChoices({ ...lab.getState(), latencyUs: 30_000 }, { kind: 'node', id }, await lab.menu(id))
  return { lab, list }
}

test('a region’s clock can be set behind, and corrected', async () => {
  const { lab, list } = await open('multileader', 'US')
  const { title, does } = (await list()).at(-1)!
  expect(title).toBe('Set its clock 2 s behind')
  await lab.injectAll(title, 'commands' in does ? does.commands : [])
  expect((await list()).map((choice) => choice.title).filter((each) => /clock/.test(each))).toEqual([
    'Correct its clock',
  ])
})

test.each([
  ['isolation', ['crash', 'slow']],
  ['raft', []],
])('%s: the tools that apply to a client', async (system, tools) => {
  const { list } = await open(system, 'c1')
  expect((await list()).flatMap(({ tool }) => tool ?? [])).toEqual(tools)
})

test('a component’s menu merges the same fault of its servers, and keeps a repair apart', async () => {
  const { lab } = await open('raft', 'n1')
  await lab.inject({ kind: 'crash', node: 'n3' })
  const scene = { ...lab.getState(), latencyUs: 30_000 }
  const servers = ['n1', 'n2', 'n3'].map((id) => ({
    name: id,
    choices: listChoices(scene, { kind: 'node', id }, []),
  }))
  const crashes = mergeChoices(servers).filter(({ tool }) => tool === 'crash')
  expect(crashes.map(({ title }) => title)).toEqual(['Crash 2 servers', 'Crash n1', 'Crash n2', 'Restart n3'])
})
