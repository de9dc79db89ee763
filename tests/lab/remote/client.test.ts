// The lab over a wire and without one: the same answers, scrubbing that never queues, steps that are never dropped.
import { MessageChannel } from 'node:worker_threads'
import { afterEach, describe, expect, test, vi } from 'vitest'
import { registryWith } from '../../../src/document/registry.ts'
import { type Carrier, connectLab, createLab } from '../../../src/lab/remote/client.ts'
import { createHandle } from '../../../src/lab/remote/console/handle.ts'
import { Host } from '../../../src/lab/remote/host.ts'
import type { Lab } from '../../../src/lab/remote/lab.ts'
import { createLocalLab } from '../../../src/lab/remote/local.ts'
import { serveLab } from '../../../src/lab/remote/worker.ts'
import type { LabState } from '../../../src/lab/session/state.ts'
import type { Wire } from '../../../src/lab/tools/wire.ts'
import { pingSim } from '../pingSim.ts'

const closing: (() => void)[] = []
afterEach(() => {
  for (const close of closing.splice(0)) close()
})

function wiredLab(): Lab {
  const { port1, port2 } = new MessageChannel()
  closing.push(() => port1.close())
  serveLab(registryWith([pingSim]), port2 as unknown as Wire)
  return connectLab(() => port1 as unknown as Wire)
}

describe.each([
  ['in process', () => createLocalLab([pingSim])],
  ['over a wire', wiredLab],
])('a lab %s', (_name, start) => {
  test('opens, seeks, injects, and links back to the same state', async () => {
    const lab = start()
    expect(lab.getState().status).toBe('loading')
    await lab.open('ping/pings')
    await lab.seek({ us: 200_000 })
    const { frame, status } = await lab.inject({ kind: 'crash', node: 'n2' })
    expect([status, frame.atUs, frame.now?.text]).toEqual(['ready', 200_000, 'You crash n2'])
    const link = await lab.link()
    const other = start()
    const state = await other.open(link)
    expect(state.frame.fingerprint).toBe(frame.fingerprint)
    expect(state.frame.row).toBe(frame.row)
    expect(state.trouble).toBeNull()
    const saved = createLocalLab([pingSim])
    expect((await saved.open((await lab.export('run')).text)).frame.fingerprint).toBe(frame.fingerprint)
  })

  test('twenty steps at once land twenty events on', async () => {
    const lab = start()
    await lab.open('ping/pings')
    await Promise.all(Array.from({ length: 20 }, () => lab.seek({ by: 'event', step: 1 })))
    expect(lab.getState().frame.row).toBe(19)
  })

  test('parts of the state that did not change stay the same objects', async () => {
    const lab = start()
    const before = await lab.open('ping/pings')
    const after = await lab.seek({ us: 100_000 })
    expect(after.run).toBe(before.run)
    expect(after.sim).toBe(before.sim)
    expect(after.frame).not.toBe(before.frame)
  })

  test('a bad link is told, and something can be shown', async () => {
    const lab = start()
    const state = await lab.open('#/ping/nothing?seed=1')
    expect(state.status).toBe('ready')
    expect(state.trouble).toEqual({
      sentence: 'Unknown scenario: ping/nothing; try ping/pings, ping/busy, ping.',
      original: '#/ping/nothing?seed=1',
    })
  })
})

test('of seeks that wait only the latest is carried out', async () => {
  const host = new Host(registryWith([pingSim]))
  const carried: unknown[] = []
  const carry: Carrier = async (call) => {
    carried.push(call.args[0])
    await new Promise((done) => setTimeout(done, 1))
    return host.answer(call)
  }
  const lab = createLab(carry)
  await lab.open('ping/pings')
  const seeks = Array.from({ length: 50 }, (_, n) => lab.seek({ us: n * 1_000 }))
  const states = await Promise.all(seeks)
  expect(carried).toEqual(['ping/pings', { us: 0 }, { us: 49_000 }])
  expect(states.at(10)?.frame.atUs).toBe(49_000)
})

test('the scripting handle', async () => {
  const netsplit = createHandle(createLocalLab([pingSim]))
  expect(await netsplit.scenarios()).toEqual(['ping/pings', 'ping/busy'])
  expect(await netsplit.load('ping/pings')).toMatchObject({
    scenario: 'ping/pings',
    seed: '7',
    ms: 0,
    event: -1,
  })
  expect(await netsplit.step(3)).toMatchObject({ event: 2 })
  expect(await netsplit.step(-1)).toMatchObject({ event: 1 })
  expect(await netsplit.seek(60)).toMatchObject({ ms: 60 })
  expect(await netsplit.inject({ kind: 'crash', node: 'n1' })).toMatchObject({ says: 'You crash n1' })
  expect(await netsplit.state('n1')).toMatchObject({ memory: null, disk: { epoch: 1 } })
  const link = await netsplit.link()
  const print = await netsplit.fingerprint()
  expect(await netsplit.load(link)).toMatchObject({ ms: 60, fingerprint: print, trouble: null })
})

