// Links as mail programs, chats and address fields hand them on open the run that they were written for; and what nobody has
// touched is not touched here either.

import { readFileSync } from 'node:fs'
import * as fc from 'fast-check'
import { describe, expect, test } from 'vitest'
import { SIMS } from '../../src/app/registry.ts'
import { readRun, writeFile, writeLink } from '../../src/document/links/link.ts'
import { normalizePastedText } from '../../src/document/links/pasted.ts'
import { readViewParameters } from '../../src/document/links/viewParameters.ts'
import { registryOf } from '../../src/document/registry.ts'
import { document, place } from './documents.ts'

const FORMS = new Map(
  readFileSync('tests/document/testdata/links-as-pasted.txt', 'utf8')
    .split(/^\[(?=\w+\]\n)/m)
    .slice(1)
    .map((part) => [part.slice(0, part.indexOf(']')), part.slice(part.indexOf('\n') + 1)] as const),
)
const PLAIN = FORMS.get('plain')!.trim()
const link = (text: string) => text.replaceAll('LINK', PLAIN)

const MORE: Readonly<Record<string, string>> = {
  'at the end of a question': link('Have you seen (LINK)?'),
  'with a greeting below': link('LINK\n\nBest regards\nAnn'),
  'with a word below': link('LINK\nCheers'),
  'after a line of text': link('This one, I think:\n\n  LINK\n'),
  'in Markdown': link('[this run](LINK)'),
  'in HTML': link('<a href="LINK">this run</a>').replaceAll('&', '&amp;'),
  'with a name, in a chat': link('<LINK|this run>'),
  'with an encoded #': PLAIN.replace('#', '%23'),
  'twice encoded for a web page': PLAIN.replaceAll('&', '&amp;amp;'),
}

describe('a link as it comes', () => {
  test.each([...FORMS, ...Object.entries(MORE)])('%s', async (_name, text) => {
    const plain = await readRun(PLAIN, SIMS)
    expect(plain.problem).toBeNull()
    expect(await readRun(text, SIMS)).toEqual(plain)
  })

  test.each([...FORMS])('%s, in the address of the page', async (_name, text) => {
    const { hash } = new URL(text.replace(/^</, ''))
    expect(await readRun(hash, SIMS)).toEqual(await readRun(PLAIN, SIMS))
  })
})

test.each(['#/load/own?line=users-db(raft)', '#/raft/own?line=eu[n1%2Bn2(spare)]'])(
  'a typed link keeps its own closing brackets: %s',
  (typed) => {
    expect(normalizePastedText(typed)).toBe(typed)
    expect(normalizePastedText(`(${typed}).`)).toBe(`(${typed}`)
  },
)

describe.each([
  'users->api',
  'users -> api -> db(raft)',
  'users=>api<->db',
  'graph LR;A["Shoppers"]-->|reads|B[API]-.->C{Router}',
])('a link with the unencoded design %s', (line) => {
  const typed = `https://example.org/#/load/own?grammar=2&line=${line}`

  test.each([
    'LINK',
    '<LINK>',
    '<LINK|this run>',
    '[this run](LINK)',
    '"LINK"',
    '“LINK”',
    '`LINK`',
    'See LINK.',
  ])('keeps its text in %s', async (form) => {
    for (const whole of [typed, `${typed}&t=1s&v=6`]) {
      const { document, problem } = await readRun(form.replace('LINK', whole), SIMS)
      expect(problem).toBeNull()
      expect(document.line).toBe(line)
    }
  })
})

test('an arrow that was escaped for HTML is restored', () => {
  expect(normalizePastedText('#/load/own?line=users-&gt;api&lt;-&gt;db&amp;v=4')).toBe(
    '#/load/own?line=users->api<->db&v=4',
  )
})

test('a closing angle bracket after another parameter is not an arrow', () => {
  expect(normalizePastedText('<#/load/own?line=users->api&seed=a->')).toBe(
    '<#/load/own?line=users->api&seed=a-',
  )
})

test('the system and what is on show are found in it too', async () => {
  const pasted = '<https://example.org/#/Raft/Two-Leaders?see=tab:feed&amp;see=layout:debugging&amp;v=2>.'
  expect(readViewParameters(pasted)).toEqual(['tab:feed', 'layout:debugging'])
  const asked: string[] = []
  const loader = (id: string) => async () => {
    asked.push(id)
    return place.sim
  }
  await registryOf({ quorum: loader('quorum'), raft: loader('raft') }).of(pasted)
  expect(asked).toEqual(['raft'])
})

test('links and files of 500 random runs are left as they are', async () => {
  await fc.assert(
    fc.property(document, async (each) => {
      const written = await writeLink(each, [place.sim])
      expect(normalizePastedText(written)).toBe(written)
      expect(normalizePastedText(writeFile(each))).toBe(writeFile(each).trim())
    }),
    { numRuns: 500, seed: 6 },
  )
})

test('what is no run is told from one', async () => {
  const problemOf = async (text: string) => (await readRun(text, SIMS)).problem
  expect(await problemOf('{"hello": "world"}')).toBe(
    'this is JSON, but not a saved run: it names no scenario',
  )
  expect(await problemOf('{"type": "invoke"}\n{"type": "ok"}\n')).toBe(
    'this is a list of lines, like a history or events, not a saved run',
  )
  expect((await readRun('{"hello": "world"}', SIMS)).isUnread).toBe(true)
  expect((await readRun('#/raft/leader-dies?t=noon', SIMS)).isUnread).toBeUndefined()
})
