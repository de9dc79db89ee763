// The registry is the one source of commands: no key is taken twice, every fault is in it, and what cannot be done
// says why.

import { afterEach, beforeEach, describe, expect, it, vi } from 'vitest'
import { between, oneWay } from '../../src/kit/chaos/partitions.ts'
import { createLocalLab } from '../../src/lab/remote/local.ts'
import { GROUPS } from '../../src/ui/actions/action.ts'
import { actionsOn, worldActions } from '../../src/ui/actions/faults.ts'
import { formatLinks, formatNameList } from '../../src/ui/actions/names.ts'
import { offersKeyOf } from '../../src/ui/actions/offers.ts'
import { actionFor, listCurrentActions } from '../../src/ui/actions/registry.ts'
import { createStore } from '../../src/ui/base/store.ts'
import { formSpec } from '../../src/ui/features/dialogs/faultForms.ts'
import { paletteActions } from '../../src/ui/features/dialogs/paletteActions.ts'
import { parseTarget } from '../../src/ui/features/dialogs/target.ts'
import { NO_OFFERS, type Offers } from '../../src/ui/state/offers.ts'
import { createView } from '../../src/ui/state/view.ts'
import type { Workspace } from '../../src/ui/state/workspace.ts'
import { pingSim } from '../lab/pingSim.ts'
import { createFakeLab } from './fakeLab.ts'

function workspace(): Workspace {
  const lab = createFakeLab()
  return {
    lab,
    player: {
      getPlaying: () => ({ isPlaying: false, direction: 1, rate: 3, usPerSecond: 100_000 }),
      pause: vi.fn(),
      seek: vi.fn(),
    } as unknown as Workspace['player'],
    view: createView(),
    prefs: createStore({
      theme: 'system' as const,
      isLarge: false,
      keysOn: true,
      layout: 'learning' as const,
      sizes: {},
    }) as unknown as Workspace['prefs'],
    catalogue: createStore({ list: [] }),
    offers: createStore(NO_OFFERS),
    startFutures: () => [],
    startSpare: () => ({ lab, end: () => {} }),
    startSearchWorker: () => ({ postMessage() {}, addEventListener() {}, end() {} }),
  }
}

let mine: Workspace
let offers: Offers

beforeEach(async () => {
  mine = workspace()
  offers = {
    of: offersKeyOf(mine),
    onSelection: await mine.lab.menu('n3'),
    onClient: { id: 'c1', items: await mine.lab.menu('c1') },
    onAnything: await mine.lab.menu(null),
  }
})
afterEach(() => vi.restoreAllMocks())

describe('keys', () => {
  it('mean the selection when there is one', () => {
    mine.view.set({ selection: { kind: 'node', id: 'n3' } })
    expect(actionFor('x', listCurrentActions(mine, offers))?.full).toBe('Crash n3')
    expect(actionFor('i', listCurrentActions(mine, offers))?.full).toBe('Cut n3 off')
    mine.view.set({ selection: { kind: 'message', id: 1 } })
    expect(actionFor('d', listCurrentActions(mine, offers))?.full).toBe('Drop: RequestVote from n2 to n1')
  })

  it('ask for a selection when there is none', () => {
    expect(actionFor('x', listCurrentActions(mine, NO_OFFERS))?.why).toBe('select a node or a link first')
  })

  it('write through a client whatever is selected', () => {
    expect(actionFor('w', listCurrentActions(mine, offers))?.full).toBe('Write x=8 (c1)')
  })

  it('restart what is down', async () => {
    await mine.lab.inject({ kind: 'crash', node: 'n3' })
    mine.view.set({ selection: { kind: 'node', id: 'n3' } })
    expect(actionFor('x', listCurrentActions(mine, offers))?.full).toBe('Restart n3')
  })
})

