// Acting in the past forks: nothing is discarded, the main line is one step away and as it was, and every branch can
// be shown again exactly as it was left.

import * as fc from 'fast-check'
import { expect, test } from 'vitest'
import { SIMS } from '../../../src/app/registry.ts'
import { findPlace, stockDocument } from '../../../src/document/document.ts'
import { Branches } from '../../../src/lab/session/branches.ts'
import { createDefaultSession } from '../../../src/lab/session/defaultSession.ts'
import type { Session } from '../../../src/lab/session/session.ts'
import { createTree, MAIN, type Tree } from '../../../src/lab/session/tree.ts'

const END_US = 2_000_000
const PLACE = findPlace(SIMS, 'raft/two-leaders')!

function aSession(scenario = 'raft/two-leaders'): Session {
  return createDefaultSession(SIMS, findPlace(SIMS, scenario)!)
}

function endPrint(session: Session): string {
  session.seek({ us: END_US })
  return session.fingerprint()
}

function names(session: Session): readonly string[] {
  return session.state.branches.map(({ name }) => name)
}

test('the first deed leaves the main line as it was', () => {
  const session = aSession()
  const stock = endPrint(session)
  session.seek({ us: 200_000 })
  session.inject({ kind: 'crash', node: 'n1' })
  expect(names(session)).toEqual(['main', 'Crash n1'])
  expect(endPrint(session)).not.toBe(stock)
  session.branch('main')
  expect(endPrint(session)).toBe(stock)
})

test('acting where nobody has looked yet goes on in the same branch; acting in the past forks', () => {
  const session = aSession()
  session.seek({ us: 200_000 })
  void session.state
  session.inject({ kind: 'crash', node: 'n2' })
  session.seek({ us: 400_000 })
  void session.state
  session.inject({ kind: 'crash', node: 'n3' })
  expect(names(session)).toEqual(['main', 'Crash n2'])
  session.seek({ us: 300_000 })
  void session.state
  session.inject({ kind: 'pause', node: 'n4' })
  expect(names(session)).toEqual(['main', 'Crash n2', 'Pause n4'])
  const [, crash, pause] = session.state.branches
  expect([crash?.parent, pause?.parent, pause?.forkUs]).toEqual(['main', crash?.id, 300_000])
  expect(session.state.branches.map(({ partsUs }) => partsUs).slice(0, 2)).toEqual([200_000, 300_000])
})

test('a branch is shown again where it was left, with the same run', () => {
  const session = aSession()
  session.seek({ us: 200_000 })
  session.inject({ kind: 'crash', node: 'n1' })
  session.seek({ us: 700_000 })
  const left = { print: session.fingerprint(), us: session.state.frame.atUs }
  const id = session.state.branches.find(({ isCurrent }) => isCurrent)!.id
  session.branch('main')
  void session.state
  session.branch(id)
  expect({ print: session.fingerprint(), us: session.state.frame.atUs }).toEqual(left)
})

test('a fork whose change is undone equals the main line, whenever it was made', async () => {
  const session = aSession()
  const stock = endPrint(session)
  await fc.assert(
    fc.property(fc.integer({ min: 0, max: END_US }), fc.constantFrom('n1', 'n2', 'n5'), (us, node) => {
      session.branch('main')
      session.seek({ us })
      void session.state
      session.inject({ kind: 'crash', node })
      session.undo()
      expect(endPrint(session)).toBe(stock)
      expect(names(session)).toEqual(['main'])
    }),
    { numRuns: 50 },
  )
})

test('undo and redo cross branches in the order of the deeds', () => {
  const session = aSession()
  session.seek({ us: 200_000 })
  void session.state
  session.inject({ kind: 'crash', node: 'n1' })
  const first = endPrint(session)
  void session.state
  session.seek({ us: 250_000 })
  session.inject({ kind: 'crash', node: 'n2' })
  const second = endPrint(session)
  session.undo()
  expect(endPrint(session)).toBe(first)
  session.undo()
  expect(names(session)).toEqual(['main'])
  session.redo()
  session.redo()
  expect(endPrint(session)).toBe(second)
  expect(names(session)).toEqual(['main', 'Crash n1', 'Crash n2'])
})

