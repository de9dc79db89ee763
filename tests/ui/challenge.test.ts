// The page's side of a challenge, over a real lab: grading that is overtaken, storage, and the session of a watched drill.

import { afterEach, expect, test, vi } from 'vitest'
import { resolveText } from '../../sims/load/compile/legacy/resolve.ts'
import { sim } from '../../sims/load/sim.ts'
import { EMPTY_CANVAS } from '../../src/design/canvas.ts'
import { EMPTY_DESIGN } from '../../src/design/design.ts'
import { registryWith } from '../../src/document/registry.ts'
import { createLocalLab } from '../../src/lab/remote/local.ts'
import { toStoredSession } from '../../src/lab/session/storedSession.ts'
import { createLocalRunner } from '../../src/lab/tools/pool/local.ts'
import { Attempt } from '../../src/ui/features/challenge/attempt.ts'
import { loadHintCount, saveHintCount } from '../../src/ui/features/challenge/storage.ts'
import { isChallenge, isDesigning } from '../../src/ui/state/view.ts'
import { need } from '../design/designs.ts'
import { lineLink } from '../design/frozen.ts'

const CHALLENGE = 'load/url-shortener'
/** It fails without a run, because nothing stores the links. */
const NO_DATABASE = 'users -> api'
const toBoard = (text: string) => ({ design: need(resolveText(text)), canvas: EMPTY_CANVAS })
const DESIGN = toBoard(NO_DATABASE)

const createPool = () => ({ runners: [createLocalRunner(registryWith([sim]))], end: vi.fn() })

test('a canceled grading reports nothing, and every pool is ended', async () => {
  const attempt = new Attempt(CHALLENGE, 'mine')
  const [first, second] = [createPool(), createPool()]
  const canceled = attempt.grade(DESIGN, first)
  attempt.cancel()
  await canceled
  expect(attempt.store.get()).toMatchObject({ progress: null, result: null, error: null })
  await attempt.grade(DESIGN, second)
  expect(attempt.store.get()).toMatchObject({ progress: null, result: { card: { passed: false } } })
  for (const { end } of [first, second]) expect(end).toHaveBeenCalledOnce()
})

afterEach(() => void vi.unstubAllGlobals().unstubAllEnvs())

const reload = (challenge = CHALLENGE, document = 'mine') => ({
  ...new Attempt(challenge, document).store.get(),
  hintsShown: loadHintCount(challenge),
})

async function saveAttempt() {
  const items = new Map<string, string>()
  vi.stubGlobal('localStorage', {
    getItem: (key: string) => items.get(key) ?? null,
    setItem: items.set.bind(items),
    removeItem: items.delete.bind(items),
  })
  const attempt = new Attempt(CHALLENGE, 'mine')
  await attempt.grade(DESIGN, createPool())
  saveHintCount(CHALLENGE, 2)
  return { attempt, items }
}

test('a reload keeps the hints and the scorecard of each challenge, until it is closed', async () => {
  const { attempt } = await saveAttempt()
  expect(reload()).toEqual({ ...attempt.store.get(), hintsShown: 2 })
  expect(reload('load/chat')).toMatchObject({ hintsShown: 0, result: null })
  expect(reload(CHALLENGE, 'another').result).toBeNull()
  attempt.setResult(null)
  expect(reload()).toMatchObject({ hintsShown: 2, result: null })
})

test('another version of the grader keeps the hints and discards the scorecard', async () => {
  expect(import.meta.env.GRADER_VERSION).toMatch(/^\w{12}$/)
  await saveAttempt()
  vi.stubEnv('GRADER_VERSION', 'next')
  expect(reload()).toMatchObject({ hintsShown: 2, result: null })
})

test('damaged or misplaced data is ignored', async () => {
  const { items } = await saveAttempt()
  const [key, saved] = [...items].find(([key]) => key.includes('scorecard'))!
  items.set(key.replace(CHALLENGE, 'load/chat'), saved)
  expect(reload('load/chat').result).toBeNull()
  const edits = [saved.slice(0, -9), saved.replace('failed', 'passed'), saved.replace('api', 'web')]
  for (const text of [...edits, 'null', '{}', '-1', '1.5']) {
    for (const key of items.keys()) items.set(key, text)
    expect(reload()).toMatchObject({ hintsShown: 0, result: null })
  }
})

test.each([
  ['full', ['setItem']],
  ['blocked', ['getItem', 'setItem', 'removeItem']],
] as const)('grading works with %s storage, and no older scorecard comes back', async (_, methods) => {
  await saveAttempt()
  for (const method of methods)
    localStorage[method] = () => {
      throw new Error('refused')
    }
  const attempt = new Attempt(CHALLENGE, 'mine')
  saveHintCount(CHALLENGE, 3)
  await attempt.grade(toBoard('users -> web'), createPool())
  expect(attempt.store.get()).toMatchObject({ result: toBoard('users -> web'), error: null })
  expect(reload().result).toBeNull()
})

test('a run that is opened apart leaves no trace in the history of the design', async () => {
  const lab = createLocalLab([sim])
  await lab.open(lineLink(CHALLENGE, NO_DATABASE))
  const before = await lab.setLine('users -> api -> db')
  const link = await lab.link()
  expect((await lab.open(lineLink(CHALLENGE, 'users -> web'), { isApart: true })).canUndo).toBe(false)
  expect((await lab.open(link, { kept: toStoredSession(before) })).tree).toEqual(before.tree)
})

test('a candidate gets the canvas of a challenge, and its cost follows the design', async () => {
  const lab = createLocalLab([sim])
  await lab.open(lineLink(CHALLENGE, NO_DATABASE))
  const state = await lab.open(await lab.link({ for: 'audience' }))
  const opensCanvas = isDesigning({ designView: null }, state)
  expect([state.isHanded, isChallenge(state), opensCanvas]).toEqual([true, true, true])
  const [one, three] = await Promise.all(
    [1, 3].map((n) => lab.priceDesign(toBoard(`users -> api x${n}`).design)),
  )
  expect(three!.total).toBe(3 * one!.total)
  expect(await lab.priceDesign(EMPTY_DESIGN)).toBeNull()
})
