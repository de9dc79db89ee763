// A text is read with the one system it names; a text that names an unknown one is told of all there are.
import { expect, test } from 'vitest'
import { registryOf, registryWith } from '../../src/document/registry.ts'
import type { Sim } from '../../src/kit/system/sim.ts'

function registry() {
  const fetched: string[] = []
  const loader = (id: string) => async () => {
    fetched.push(id)
    return { id, scenarios: [] } as unknown as Sim
  }
  return { fetched, registry: registryOf({ raft: loader('raft'), quorum: loader('quorum') }) }
}

test.each([
  ['#/quorum/stale-read?seed=7', ['quorum']],
  ['https://example.org/netsplit/#/quorum/stale-read', ['quorum']],
  ['quorum/stale-read', ['quorum']],
  ['quorum', ['quorum']],
  ['{\n  "v": 1,\n  "sim": "quorum",\n  "scenario": "quorum/stale-read"\n}', ['quorum']],
  ['', ['raft']],
  ['#/', ['raft']],
  ['{"v": 1}', ['raft']],
  ['#/paxos/three-rooms', ['raft', 'quorum']],
  ['#/constructor/x', ['raft', 'quorum']],
  ['{"scenario": "paxos/three-rooms"}', ['raft', 'quorum']],
])('%j needs %j', async (text, needed) => {
  const { fetched, registry: here } = registry()
  expect((await here.of(text)).map(({ id }) => id)).toEqual(needed)
  expect(fetched).toEqual(needed)
})

const AT_HAND = ['raft/first', 'raft/own']
const ALL = ['raft/first', 'raft/later', 'raft/own']
const inTwoParts = registryWith([
  {
    id: 'raft',
    scenarios: [{ id: 'raft/first' }, { id: 'raft/own', isOwn: true }],
    moreScenarios: async () => [{ id: 'raft/later' }],
  } as unknown as Sim,
])

test.each([
  ['', AT_HAND],
  ['#/raft', AT_HAND],
  ['#/Raft/First?seed=7', AT_HAND],
  ['#/raft/later?seed=7', ALL],
  ['{"scenario": "raft/later"}', ALL],
  ['#/raft/misspelt', ALL],
])('%j is read with the stories %j', async (text, ids) => {
  const [sim] = await inTwoParts.of(text)
  expect(sim?.scenarios.map(({ id }) => id)).toEqual(ids)
})

test('only the systems that were asked for are loaded, and they are listed in a fixed order', async () => {
  const { registry: here } = registry()
  const loadedIds = () => here.loaded().map(({ id }) => id)
  expect(loadedIds()).toEqual([])
  await here.of('quorum')
  expect(loadedIds()).toEqual(['quorum'])
  await here.of('raft')
  expect(loadedIds()).toEqual(['raft', 'quorum'])
})

test('a loaded system keeps the stories that were loaded later', async () => {
  await inTwoParts.of('raft/later')
  await inTwoParts.of('raft/first')
  expect(inTwoParts.loaded()[0]?.scenarios.map(({ id }) => id)).toEqual(ALL)
})

test('all systems come with all their stories, as the same object each time', async () => {
  expect((await inTwoParts.all())[0]).toBe((await inTwoParts.of('raft/later'))[0])
})