/** Three branches: of n1's crash, of n2's in that one, of n3's on the main line. */
function threeBranches(): Session {
  const session = aSession()
  const crash = (us: number, node: string) => {
    session.seek({ us })
    session.inject({ kind: 'crash', node })
    session.seek({ us: us + 100_000 })
    void session.state
  }
  crash(200_000, 'n1')
  crash(250_000, 'n2')
  session.branch('main')
  crash(300_000, 'n3')
  return session
}

function tree(session: Session): readonly string[] {
  return session.state.branches.map(
    ({ name, parent, isCurrent }) => `${parent ?? ''}/${name}${isCurrent ? '*' : ''}`,
  )
}

test('a branch is called by another name, and that is taken back', () => {
  const session = threeBranches()
  session.renameBranch('b1', '  without n1  ')
  expect(names(session)).toEqual(['main', 'without n1', 'Crash n2', 'Crash n3'])
  expect(session.state.lastAction).toBe('Rename Crash n1')
  session.undo()
  expect(names(session)).toEqual(['main', 'Crash n1', 'Crash n2', 'Crash n3'])
  session.redo()
  expect(names(session)[1]).toBe('without n1')
})

test('what grew from a removed branch hangs on what that grew from, with the same run', () => {
  const session = threeBranches()
  const whole = tree(session)
  expect(whole).toEqual(['/main', 'main/Crash n1', 'b1/Crash n2', 'main/Crash n3*'])
  session.branch('b2')
  const print = endPrint(session)
  session.removeBranch('b1')
  expect(tree(session)).toEqual(['/main', 'main/Crash n2*', 'main/Crash n3'])
  expect(session.state.branches[1]?.forkUs).toBe(200_000)
  expect(endPrint(session)).toBe(print)
  session.branch('b3')
  session.undo()
  expect(tree(session)).toEqual(whole)
})

test('whoever removes the branch on show stands on what it grew from, and comes back by undo', () => {
  const session = threeBranches()
  session.branch('b2')
  const print = session.fingerprint()
  const parent = () => session.state.branches.find(({ isCurrent }) => isCurrent)?.name
  session.removeBranch('b2')
  expect(parent()).toBe('Crash n1')
  expect(session.state.frame.faults.map(({ title }) => title)).not.toContain('n2 crashed')
  session.undo()
  expect([parent(), session.fingerprint()]).toEqual(['Crash n2', print])
  session.redo()
  expect(parent()).toBe('Crash n1')
})

test('however branches are made, called, removed and shown, all of it is taken back and done again', async () => {
  const deed = fc.oneof(
    fc.record({ do: fc.constant('crash' as const), us: fc.integer({ min: 0, max: 600_000 }) }),
    fc.record({ do: fc.constantFrom('remove' as const, 'rename' as const, 'show' as const), nth: fc.nat(5) }),
  )
  await fc.assert(
    fc.property(fc.array(deed, { maxLength: 8 }), (deeds) => {
      const session = aSession('raft/first-election')
      const before = tree(session)
      for (const each of deeds) {
        if (each.do === 'crash') {
          session.seek({ us: each.us })
          void session.state
          session.inject({ kind: 'crash', node: 'n2' })
        } else if (each.do === 'remove') session.removeBranch(`b${each.nth}`)
        else if (each.do === 'rename') session.renameBranch(`b${each.nth}`, `named ${each.nth}`)
        else session.branch(`b${each.nth}`)
      }
      const shape = () => tree(session).map((line) => line.replace('*', ''))
      const after = shape()
      let steps = 0
      for (; session.state.canUndo; steps++) session.undo()
      expect(tree(session)).toEqual(before)
      for (; steps > 0; steps--) session.redo()
      expect(shape()).toEqual(after)
      expect(session.state.canRedo).toBe(false)
    }),
    { numRuns: 40 },
  )
})

