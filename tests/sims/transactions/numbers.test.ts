// Each number of transactions against what somebody counts who reads the same run: votes, ends, locks and log records.

import { expect, test } from 'vitest'
import { sim } from '../../../sims/transactions/sim.ts'
import { ms, numbersOn, type Page, pageOf, said, stretches, tookUs } from '../byHand.ts'

const isSame = (a: { node: string; params: readonly unknown[] }, b: typeof a) =>
  a.node === b.node && a.params[0] === b.params[0]

const longestUs = (spans: readonly { readonly us: number }[]) => Math.max(0, ...spans.map(({ us }) => us))

/** From its yes until a site hears how it ended. */
const doubts = (page: Page) =>
  stretches(page, said(page, 'votesYes'), said(page, 'commits', 'aborts'), isSame)

/** From its work until a site lets go. */
const locks = (page: Page) =>
  stretches(page, said(page, 'worked'), said(page, 'commits', 'aborts', 'cancelled'), isSame)

const rowsOf = (page: Page, { node, params: [tx] }: { node: string; params: readonly unknown[] }) =>
  Number(said(page, 'worked').find((each) => each.node === node && each.params[0] === tx)!.params[1])

/** "2,345 row-ms" */
const rowMs = (us: number) => `${ms(us).replace(' ms', '')} row-ms`

const text = (value: number) => String(Number(value.toFixed(2)))

function byHand(page: Page): Readonly<Record<string, string>> {
  const logs = said(page, 'logs')
  const names = new Set(said(page, 'begins').map(({ params }) => params[0]))
  const committed = new Set(said(page, 'commits').map(({ params }) => params[0]))
  const aborted = [...names].filter((tx) =>
    said(page, 'aborts', 'cancelled').some(({ params }) => params[0] === tx),
  )
  const waits = stretches(page, said(page, 'waitsForLock'), said(page, 'worked', 'lockTimeout'), isSame)
  const took = tookUs(page.history)
  const ends = [...committed].map((tx) => said(page, 'commits').filter(({ params }) => params[0] === tx))
  const halves = ends.map((all) => all.at(-1)!.atUs - all[0]!.atUs)
  return {
    committed: `${committed.size} of ${committed.size + aborted.length}`,
    'wrong audit totals': '0 of 0',
    aborted: String(aborted.length),
    'inconsistent outcomes': '0',
    'oversold items': '0',
    'longest in doubt': ms(longestUs(doubts(page))),
    'rows × time in doubt': rowMs(
      doubts(page).reduce((sum, { from, us }) => sum + us * rowsOf(page, from), 0),
    ),
    'longest partly committed': ms(Math.max(0, ...halves)),
    'longest wait for a lock': ms(longestUs(waits)),
    'rows × time locked': rowMs(locks(page).reduce((sum, { from, us }) => sum + us * rowsOf(page, from), 0)),
    'latency p99': took.length === page.history.length ? ms(took.at(-1)!) : 'failed',
    'latency p50': took.length === page.history.length ? ms(took[Math.ceil(took.length / 2) - 1]!) : 'failed',
    'aborted in conflict': String(
      said(page, 'cancels').filter(({ params }) => params[1] === 'lockTimeout').length,
    ),
    'forced writes per transaction': text(
      logs.filter(({ params }) => params[2] === 'forced').length / names.size,
    ),
  }
}

test.each([
  ['coordinator-dies', 2_600_000],
  ['deadlock', 900_000],
] as const)('%s', (name, us) => {
  const page = pageOf(sim, name, us)
  expect(numbersOn(sim, page)).toEqual(byHand(page))
})

test('what lasts is told with its time so far', () => {
  const page = pageOf(sim, 'coordinator-dies', 1_000_000)
  const [doubt] = doubts(page).toSorted((a, b) => b.us - a.us)
  const numbers = numbersOn(sim, page)
  expect(numbers['longest in doubt']).toBe(`${ms(doubt!.us)} so far`)
  expect(numbers['latency p99']).toBe(`${ms(1_000_000 - page.history[0]!.invokedUs)} so far`)
  expect(numbers['longest wait for a lock']).toMatch(/ so far$/)
})

test('a saga: partly applied from its first step to its last, and the customer’s money against the books', () => {
  const page = pageOf(sim, 'orchestrator-dies', 2_600_000)
  const first = said(page, 'does').find(({ params }) => params[0] === 'c1.1/1')!
  const last = said(page, 'does').findLast(({ params }) => String(params[0]).startsWith('c1.1/'))!
  const numbers = numbersOn(sim, page)
  expect(numbers['longest partly committed']).toBe(ms(last.atUs - first.atUs))
  expect(numbers).toMatchObject({ committed: '2 of 2', 'sagas that failed': '0' })
  expect(Object.keys(numbers)).not.toContain('aborted')

  const paying = pageOf(sim, 'unknown-payment', 600_000)
  const unknown = stretches(
    paying,
    said(paying, 'outcomeUnknown'),
    said(paying, 'reconciles'),
    (asked, told) => asked.params[0] === told.params[1],
  )
  const taken = said(paying, 'takes').reduce((sum, { params }) => sum + Number(params[1]), 0)
  expect(numbersOn(sim, paying)).toMatchObject({
    'charges unresolved': '0',
    'longest unresolved charge': ms(longestUs(unknown)),
    'double charges': '0',
    'charged amount recorded': `${taken} of ${taken}`,
  })
})
