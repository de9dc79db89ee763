// What the page plays back: the story of a found run, and the safer version of a design.

import { expect, test } from 'vitest'
import { SIMS } from '../../../../src/app/registry.ts'
import { createLocalLab } from '../../../../src/lab/remote/local.ts'
import { createInterventionLookup } from '../../../../src/lab/run/words/narrate.ts'
import { drawTrial } from '../../../../src/lab/tools/batch/trial.ts'
import type { FailureFound, SearchRequest } from '../../../../src/lab/tools/search/types.ts'
import { IS_NIGHTLY } from '../../../effort.ts'
import { runExperiment } from '../../../experiments/experiment.ts'
import { documentOf, search, showsFailure } from '../../../search/measure.ts'

/** The check of the safer setting takes most of a search's time, so it runs only on request. */
async function find(request: SearchRequest, needsSafer = false): Promise<FailureFound> {
  const stop = new AbortController()
  const onFailure = () => needsSafer || stop.abort()
  const result = await search(request, SIMS, { signal: stop.signal, onFailure })
  if (!result.found) throw new Error(result.tried.text)
  return result
}

/** With what clients had seen by the first and by the last step. */
async function play(link: string) {
  const lab = createLocalLab(SIMS)
  const { trouble, run } = await lab.open(link)
  expect(trouble).toBeNull()
  await lab.seek({ row: run.beats[0]!.row })
  const first = await lab.outcome()
  await lab.seek({ row: run.beats.at(-1)!.row })
  return { captions: run.beats.map(({ say }) => say), verdict: run.learnt, first, last: await lab.outcome() }
}

function onDesign(database: string): SearchRequest {
  const line = `${IS_NIGHTLY ? 'users' : 'users (40 req/s)'} -> api x2 -> db(${database})`
  const document = { ...documentOf('load/own', {}, line), v: 5, grammar: 2 } as const
  return { subject: { document }, target: 'lostWrite', faults: IS_NIGHTLY ? undefined : ['crash'] }
}

let lostWrite: Promise<FailureFound> | undefined
const findLostWrite = () => (lostWrite ??= find(onDesign('primary + 2 replicas, async'), true))

test('an async database in a design loses a write, and semi-sync keeps it', async () => {
  const { walkthrough, safer, failure, document } = await findLostWrite()
  const failing = await play(walkthrough)
  // At the higher request rate, two writes are acknowledged within the replication lag.
  const lost = IS_NIGHTLY ? 2 : 1
  expect([failing.first.requests, failing.last.lostWrites]).toEqual([0, lost])
  expect(failing.captions.join(' ')).toMatch(/commits entry.*db-1 crashes.*promotes db-[23]/)
  expect(failing.verdict).toMatch(new RegExp(`^${lost} acknowledged writes? lost$`))
  expect(safer!.title).toBe('With semi-sync replication on db')
  expect(safer!.document.added).toEqual(document.added)
  expect(showsFailure(safer!.document, failure)).toBe(false)
  expect(await play(safer!.walkthrough)).toMatchObject({ verdict: 'No lost write', last: { lostWrites: 0 } })
})

test('a Raft database in a design loses none', async () => {
  const result = await search({ ...onDesign('raft, 3 nodes'), budget: IS_NIGHTLY ? undefined : 100_000 })
  expect(result.found).toBe(false)
})

test('a failure that takes no fault still has steps that lead to it', async () => {
  const { walkthrough, account } = await find({ subject: { document: documentOf('multileader/sandbox') } })
  const { captions, last } = await play(walkthrough)
  expect(account.actions).toEqual([])
  expect(captions[0]).toBe('This run fails without any fault.')
  const [, kept, lost] = /accepts “(.+?)”.*reply to “(.+?)”: OK/.exec(captions.join(' '))!
  expect(captions.at(-1)).toContain(`replaces ${lost} with ${kept}`)
  expect(last.lostWrites).toBe(1)
})

test.runIf(IS_NIGHTLY)('a failure long after its fault ends the steps, with its cause', async () => {
  const line = 'users (2 req/s, 100% writes) -> api -> queue -> worker -> db'
  const document = { ...documentOf('load/own', {}, line), v: 5, grammar: 2 } as const
  const found = await find({ subject: { document }, target: 'duplicate', faults: ['partition'] })
  expect((await play(found.walkthrough)).captions.at(-2)).toContain('visibility timeout')
  expect(found.steps.map(({ text }) => text).join()).toMatch(/is lost.*visibility timeout/)
})

let lostCopy: Promise<FailureFound> | undefined
const findLostCopy = () =>
  (lostCopy ??= find({ subject: { document: documentOf('replication/own', { acks: 'none' }) } }))

