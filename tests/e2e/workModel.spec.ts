// Random sequences of edits and navigation, checked against a model: every stored document equals its last edit.

import type { Page } from '@playwright/test'
import * as fc from 'fast-check'
import { SIMS } from '../../src/app/registry.ts'
import { readRun } from '../../src/document/links/link.ts'
import { stockLink } from '../../src/document/links/stockLink.ts'
import { tries } from '../effort.ts'
import { button } from './canvas.ts'
import { drop } from './drop.ts'
import { expect, press, ready, settled, test, visitor, watch } from './page.ts'
import { link, stored } from './work.ts'

/** A document's content is the list of names that its edits have added. */
interface Session {
  readonly kind: 'design' | 'story'
  readonly document: { saved: string[] | null }
  names: string[]
  /** The earlier contents that Undo must be able to reach. */
  past: string[][]
}

class Model {
  readonly documents: Session['document'][] = []
  /** The history entries. Null is a page without a run. */
  entries: (Session | null)[] = [null]
  at = 0
  count = 0

  get session() {
    return this.entries[this.at]
  }

  visit(session: Session | null) {
    this.entries = [...this.entries.slice(0, ++this.at), session]
  }

  begin(kind: Session['kind']) {
    this.documents.push({ saved: null })
    this.visit({ kind, document: this.documents.at(-1), names: [], past: [] })
  }

  save(names: string[]) {
    this.session.names = names
    this.session.document.saved = names
  }

  /** An entry whose document has been edited since shows the latest edit. */
  go(step: number) {
    this.at += step
    const { document, names } = this.session ?? {}
    if (document?.saved && document.saved !== names)
      Object.assign(this.session, { names: document.saved, past: [] })
  }
}

const namesIn = (text: string) => [...new Set(text.match(/mark\d+/g))].sort()

const STEPS: Record<string, unknown> = {
  async newDesign(model, page) {
    model.begin('design')
    await navigate(page, () =>
      page.evaluate((hash) => location.assign(hash), `${stockLink('load/own')}&seed=${++model.count}`),
    )
  },
  async newStory(model, page) {
    model.begin('story')
    await navigate(page, () =>
      page.evaluate(
        (hash) => location.assign(hash),
        `${stockLink('raft/own')}&seed=${++model.count}&t=300ms`,
      ),
    )
  },
  edit: {
    when: (model) => model.session,
    async run(model, page) {
      const { kind, names, past } = model.session
      past.push(names)
      model.save([...names, `mark${++model.count}`])
      await page.evaluate(kind === 'design' ? addNote : addToStory, model.session.names.at(-1))
    },
  },
  undo: {
    when: (model) => model.session?.past.length,
    async run(model, page) {
      model.save(model.session.past.pop())
      await press(page, 'Control+z')
    },
  },
  escape: (_, page) => press(page, 'Escape', 'Escape'),
  present: {
    when: (model) => model.session?.document.saved,
    async run(model, page) {
      // The talk's crash is an undo step that changes no document.
      model.session.past = []
      await button(page, 'More').click()
      await page.locator('[data-key="page.present"]').click()
      await page.evaluate(() =>
        window.netsplit.inject({ kind: 'crash', node: window.netsplit.lab.getState().frame.nodes[1].id }),
      )
      await press(page, 'Escape', 'Shift+q')
    },
  },
  async import(model, page) {
    model.begin('design')
    model.save([`mark${++model.count}`])
    await drop(page, 'chart.mmd', `flowchart LR\n users --> mark${model.count}`)
    await navigate(page, () =>
      page.getByRole('dialog').getByRole('button', { name: 'Import', exact: true }).click(),
    )
  },
  badFile: (_, page, pick) => drop(page, 'bad.json', ['{"v": 6', '{"hello": 1}'][pick % 2]),
  learn: {
    when: (model) => model.session,
    async run(model, page) {
      model.visit(null)
      await link(page, 'Learn').click()
    },
  },
  open: {
    when: (model) => model.documents.some(({ saved }) => saved?.length),
    async run(model, page, pick) {
      const saved = model.documents.filter((document) => document.saved?.length)
      const document = saved[pick % saved.length]
      const { id, content } = (await readStored(page)).find(({ names }) => names.includes(document.saved[0]))
      const kind = content.kind === 'story' ? 'story' : 'design'
      model.visit({ kind, document, names: document.saved, past: [] })
      await navigate(page, () => page.evaluate((hash) => location.assign(hash), `#/work/${id}`))
    },
  },
  back: { when: (model) => model.at > 0, run: (model, page) => travel(model, page, -1) },
  forward: {
    when: (model) => model.at + 1 < model.entries.length,
    run: (model, page) => travel(model, page, 1),
  },
  async reload(model, page) {
    await page.reload()
    await (model.session ? ready(page) : expect(link(page, 'Learn')).toBeVisible())
  },
}