describe('faults', () => {
  const kindsOf = async (target: Parameters<typeof actionsOn>[1]) => {
    const injected = vi.spyOn(mine.lab, 'inject')
    for (const action of actionsOn(mine, target, []))
      if (action.why === null && !action.title.endsWith('…')) action.run()
    return injected.mock.calls.map(([command]) => command.kind)
  }

  it('can all be put on a node', async () => {
    expect(new Set(await kindsOf({ kind: 'node', id: 'n3' }))).toEqual(
      new Set(['crash', 'pause', 'cut', 'lyingDisk']),
    )
  })

  it('can all be put on a link', async () => {
    expect(new Set(await kindsOf({ kind: 'link', a: 'n1', b: 'n2' }))).toEqual(new Set(['cut', 'hold']))
  })

  it('can all be done to a message', async () => {
    expect(await kindsOf({ kind: 'message', id: 1 })).toEqual(['message', 'message', 'message', 'message'])
  })

  it('with numbers make the command they name', () => {
    for (const kind of ['latency', 'loss', 'duplicate', 'reorder'] as const)
      expect(formSpec({ kind, links: 'all' }).make({})).toMatchObject({ kind, links: 'all' })
    for (const kind of ['slow', 'slowDisk', 'clock'] as const)
      expect(formSpec({ kind, node: 'n1' }).make({})).toMatchObject({ kind, node: 'n1' })
  })

  it('move the other end of a latency range along, instead of swapping the two', () => {
    const { adjust } = formSpec({ kind: 'latency', links: 'all' })
    expect(adjust!({ min: 300, max: 150 }, 300)).toEqual({ min: 300, max: 300 })
    expect(adjust!({ min: 50, max: 20 }, 20)).toEqual({ min: 20, max: 20 })
    expect(adjust!({ min: 60, max: 150 }, 60)).toEqual({ min: 60, max: 150 })
  })

  it('are all in the palette, for every node', () => {
    const titles = paletteActions(mine, offers).map(({ full }) => full)
    for (const id of ['n1', 'n2', 'n3', 'n4', 'n5']) expect(titles).toContain(`Crash ${id}`)
    expect(titles).toContain('Lose messages everywhere…')
    expect(titles).toContain('Cut: Into halves')
  })
})

describe('what is so already', () => {
  beforeEach(async () => {
    const lab = createLocalLab([pingSim])
    await lab.open('ping/pings')
    await lab.seek({ us: 60_000 })
    mine = { ...mine, lab }
  })
  const whyNot = (title: string) =>
    [...actionsOn(mine, { kind: 'node', id: 'n2' }, []), ...worldActions(mine)].find(
      ({ full }) => full === title,
    )?.why

  it('is not done again: a cut, half of it, and a disk that lies', async () => {
    const titles = [
      'Cut what n2 sends',
      'Cut what n2 receives',
      'Make the disk of n2 ignore fsync',
      'Cut: Leader alone (n1)',
    ]
    expect(titles.map(whyNot)).toEqual([null, null, null, null])
    await mine.lab.inject({ kind: 'cut', name: 'mute', links: oneWay(['n2'], ['n1', 'n3', 'c1']) })
    await mine.lab.inject({ kind: 'lyingDisk', node: 'n2' })
    await mine.lab.inject({ kind: 'cut', name: 'alone', links: between(['n1'], ['n2', 'n3']) })
    expect(titles.map(whyNot)).toEqual(['already cut', null, 'its disk already ignores fsync', 'already cut'])
  })
})

describe('the palette', () => {
  it('lists each command once, and only what can be done', () => {
    const ids = paletteActions(mine, offers).map(({ id }) => id)
    expect(new Set(ids).size).toBe(ids.length)
    expect(
      paletteActions(mine, offers).every(({ why, group }) => why === null && GROUPS.includes(group)),
    ).toBe(true)
  })
})

describe('words', () => {
  it('name a link once when both directions are meant', () => {
    expect(
      formatLinks([
        ['a', 'b'],
        ['b', 'a'],
        ['c', 'd'],
      ]),
    ).toBe('a↔b, c→d')
  })

  it('list names as people do', () => {
    expect([
      formatNameList([]),
      formatNameList(['a']),
      formatNameList(['a', 'b']),
      formatNameList(['a', 'b', 'c']),
    ]).toEqual(['', 'a', 'a and b', 'a, b and c'])
  })

  it('take a place as it is printed', () => {
    expect(parseTarget('1,412 ms')).toEqual({ us: 1_412_000 })
    expect(parseTarget('1.5 s')).toEqual({ us: 1_500_000 })
    expect(parseTarget('Event 143 of 240')).toEqual({ row: 142 })
    expect(parseTarget('yesterday')).toBeNull()
  })
})