describe('a worker that ends', () => {
  /** Each beginning has a host of its own; `kill` ends the latest as a browser does, without a word from it. */
  function mortalLab() {
    let latest = (_why: string) => {}
    const lab = connectLab(() => {
      const { port1, port2 } = new MessageChannel()
      const end = () => port1.close()
      closing.push(end)
      serveLab(registryWith([pingSim]), port2 as unknown as Wire)
      const onEnd = (tell: (why: string) => void) => {
        latest = (why) => {
          end()
          tell(why)
        }
      }
      return Object.assign(port1 as unknown as Wire, { onEnd, end })
    })
    return { lab, kill: (why: string) => latest(why) }
  }

  /** All that was done, and where one stands. */
  function here({ frame, run, branches, lastAction, prediction, compare, seen }: LabState) {
    const { row, atUs, fingerprint } = frame
    const { interventions } = run
    const views = { against: compare?.against, seenBy: seen?.node }
    return { row, atUs, fingerprint, interventions, branches, lastAction, prediction, ...views }
  }

  test('says why, and another goes on from the same moment with everything there', async () => {
    const { lab, kill } = mortalLab()
    await lab.open('ping/pings')
    await lab.seek({ us: 60_000 })
    await lab.inject({ kind: 'crash', node: 'n2' })
    await lab.branch('main')
    await lab.predict(1)
    await lab.seek({ us: 400_000 })
    await lab.seek({ us: 200_000 })
    await lab.inject({ kind: 'pause', node: 'n1' })
    await lab.renameBranch('b1', 'without n2')
    await lab.compare({ branch: 'b1' })
    await lab.seeAs('n3')
    const before = await lab.seek({ by: 'event', step: -1 })
    const asked = lab.state('n1')
    kill('It was told to go.')
    const { stopped } = await lab.inject({ kind: 'crash', node: 'n3' })
    expect(stopped).toBe('It was told to go.')
    expect(here(lab.getState())).toEqual(here(before))
    const again = await lab.startAgain()
    expect(again.stopped).toBeNull()
    expect(here(again)).toEqual(here(before))
    expect(await asked).toEqual(await lab.state('n1'))
    const names = ({ branches }: LabState) => branches.map(({ name }) => name)
    expect(names(await lab.undo())).toEqual(['main', 'Crash n2', 'Pause n1'])
    expect(names(await lab.undo())).toEqual(['main', 'Crash n2'])
  })

  test('before anything is open is started again with what was to be opened', async () => {
    const { lab, kill } = mortalLab()
    void lab.open('#/ping/pings?t=100ms')
    kill('No network.')
    await vi.waitFor(() => expect(lab.getState().stopped).toBe('No network.'))
    expect((await lab.startAgain()).frame.atUs).toBe(100_000)
  })

  test('fails what a program asks for, with the reason', async () => {
    const { lab, kill } = mortalLab()
    const netsplit = createHandle(lab)
    await netsplit.load('ping/pings')
    kill('It was told to go.')
    await expect(netsplit.seek(100)).rejects.toThrow('It was told to go.')
    await expect(netsplit.state('n1')).rejects.toThrow('It was told to go.')
    await lab.startAgain()
    expect(await netsplit.seek(100)).toMatchObject({ ms: 100, trouble: null })
  })
})

test('no step waits for the systems that the gallery fetches', async () => {
  let arrive = () => {}
  const arrived = new Promise<void>((done) => {
    arrive = done
  })
  const host = new Host({ ...registryWith([pingSim]), all: () => arrived.then(() => [pingSim]) })
  const lab = createLab((call) => host.answer(call))
  await lab.open('ping/pings')
  const gallery = lab.gallery()
  expect(lab.isBusy()).toBe(false)
  await lab.seek({ row: 5 })
  arrive()
  expect(await gallery).toHaveLength(1)
  expect(lab.getState().frame.row).toBe(5)
})

test('a link overtakes queued queries, but not a queued edit', async () => {
  const host = new Host(registryWith([pingSim]))
  const verbs: string[] = []
  const lab = createLab((call) => {
    verbs.push(call.verb)
    return host.answer(call)
  })
  void lab.open('ping/pings')
  void lab.inject({ kind: 'crash', node: 'n2' })
  void lab.outcome()
  void lab.link()
  await lab.settled()
  expect(verbs.slice(0, 4)).toEqual(['open', 'inject', 'link', 'outcome'])
})
