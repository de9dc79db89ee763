// What must hold for the account of any run. Each check compares the account with a plain run of the engine.

import { expect } from 'vitest'
import { SIMS } from '../../src/app/registry.ts'
import { scenarioOf, specOfRun } from '../../src/document/document.ts'
import { readRun } from '../../src/document/links/link.ts'
import { createWorld } from '../../src/engine/world.ts'
import { measureOutcome } from '../../src/kit/outcome/measure.ts'
import { isAction, listLines } from '../../src/lab/explain/account/picture.ts'
import { formatSummary } from '../../src/lab/explain/account/sentences.ts'
import { formatAccount } from '../../src/lab/explain/account/text.ts'
import { applyLabels } from '../../src/lab/run/words/labels.ts'
import { RAW_TEXT } from './experiment.ts'

export async function checkAccount(session) {
  const account = await session.account({ reruns: true })
  expect(formatAccount(account).join('\n')).not.toMatch(RAW_TEXT)
  const summary = formatSummary(account.summary)
  expect(summary.split(' ').length, summary).toBeLessThanOrEqual(40)
  await checkLines(session, account)
  checkCounts(session, account)
  await checkRequests(session, account)
  await checkReruns(session, account)
}

/** Each event line is a sentence of its row, and each state line is the status of a fresh run at its row. */
async function checkLines(session, account) {
  const place = scenarioOf(SIMS, session.document)
  const hooks = await place.sim.account?.()
  const world = createWorld(specOfRun(place, session.document))
  for (const line of listLines({ ...account, reruns: undefined })) {
    const [event] = session.feed(line.row, line.row + 1)
    expect(line.row, line.text).toBeLessThanOrEqual(session.state.frame.row)
    expect(event.atUs, line.text).toBeLessThanOrEqual(line.atUs)
    while (world.row < line.row) world.step()
    if (isAction(line)) expect(event.kind).toBe('intervention')
    else if (line.topic === 'violation') expect(world.violations.at(-1).row).toBe(line.row)
    else if (line.topic === 'status') expect(applyLabels(place, hooks.status(world).text)).toBe(line.text)
    else if (line.kind === 'event') expect([event.text, ...event.also]).toContain(line.text)
  }
}

function checkCounts(session, account) {
  const counted = {}
  for (const { topic, count } of listLines(account)) if (count) counted[topic] = (counted[topic] ?? 0) + count
  const violations = session.state.frame.promises.filter(({ broken }) => broken).length
  expect(counted).toEqual(countHarms(session.outcome(), violations))
}

function countHarms({ harms }, violations) {
  const totals = violations > 0 ? { violation: violations } : {}
  for (const { kind, count } of harms) {
    const topic = kind === 'overdue' ? 'slow' : kind
    totals[topic] = (totals[topic] ?? 0) + count
  }
  return totals
}

/** The request of a line has a trace, which lies within the run. */
async function checkRequests(session, account) {
  for (const line of listLines(account).filter((each) => each.request)) {
    const { request } = await session.request(line.request)
    expect(request?.id, line.text).toBe(line.request.id)
    expect(JSON.stringify(request.spans.map(({ text }) => text))).not.toMatch(/undefined|NaN/)
    for (const { fromUs, untilUs, text } of request.spans) {
      expect(untilUs, text).toBeGreaterThanOrEqual(fromUs)
      expect(untilUs, text).toBeLessThanOrEqual(account.untilUs)
    }
  }
}

/** Each row of the table equals a fresh run of the link that it opens. */
async function checkReruns(session, { reruns, untilUs }) {
  for (const [i, { title, totals }] of reruns.rows.entries()) {
    await session.openRerun(i, untilUs)
    const { document } = await readRun(await session.link(), SIMS)
    const place = scenarioOf(SIMS, document)
    const world = createWorld(specOfRun(place, document))
    world.advanceTo(untilUs)
    const { outcome } = measureOutcome(place.sim, world)
    const { outageMs, p50Ms, ...harms } = totals
    expect({ harms, outageMs, p50Ms }, title).toEqual({
      harms: countHarms(outcome, world.violations.length),
      outageMs: outcome.outageMs ?? 0,
      p50Ms: outcome.p50Ms,
    })
    session.undo()
    session.seek({ us: untilUs })
  }
}
