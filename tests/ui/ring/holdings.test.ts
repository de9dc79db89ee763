// The stage shows who has each key, not only who should own it.

import { expect, test } from 'vitest'
import { sim } from '../../../sims/hashing/sim.ts'
import { createLocalLab } from '../../../src/lab/remote/local.ts'
import type { Frame } from '../../../src/lab/run/frame.ts'
import { cutShapes } from '../../../src/ui/actions/cuts.ts'
import {
  describeHeadline,
  listDots,
  listKeyNotes,
  listTableKeys,
} from '../../../src/ui/figures/ring/holdings.ts'
import { ringModel } from '../../../src/ui/figures/ring/model.ts'
import { withRingHues } from '../../../src/ui/figures/ring/nodeColor.ts'
import { chooseRingLayout, withoutIdleSpares } from '../../../src/ui/figures/ring/stageLayout.ts'

/** D joins at 2,000 ms, and B crashes 60 ms later. */
const CRASH_DURING_JOIN =
  '#/hashing/sandbox?dice=2&t=7000ms&f=95eaad2228edac54&w=qsqGJoI32_5JObVSyYQ9UbFN7jL5q0&x=zi46ONtAxMgADHUMdQ1MdJRclnWqlvMTcVCUrpaz8zDyl2lgdoCIzsBIQVHJSio3Vqa7ViQZKREcr5SYCFenoGoIkgSJKIak5OQouVgpgzTpw44F6DGNjAQ&v=3'
/** C loses its disk at 2,000 ms and restarts at 2,500 ms. */
const WIPE =
  '#/hashing/sandbox?dice=2&t=9000ms&f=527483a03915d015&w=qsqGJoI32_5JObVSyYrRggVz_mpUnS&x=zPY1LCoAwDESvErIeoRU8QY8Rsii0YPEHtq7EuxsVnOV7zIyIOPTuDTwcODDafmSFieHjjzGuivOCmBHhJZaV0T0VZ4TDHutIgeKaaN5qptIqpVInxn9gA171Bg&v=3'
/** With two replicas, C crashes at 2,000 ms. */
const CRASH_WITH_REPLICAS =
  '#/hashing/sandbox?dice=2&set=copies:2&t=7900ms&f=9e88f3d543482710&w=qsqmge9ifbjF1gQ0GYsdonaDohR&x=zPYwxDoAgEAS_YrZeE7CwsOUZlysojFJIIXSEv3tQuOXsZETEcXNz9HREgNLY_jM_mbJ1il0ieGLK4Dp0N1hDOWtN-So4Wu8mIbyx3EsA_7oVvOoH&v=3'

const lab = createLocalLab([sim])

async function frameAt(link: string, ms: number): Promise<Frame> {
  await lab.open(link)
  return (await lab.seek({ us: ms * 1000 })).frame
}

function cardOf({ cluster }: Frame, id: string) {
  const { headline, parts = [], detail } = cluster.nodes.find((node) => node.id === id)!
  const keys = parts.flatMap((part) => (part.kind === 'queue' ? part.items : []))
  return {
    headline: headline?.text,
    keys: keys.map(({ text, state }) => `${text} ${state ?? 'replica'}`),
    detail,
  }
}

/** Hollow dots are in parentheses. */
function dotsOf({ ring }: Frame, key: string): string[] {
  return listDots(ring!.keys.find((each) => each.key === key)!).map(({ node, isHeld }) =>
    isHeld ? ring!.nodes[node]!.id : `(${ring!.nodes[node]!.id})`,
  )
}

const notesOf = ({ ring }: Frame) => listKeyNotes(ring!).map(({ text }) => text)
const keysWith = ({ ring }: Frame, fault: string) =>
  ring!.keys.filter((key) => key.fault === fault).map(({ key }) => key)
const shownIn = ({ cluster, ring }: Frame) => withoutIdleSpares(cluster, ring!)

test('keys that never arrived are still on their old owner, in transit', async () => {
  const frame = await frameAt(CRASH_DURING_JOIN, 7_000)
  expect(cardOf(frame, 'B').keys).toEqual(['mango', 'kiwi', 'clove', 'kale'].map((key) => `${key} committed`))
  expect(cardOf(frame, 'D')).toEqual({
    headline: '0 of 3',
    keys: ['mango←B pending', 'kiwi←B pending', 'clove←B pending'],
    detail: expect.stringMatching(/^asks B again in \d\.\d s$/),
  })
  expect(cardOf(frame, 'dir').detail).toBe('rebalancing: waits for B and D')
  expect(dotsOf(frame, 'mango')).toEqual(['B', '(D)'])
  expect(notesOf(frame)).toContain('3 keys still to copy from B to D')
  expect(keysWith(frame, 'unavailable')).toEqual(['mango', 'kiwi', 'clove', 'kale'])
  expect(describeHeadline(ringModel(frame.ring!)).title).toBe('3 of 12 keys must move')
})