function addNote(text: string) {
  const { lab } = window.netsplit
  const { canvas } = lab.getState().board
  return lab.setCanvas({ ...canvas, notes: [...canvas.notes, { text }] }).then(() => {})
}

function addToStory(text: string) {
  const { lab } = window.netsplit
  const story = lab.getState().story ?? { title: 'Story', notes: '', learnt: '', steps: [], question: null }
  return lab.setStory({ ...story, notes: `${story.notes} ${text}` }).then(() => {})
}

async function navigate(page: Page, act: () => Promise<unknown>) {
  const session = () => page.evaluate(() => window.netsplit.lab.getState().session)
  const before = await session()
  await act()
  await expect.poll(session).not.toBe(before)
  await ready(page)
}

async function travel(model: Model, page: Page, step: number) {
  model.go(step)
  await page.evaluate(
    (by) =>
      new Promise((arrived) => {
        addEventListener('popstate', () => arrived(null), { once: true })
        history.go(by)
      }),
    step,
  )
  await (model.session ? ready(page) : expect(page.locator('.gallery')).toBeVisible())
}

async function readStored(page: Page) {
  const read = async (record) => {
    const { document, problem } = await readRun(record.content.link, SIMS)
    return { ...record, problem, faults: document.added, names: namesIn(JSON.stringify(document)) }
  }
  return Promise.all((await stored(page)).map(read))
}

async function check(model: Model, page: Page, revisions: Map<string, string>) {
  await settled(page)
  const sorted = (lists) => lists.map((names) => names.toSorted().join()).sort()
  const expected = sorted(model.documents.flatMap(({ saved }) => (saved ? [saved] : [])))
  await expect.poll(async () => sorted((await readStored(page)).map(({ names }) => names))).toEqual(expected)
  for (const { id, revision, names, problem, faults } of await readStored(page)) {
    expect([problem, faults]).toEqual([null, []])
    // A record whose content is the same must not have been written at all.
    const [lastNames, lastRevision] = revisions.get(id) ?? []
    if (lastNames === names.join()) expect(revision).toBe(lastRevision)
    revisions.set(id, [names.join(), revision])
  }
  if (model.session === null) return
  const shown = () =>
    page.evaluate(() => {
      const { board, story } = window.netsplit.lab.getState()
      return JSON.stringify([board, story])
    })
  await expect.poll(async () => namesIn(await shown())).toEqual(model.session.names.toSorted())
}

test('every document equals its last edit, whatever else the user does', async ({ browser }) => {
  test.setTimeout(600_000)
  const name = fc.constantFrom(...Object.keys(STEPS), 'edit', 'edit', 'edit', 'back', 'undo')
  const steps = fc.array(fc.tuple(name, fc.nat(9)), { minLength: 25, maxLength: 25 })
  const play = async (sequence) => {
    const page = await visitor(browser)
    const [model, problems, revisions] = [new Model(), watch(page), new Map()]
    try {
      await page.goto('./#/gallery')
      await expect(link(page, 'Learn')).toBeVisible()
      for (const [name, pick] of sequence) {
        const { when = () => true, run = STEPS[name] } = STEPS[name]
        if (!when(model)) continue
        await test.step(name, () => run(model, page, pick).then(() => check(model, page, revisions)))
      }
      expect(problems).toEqual([])
    } finally {
      await page.context().close()
    }
  }
  const numRuns = Number(process.env.SEQUENCES ?? tries(6))
  await fc.assert(fc.asyncProperty(steps, play), {
    seed: Number(process.env.FC_SEED ?? 20_270_108),
    numRuns,
    endOnFailure: true,
  })
})