test('what cannot be called or removed says why', () => {
  const session = threeBranches()
  const refused = (verb: () => void) => {
    session.report(null)
    verb()
    return session.state.trouble?.sentence ?? ''
  }
  expect(refused(() => session.branch('b99'))).toContain('b99')
  expect(refused(() => session.removeBranch('b99'))).toContain('b99')
  expect(refused(() => session.removeBranch('main'))).toContain('main line')
  expect(refused(() => session.renameBranch('b99', 'x'))).toContain('b99')
  expect(refused(() => session.renameBranch('main', 'x'))).toContain('main line')
  expect(refused(() => session.renameBranch('b1', ' '))).toContain('1 to 60 characters')
  expect(refused(() => session.renameBranch('b1', 'x'.repeat(61)))).toContain('1 to 60 characters')
  expect(names(session)).toEqual(['main', 'Crash n1', 'Crash n2', 'Crash n3'])
})

/** A tree alone: what is done to it costs no run. */
function aTree(tree: Tree = createTree(stockDocument(PLACE))) {
  const branches = new Branches(PLACE, tree)
  const crash = (us: number) =>
    branches.edit(`Crash at ${us}`, { row: 0, us }, (draft) => {
      draft.added.push({ id: `h${us}`, atUs: us, do: { kind: 'crash', node: 'n3' } })
    })
  const listed = () => branches.pictures().map(({ name }) => name)
  const aside = () => branches.aside().map(({ name }) => name)
  return { branches, crash, listed, aside }
}

test('of more than fifty branches the oldest that nobody named are set aside, and can be shown', () => {
  const { branches, crash, listed, aside } = aTree()
  for (let us = 1; us <= 52; us++) {
    branches.go(MAIN)
    crash(us)
    if (us === 1) branches.rename('b1', 'the one to show')
  }
  expect(listed().length).toBe(50)
  expect(listed().slice(0, 3)).toEqual(['main', 'the one to show', 'Crash at 5'])
  expect(aside()).toEqual(['Crash at 4', 'Crash at 3', 'Crash at 2'])
  branches.go('b3')
  expect(branches.current.name).toBe('Crash at 3')
  expect(listed().slice(0, 4)).toEqual(['main', 'the one to show', 'Crash at 3', 'Crash at 6'])
  expect(aside()).toEqual(['Crash at 5', 'Crash at 4', 'Crash at 2'])
})

test('undo brings back what was set aside for the branch that is undone', () => {
  const { branches, crash, listed, aside } = aTree()
  for (let us = 1; us <= 50; us++) {
    branches.go(MAIN)
    crash(us)
  }
  expect(aside()).toEqual(['Crash at 1'])
  branches.undo()
  expect([listed().length, listed()[1], aside()]).toEqual([50, 'Crash at 1', []])
  branches.redo()
  expect([listed().length, listed()[1], aside()]).toEqual([50, 'Crash at 2', ['Crash at 1']])
})

test('where each grew from the one before, each hangs on one that is listed', () => {
  const { branches, crash } = aTree()
  for (let us = 100; us > 40; us--) {
    crash(us)
    branches.stood({ row: 0, us: 100 })
  }
  const pictures = branches.pictures()
  expect(pictures.map(({ parent }) => parent)).toEqual([null, ...pictures.slice(0, -1).map(({ id }) => id)])
})

test('a copy of the whole tree, as it goes over a wire, can be undone and redone like the tree itself', () => {
  const { branches, crash } = aTree()
  crash(300)
  branches.stood({ row: 0, us: 900 })
  crash(200)
  branches.rename('b1', 'first')
  branches.remove('b1')
  const copy = aTree(structuredClone(branches.whole)).branches
  const shape = (of: Branches) => [of.pictures(), of.document, of.lastTitle, of.canUndo, of.canRedo]
  for (const step of [
    'undo',
    'undo',
    'undo',
    'redo',
    'undo',
    'undo',
    'redo',
    'redo',
    'redo',
    'redo',
  ] as const) {
    expect(copy[step]()).toEqual(branches[step]())
    expect(shape(copy)).toEqual(shape(branches))
  }
})