async function askWhy({ walkthrough }: FailureFound) {
  const lab = createLocalLab(SIMS)
  const { row } = (await lab.open(walkthrough)).run.beats.at(-1)!
  await lab.seek({ row })
  return { lab, faults: (await lab.why({ row })).lines.filter(({ kind }) => kind === 'intervention') }
}

test('"Why?" traces a write that a design lost back to the crash', async () => {
  expect((await askWhy(await findLostWrite())).faults).toHaveLength(1)
})

test('a found run names the user only for a fault that the user adds', async () => {
  const { lab, faults } = await askWhy(await findLostCopy())
  expect(faults).toMatchObject([{ text: expect.not.stringMatching(/you/i) }])
  expect(lab.getState().frame.faults.map(({ isPlanned }) => isPlanned)).not.toContain(false)
  await lab.setStory(null)
  await lab.inject({ kind: 'pause', node: 'c1' })
  const texts = (await lab.account()).actions.map(({ text }) => text)
  expect(texts.length).toBeGreaterThan(1)
  expect(texts.filter((text) => /you/i.test(text))).toEqual(['You pause c1'])
})

test.each(SIMS)('$id: no fault of a chaos sweep is the user’s', (sim) => {
  const options = { settings: {}, broken: [], isChaotic: true, endUs: 10_000_000 }
  const faults = ['1', '2', '3', '4', '5', '6'].flatMap(
    (seed) => drawTrial(sim, sim.scenarios[0]!, seed, false, options).faults,
  )
  const find = createInterventionLookup(faults, [])
  expect(new Set(faults.map(({ id }) => find(id)!.doer))).toEqual(new Set(['sweep']))
})

async function findCaptions(
  system: string,
  script: string,
  options: Partial<SearchRequest> = {},
  needsSafer = false,
) {
  const { document } = await runExperiment(system, `seed 2; ${script}`)
  const found = await find({ subject: { document }, ...options }, needsSafer)
  return { ...found, ...(await play(found.walkthrough)) }
}

test('an outage has one length, and ends on its cause', async () => {
  const { captions, failure, mechanism } = await findCaptions('transactions', '', { target: 'outage' })
  expect(captions.join()).not.toMatch(/so far|waited at least/)
  expect(mechanism).not.toBeNull()
  expect(captions.at(-1)).toContain(`${mechanism} ${failure.text}.`)
})

test('a long last caption keeps the mechanism', async () => {
  const { captions, mechanism, failure } = await findCaptions('transactions', 'option 3PC')
  expect(captions.at(-1)).toContain(mechanism ?? failure.explanation)
})

test('the story of a stale read leaves out other traffic, and the safer run says what it guarantees', async () => {
  const { captions, safer } = await findCaptions('raft', 'set reads local', {}, true)
  expect(captions.filter((caption) => /asks n\d to read/.test(caption))).toHaveLength(1)
  expect(captions.join()).not.toMatch(/heartbeats|learns from/)
  expect((await play(safer!.walkthrough)).captions.at(-1)).toContain('reads are never stale')
})

test('the safer run has a step at which the restored rule acts', async () => {
  const document = { ...documentOf('raft/sandbox'), broken: ['votesTwice'] }
  const { safer } = await find({ subject: { document } }, true)
  expect((await play(safer!.walkthrough)).captions.join()).toMatch(/The rule acts here: n\d refuses to vote/)
})

test.runIf(IS_NIGHTLY)('a duplicate names and marks the component that applied it', async () => {
  const design =
    'design 3\nweb: users\ndb: database\nq: queue\nmailer: service\nflow buy from web [rate=10/s, writes=100%] {\nweb -> db.write\ndb ~> q -> mailer\n}'
  const { walkthrough, failure } = await findCaptions('load', design, {
    target: 'duplicate',
    faults: ['pause'],
  })
  expect(failure.explanation).toContain('mailer did not deduplicate')
  const lab = createLocalLab(SIMS)
  await lab.seek({ row: (await lab.open(walkthrough)).run.beats.at(-1)!.row })
  const marked = lab.getState().frame.flow!.boxes.filter(({ warning }) => warning === 'duplicate write')
  expect(marked.map(({ node }) => node)).toEqual(['mailer'])
})

async function findRuleCaptions(system: string, rule: string) {
  const found = await find({ subject: { system, rules: [rule] } })
  return { ...found, ...(await play(found.walkthrough)) }
}

test('a failure without a mechanism ends on its own event', async () => {
  const { captions } = await findRuleCaptions('transactions', 'votesBeforeForce')
  expect(captions.join()).toContain('decides to commit')
  expect(captions.at(-1)).toContain('no longer has its changes, so it records an abort')
})

