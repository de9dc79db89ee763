// The pages of docs/ that list what there is are written from the code by `npm run rewrite`, and are never out of date. What
// the other pages name is there: files, commands, fields, other pages.

import { existsSync, readdirSync, readFileSync } from 'node:fs'
import { dirname, join } from 'node:path'
import { expect, test } from 'vitest'
import { describeDesign } from '../../sims/load/compile/model.ts'
import { SIMS } from '../../src/app/registry.ts'
import { TABLES } from '../../src/app/systems.ts'
import { CONSISTENCIES } from '../../src/check/judge.ts'
import { MODEL_NAMES } from '../../src/check/models/models.ts'
import { FORMATS } from '../../src/lab/explain/export/format.ts'
import { boardOf } from '../design/text/boards.ts'
import { designTextPage } from './designPage.ts'
import { scenariosPage, systemsPage, withCode } from './pages.ts'
import { productsPage } from './productsPage.ts'

const PAGES = [
  'README.md',
  'ARCHITECTURE.md',
  'CONTRIBUTING.md',
  ...readdirSync('docs')
    .filter((name) => name.endsWith('.md'))
    .map((name) => `docs/${name}`),
]
const textOf = (page: string) => readFileSync(page, 'utf8')
const found = (page: string, pattern: RegExp) => [...textOf(page).matchAll(pattern)].map((match) => match[1]!)

test('docs/scenarios.md lists every scenario', async () => {
  await expect(scenariosPage(SIMS)).toMatchFileSnapshot('../../docs/scenarios.md')
})

test('docs/systems.md says of every system what its model is', async () => {
  await expect(systemsPage(SIMS)).toMatchFileSnapshot('../../docs/systems.md')
})

test('docs/design-text.md lists every option, and its example runs', async () => {
  await expect(designTextPage()).toMatchFileSnapshot('../../docs/design-text.md')
  const [example] = found('docs/design-text.md', /```design\n([^`]+)/g)
  expect(describeDesign(boardOf(example!).design).problem).toBeNull()
})

test('docs/products.md lists every product', async () => {
  await expect(productsPage()).toMatchFileSnapshot('../../docs/products.md')
})

test('docs/extending.md quotes the current code', async () => {
  await expect(withCode(textOf('docs/extending.md'))).toMatchFileSnapshot('../../docs/extending.md')
})

test.each([
  ['docs/figures.md', Object.keys(TABLES).map((id) => `netsplit table ${id}`)],
  ['docs/histories.md', [...MODEL_NAMES, ...CONSISTENCIES]],
  ['docs/links-and-files.md', FORMATS],
])('%s leaves out nothing that there is', (page, names) => {
  expect(names.filter((name) => !textOf(page).includes(`\`${name}\``))).toEqual([])
})

test.each(PAGES)('%s names only files, scripts and pages that are there', (page) => {
  const scripts = Object.keys(JSON.parse(readFileSync('package.json', 'utf8')).scripts)
  const ran = found(page, /npm run (?:-s )?([\w:]+)/g)
  const files = found(page, /`((?:src|sims|tests|docs|dev|bin)\/[\w./-]+)`/g)
  const [links, anchors] = [
    found(page, /(?:\]\(|(?:src|srcset)=")([^)#"]+)/g),
    found(page, /\]\(([^)]*#[^)]+)\)/g),
  ]
  const isThere = (link: string) => link.includes('://') || existsSync(join(dirname(page), link))
  expect({
    scripts: ran.filter((name) => !scripts.includes(name)),
    files: files.filter((path) => !existsSync(path)),
    links: links.filter((link) => !isThere(link)),
    anchors: anchors.filter((link) => !headingsOf(page, link).includes(link.split('#')[1]!)),
  }).toEqual({ scripts: [], files: [], links: [], anchors: [] })
})

/** The anchors of the page that a link leads to, as GitHub makes them. */
function headingsOf(page: string, link: string): readonly string[] {
  const [path = ''] = link.split('#')
  const target = path === '' ? page : join(dirname(page), path)
  return found(target, /^#+ (.*)$/gm).map((title) =>
    title
      .toLowerCase()
      .replace(/[^\w\- ]/g, '')
      .replaceAll(' ', '-'),
  )
}

test('docs/extending.md puts each optional field of a system in its group', () => {
  const interfaces = textOf('src/kit/system/groups.ts').split('export interface Sim')
  const declares = (group: string, field: string): boolean => {
    const body = interfaces.find((each) => each.toLowerCase().startsWith(group)) ?? ''
    return new RegExp(`^ +(readonly )?${field}\\??[:(]`, 'm').test(body)
  }
  const rows = textOf('docs/extending.md').split('| field | group |')[1]!.split('\n\n')[0]!
  const fields = [...rows.matchAll(/^\| (`.+?`) \| (\w+) \|/gm)].flatMap(([, names, group]) =>
    names!.match(/\w+/g)!.map((field) => ({ field, group: group! })),
  )
  const pictureFields = textOf('docs/extending.md').split('| field | draws |')[1]!.split('\n\n')[0]!
  for (const [field] of pictureFields.matchAll(/(?<=^\| `)\w+/gm)) fields.push({ field, group: 'view' })
  expect(fields.length).toBeGreaterThan(10)
  expect(fields.filter(({ field, group }) => !declares(group, field))).toEqual([])
})

test('ARCHITECTURE.md has at most 1,500 words', () => {
  expect(textOf('ARCHITECTURE.md').trim().split(/\s+/).length).toBeLessThanOrEqual(1500)
})
