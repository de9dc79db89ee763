// A scorecard gives a piece of advice to a design that lacks it, and never to one that has it or that it cannot help.

import { expect, test, vi } from 'vitest'
import { someCases } from '../../../effort.ts'
import { briefOf, failuresOf, grade } from '../grade/grading.ts'

vi.setConfig({ testTimeout: 120_000 })

const DECREMENT = 'api -> db.increment [by=-1, min=0]'
const NO_KEYS = { ', idempotency-keys': '' }
const READ_FIRST = { [DECREMENT]: `api -> db.read; ${DECREMENT}` }
const declare = (text: string) => ({ 'lb: balancer': `lb: balancer; ${text}` })

const NO_COUNTER = {
  'redis: database [service-time=80us]': '',
  'limiter -> redis [timeout=50ms, optional, shared-limit]': '',
}

/** The explanations of the failures, after these replacements in the challenge's first answer. */
async function explain(name: string, edits: Record<string, string>): Promise<string> {
  let text = (await briefOf(`load/${name}`)).answers[0].line
  for (const [from, to] of Object.entries(edits)) {
    expect(text).toContain(from)
    text = text.replace(from, to)
  }
  return failuresOf(await grade(`load/${name}`, text))
    .map(({ explanation }) => explanation)
    .join('\n')
}

/** The challenge, the advice, a design that needs it, and designs that fail although they do not. */
const CASES = [
  [
    'flash-sale',
    'needs an idempotency key',
    NO_KEYS,
    READ_FIRST,
    { ...NO_KEYS, [DECREMENT]: `${DECREMENT}; api -> db.insert` },
    { [DECREMENT]: `${DECREMENT}; api -> db.increment [by=-1, min=0, again]` },
  ],
  [
    'flash-sale',
    'its bound lets',
    { 'min=0': 'min=-5' },
    { [DECREMENT]: `api -> db.read; ${DECREMENT}; api -> db.write` },
  ],
  [
    'flash-sale',
    'only after that step',
    { ...declare('q: queue; w: service * 6'), 'api -> db': 'api -> q -> w -> db' },
    {
      ...declare('counts: database; api -> counts [optional, timeout=100ms]'),
      [DECREMENT]: 'api -> counts.increment [min=0]; api -> db.insert [key=request]',
    },
  ],
  [
    'charges',
    'without an idempotency key',
    { 'provider.insert': 'provider.write' },
    {
      'charges-cards': 'charges-cards, idempotency-keys',
      'provider.insert': 'provider.write; api -> provider.write [again]',
    },
  ],
  [
    'charges',
    'follows the provider’s response',
    { '\n  api -> db.write': '' },
    { 'db.insert': 'db.insert [on-duplicate=stop]' },
  ],
  ['messaging', 'synchronous', { 'api -> outbox': 'api ~> outbox' }, declare('api -> outbox [share=50%]')],
  ['messaging', 'required', declare('api -> outbox [optional]'), { 'api -> outbox': 'api ~> outbox' }],
  [
    'messaging',
    'call to a queue',
    { 'api -> outbox.publish -> deliver -> push': 'api ~> push' },
    { 'api -> outbox': 'api ~> outbox' },
  ],
  [
    'timelines',
    'in a database too',
    { 'api -> posts.append\n  api': 'api' },
    { 'posts.append': 'posts.write [ttl=1h]' },
  ],
  [
    'short-codes',
    'Keep it in a replicated database',
    { 'api.id -> db': 'api -> db.increment; api -> cache.increment; api -> db' },
    { 'api.id -> db': 'api -> cache.increment; api -> db.increment; api -> db', 'semi-sync': 'async' },
  ],
  ['dispatch', 'Add one', { 'action=request-ride': 'action=buy' }, { 'users -> lb -> api -> db.insert': '' }],
  [
    'rate-limiter',
    'share a counter',
    NO_COUNTER,
    { '2000/s': '4000/s' },
    { ...NO_COUNTER, 'limiter * 2 [rate-limit=2000/s': 'limiter [rate-limit=4000/s' },
  ],
] as const

test.each(someCases(CASES))('%s says “%s” only where it helps', async (name, advice, lacking, ...others) => {
  expect(await explain(name, lacking)).toContain(advice)
  for (const edits of others) {
    const explanation = await explain(name, edits)
    expect(explanation).not.toBe('')
    expect(explanation).not.toContain(advice)
  }
})

test('a false sell-out names the read that declined a retry', async () => {
  expect(await explain('flash-sale', READ_FIRST)).toMatch(/reads stock:item\d = 0\..*before db can check/)
})
