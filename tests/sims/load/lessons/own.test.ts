// A system of one's own in the place of a scenario's: in documents, links, branches and saved runs.

import { expect, test } from 'vitest'
import { sim } from '../../../../sims/load/sim.ts'
import { sim as raft } from '../../../../sims/raft/sim.ts'
import { readDocument } from '../../../../src/document/document.ts'
import { readRun, writeFile, writeLink } from '../../../../src/document/links/link.ts'
import { createLocalLab } from '../../../../src/lab/remote/local.ts'

const SIMS = [sim, raft]
const LINE = 'people(50/s, 2 tries) -> lb(two choices) -> web*3(2 workers) -> db(300/s)'

const nodesIn = (lab: ReturnType<typeof createLocalLab>) => lab.getState().frame.nodes.map(({ id }) => id)

test('another line is another run, that undo takes back and a link brings', async () => {
  const lab = createLocalLab(SIMS)
  await lab.open('load/own')
  expect(nodesIn(lab)).toEqual(['users', 'api', 'db'])
  await lab.seek({ us: 3_000_000 })
  await lab.inject({ kind: 'pause', node: 'api' })
  await lab.setLine(LINE)
  expect(lab.getState().trouble).toBeNull()
  expect(nodesIn(lab)).toEqual(['people', 'lb', 'web1', 'web2', 'web3', 'db'])
  // Nobody of that name is there to be paused.
  expect(lab.getState().run.interventions).toEqual([])
  await lab.inject({ kind: 'pause', node: 'web2' })
  const link = await lab.link()
  const fingerprint = await lab.fingerprint()

  const other = createLocalLab(SIMS)
  await other.open(link)
  expect(other.getState().trouble).toBeNull()
  expect(other.getState().line).toEqual(lab.getState().line)
  expect(await other.fingerprint()).toBe(fingerprint)

  await lab.undo()
  await lab.undo()
  expect(nodesIn(lab)).toEqual(['users', 'api', 'db'])
})

test('whatever is written, the document is as it would be read again', async () => {
  const lab = createLocalLab(SIMS)
  await lab.open('load/own')
  const stock = lab.getState().line!.text
  for (const line of [LINE, stock]) {
    await lab.setLine(line)
    const { at, fingerprint, marks, ...document } = await lab.moment()
    const kept = { ...document, at: null, fingerprint: null, marks: [] }
    expect(readDocument(kept, SIMS)).toEqual({ document: kept, problem: null })
  }
})

test('documents name the line, and only then have the new version', async () => {
  const { document } = await readRun(`#/load/own?dice=2&line=${encodeURIComponent(LINE)}&v=4`, SIMS)
  expect(document).toMatchObject({ v: 3, line: LINE })
  expect((await readRun(writeFile(document), SIMS)).document).toEqual(document)
  const stock = (await readRun('#/load/own?dice=2', SIMS)).document
  expect(stock.v).toBe(2)
  expect(stock).not.toHaveProperty('line')
  expect(await writeLink(stock, SIMS)).not.toContain('line')
})

test.each([
  ['#/load/own?dice=2&line=users-%3E&v=4', 'A name is missing before the end'],
  ['#/load/own?dice=2&line=a-%3Eb-%3Ea&v=4', /^Circular dependency/],
  ['#/load/busy?dice=2&line=a-%3Eb', 'load/busy has a fixed cluster, which cannot be replaced'],
  ['#/raft/leader-dies?dice=2&line=a-%3Eb', /^raft\/leader-dies has a fixed cluster/],
])('%s opens without it, and says why', async (link, problem) => {
  const reading = await readRun(link, SIMS)
  expect(reading.problem).toMatch(problem)
  expect(reading.document).not.toHaveProperty('line')
})

test('what cannot be read changes nothing', async () => {
  const lab = createLocalLab(SIMS)
  await lab.open('load/own')
  await lab.setLine('users(5 wheels) -> api')
  expect(lab.getState().trouble?.sentence).toMatch(/^Unknown option “5 wheels” for users/)
  expect(nodesIn(lab)).toEqual(['users', 'api', 'db'])
})