test('a rule that acts in the last event shares its caption with the mechanism, and nothing is cut off', async () => {
  const { captions, ruleEffect, mechanism } = await findRuleCaptions('events', 'noRequestKey')
  expect(captions.at(-1)).toContain(`${ruleEffect!.text}. ${mechanism ?? ''}`)
})

test('a node that reverses its own decision is not said to disagree with itself', async () => {
  const { failure } = await findRuleCaptions('transactions', 'tellsBeforeForce')
  expect(failure.text).toMatch(/(\w+) decided to abort it, but \1, when it first decided, did not/)
})

test.runIf(IS_NIGHTLY)(
  'an outage is explained by its first failure, not by a request that queued behind it',
  async () => {
    const subject = { document: documentOf('kafka/own') }
    const { mechanism } = await find({ subject, target: 'outage', faults: ['loss'], budget: 300_000 })
    expect(mechanism).toContain('lost in the network')
  },
)

test.each([
  ['raft', 'voteNotPersisted', undefined, /leads term 1.*crashes/],
  ['leases', 'noFencing', ['pause' as const], /token 1 expires.*with token 2.*accepts it/],
  ['raft', 'dropsTail', undefined, /(n\d) has .* leads term 1.*\1 crashes/],
  ['paxos', 'skipsFsync', undefined, /accepts (r1=\d+) in ballot.*crashes.*\1 is chosen/],
])('the steps to a conflict in %s include its first side', async (system, rule, faults, step) => {
  const { walkthrough } = await find({ subject: { system, rules: [rule] }, ...(faults && { faults }) })
  const story = (await play(walkthrough)).captions.join(' ')
  expect(story).toMatch(step)
})

test.runIf(IS_NIGHTLY)(
  'the story of a broken invariant follows its request, and ends on the harm once',
  async () => {
    const { walkthrough } = await find({ subject: { document: documentOf('load/charges') } })
    const { captions } = await play(walkthrough)
    expect(captions.join(' ')).toMatch(/Submits a payment.*api crashes.*provider charges the card/)
    expect(captions.filter((each) => each.includes('was charged, but'))).toHaveLength(1)
  },
)

test.each([
  ['dropped', 'raft', 'noDedup', 'loss', /ClientReply from n\d to (c\d) is lost.*\1.* retries/s],
  [
    'duplicated',
    'replication',
    'noDedup',
    'duplicate',
    /A duplicate of the Request from c\d reaches (n\d)\n\1 appends entry 2/,
  ],
  ['late', 'events', 'noRequestKey', 'delay', / to (c\d) is delayed, and has not arrived.*\1 retries/s],
] as const)('the steps include the %s message that mattered', async (_, system, rule, fault, pattern) => {
  const { steps, walkthrough, failure } = await find({ subject: { system, rules: [rule] }, faults: [fault] })
  const texts = steps.map(({ text }) => text)
  expect(texts.join('\n')).toMatch(pattern)
  expect(new Set(texts).size).toBe(texts.length)
  const rows = [...steps.map(({ row }) => row), failure.event - 1]
  expect(rows).toEqual(rows.toSorted((a, b) => a - b))
  const story = (await play(walkthrough)).captions.join(' ')
  expect(texts.filter((text) => !story.includes(text))).toEqual([])
})

test('the steps to a lost write include the copy that a partition dropped, and each event once', async () => {
  const { steps } = await findLostCopy()
  const texts = steps.map(({ text }) => text)
  expect(texts.join('. ')).toMatch(/Append from n1 to n\d is lost.*is written.*promotes/)
  expect(new Set(texts).size).toBe(texts.length)
})

test('the lead-up to an isolation anomaly lists the reads and writes that form it', async () => {
  const { leadUp } = await find({ subject: { document: documentOf('isolation/own') } })
  expect(leadUp.map(({ text }) => text).join('. ')).toMatch(
    /T101 reads b=100.*T102 reads b=100.*T101 commits/,
  )
})

test.runIf(IS_NIGHTLY).each([
  [
    'staleRead',
    'users (100/s, 20% writes) -> lb -> api x2 -> cache, db',
    /invalidation .* is delayed.*users receives the response.*serves key.*had not heard of the write/,
  ],
  [
    'duplicate',
    'users (40 req/s, 100% writes) -> api -> jobs(queue) -> worker -> db',
    /A duplicate of the job.*db writes.*did not deduplicate/,
  ],
] as const)('the story of a %s in a design tells the earlier write', async (target, line, story) => {
  const document = { ...documentOf('load/own', {}, line), v: 5, grammar: 2 } as const
  const { walkthrough } = await find({ subject: { document }, target })
  expect((await play(walkthrough)).captions.join(' ')).toMatch(story)
})