test('the keys of a wiped disk are marked lost until they are written again', async () => {
  const keys = ['banana', 'mint', 'wheat', 'grape', 'leek', 'oat']
  for (const ms of [2_100, 2_700]) {
    const frame = await frameAt(WIPE, ms)
    expect(cardOf(frame, 'C')).toMatchObject({ headline: '0 of 6', keys: keys.map((key) => `${key} lost`) })
    expect(keysWith(frame, 'lost')).toEqual(keys)
  }
  const later = await frameAt(WIPE, 9_000)
  expect(keysWith(later, 'lost')).toEqual(['banana', 'wheat', 'leek'])
  expect(notesOf(later)).toContain('mint, grape, oat: old value lost, written anew by a client')
  expect(cardOf(later, 'C')).toMatchObject({ headline: '3 of 6', detail: '3 keys lost: no copy is left' })
})

test.each([
  { copies: 1, dots: ['C'], notes: ['6 keys unavailable without C'] },
  { copies: 2, dots: ['C', 'A'], notes: ['10 keys unavailable without C (each needs 2 of 2 replicas)'] },
  { copies: 3, dots: ['C', 'A', 'B'], notes: [] },
])(
  'with $copies replicas, each is drawn, and so is what a crash makes unavailable',
  async ({ copies, dots, notes }) => {
    const frame = await frameAt(
      CRASH_WITH_REPLICAS.replace('copies:2', `copies:${copies}`).replace(/&f=\w+/, ''),
      7_900,
    )
    expect(dotsOf(frame, 'mint')).toEqual(dots)
    expect(cardOf(frame, 'A').keys.includes('mint replica')).toBe(copies > 1)
    expect(notesOf(frame).filter((note) => note.includes('unavailable'))).toEqual(notes)
  },
)

test('with replicas, the headline counts primaries and the note counts replicas', async () => {
  await frameAt('#/hashing/sandbox?dice=2&set=copies:3', 2_000)
  await lab.inject({ kind: 'tell', node: 'D', order: { name: 'join' } })
  const { frame } = await lab.seek({ us: 2_100_000 })
  expect(describeHeadline(ringModel(frame.ring!)).title).toBe('3 of 12 keys change primary')
  expect(notesOf(frame)).toContain('11 replicas still to copy to D')
})

test('keys are not called lost while the initial data is loading', async () => {
  await lab.open('#/hashing/sandbox')
  for (let ms = 1; ms < 60; ms += 3) {
    const { frame } = await lab.seek({ us: ms * 1000 })
    expect(keysWith(frame, 'lost'), `at ${ms} ms`).toEqual([])
  }
})

test('a transfer names its keys, and a spare has a card from its request to join', async () => {
  const idsIn = (frame: Frame) =>
    shownIn(frame)
      .nodes.map(({ id }) => id)
      .join(' ')
  expect(idsIn(await frameAt('#/hashing/sandbox', 2_000))).toBe('A B C dir c1')
  await lab.inject({ kind: 'tell', node: 'D', order: { name: 'join' } })
  const captions = new Set<string>()
  for (let ms = 2_010; ms < 2_500; ms += 20) {
    const { frame } = await lab.seek({ us: ms * 1000 })
    expect(idsIn(frame)).toBe('A B C D dir c1')
    for (const { caption } of frame.cluster.arrows!) captions.add(caption)
  }
  expect([...captions]).toEqual(expect.arrayContaining(['fetch mango, 2 more', 'move mango, 2 more']))
})

test('a node that is seen alone shows its own disk, without the verdict that keys are lost', async () => {
  await frameAt(WIPE, 2_700)
  const { seen, frame } = await lab.seeAs('C')
  await lab.seeAs(null)
  expect(cardOf({ ...frame, ...seen!.frame }, 'C').keys).toContain('leek pending')
})

test.each([
  { width: 1037, height: 680, kind: 'beside' },
  { width: 980, height: 440, kind: 'beside' },
  { width: 900, height: 290, kind: 'single' },
  { width: 390, height: 640, kind: 'above' },
  { width: 390, height: 380, kind: 'single' },
])('a sandbox stage of $width × $height px is laid out as $kind', async ({ kind, ...size }) => {
  const frame = await frameAt(CRASH_DURING_JOIN, 7_000)
  expect(
    chooseRingLayout(frame.ring!, shownIn(frame), size, { prefersCards: true, isLarge: false }).kind,
  ).toBe(kind)
})

test('the ring states its rule, and six nodes have six colors', async () => {
  const { cluster, ring } = await frameAt('#/hashing/sandbox?set=tokens:64&set=copies:3', 500)
  expect(ring!.rule![1]).toBe(
    '64 positions (virtual nodes) per node. A key’s primary is the next node clockwise. Replicas: the next 2 distinct nodes.',
  )
  expect(withRingHues(cluster, ring!).nodes.flatMap(({ hue }) => hue ?? [])).toEqual([1, 2, 3, 4, 5, 6])
})

test('without replicas, the table lists the keys that moved', async () => {
  const { ring } = await frameAt(CRASH_DURING_JOIN, 7_000)
  expect(listTableKeys(ring!).map(({ key }) => key)).toEqual(['mango', 'kiwi', 'clove'])
})

test('named cuts leave out nodes that were never added', async () => {
  await frameAt('#/hashing/sandbox', 500)
  const ends = cutShapes(lab.getState()).flatMap(({ links }) => links.flat())
  expect([...new Set(ends)].sort()).toEqual(['A', 'B', 'C', 'dir'])
})
