// Interview prompts whose flows have actions. Each starts from the obvious design, which breaks the invariant.

import type { ActionId } from '../../../../src/design/actions.ts'
import {
  type Component,
  type Design,
  EMPTY_DESIGN,
  type Hop,
  normalize,
  type Options,
} from '../../../../src/design/design.ts'
import { MS } from '../../../../src/kit/index.ts'
import { S } from '../../../../src/kit/util/time.ts'

export interface FixedFlow {
  readonly name: string
  readonly action: ActionId
  readonly rate: number
  readonly keys?: number
  /** The starting design's steps after the users call the API. A step to `api` gives that first call its operation. */
  readonly steps: readonly (Omit<Hop, 'from'> & { readonly from?: string })[]
}

export interface ActionPrompt {
  readonly id: string
  readonly title: string
  readonly blurb: string
  readonly flows: readonly FixedFlow[]
  /** The components besides the users, the API and the database. */
  readonly extras: readonly Component[]
}

const component = (name: string, kind: Component['kind'], options: Options = {}): Component => ({
  name,
  kind,
  count: 1,
  placement: [],
  options,
})

export const SERVERS = {
  service: { workers: 8, serviceUs: 10 * MS },
  store: { workers: 4, serviceUs: 5 * MS },
}
export const PUSH = component('push', 'service', {
  workers: 1_000,
  serviceUs: 15 * MS,
  managed: true,
  notifiesUsers: true,
})
export const PROVIDER = component('provider', 'store', {
  workers: 1_000,
  serviceUs: 30 * MS,
  managed: true,
  chargesCards: true,
})

const READ = { to: 'db', operation: 'read' } as const
const WRITE = { to: 'db', operation: 'write' } as const
const APPEND = { to: 'db', operation: 'append' } as const

export const FLASH_SALE: ActionPrompt = {
  id: 'flash-sale',
  title: 'Design a flash sale',
  blurb: 'More buyers than units, all at once. Never oversell.',
  flows: [{ name: 'Buy', action: 'buy', rate: 40, steps: [READ, WRITE] }],
  extras: [PUSH],
}

export const DISPATCH: ActionPrompt = {
  id: 'dispatch',
  title: 'Design ride dispatch',
  blurb: 'Several riders see the same free driver. Only one may get the ride.',
  flows: [{ name: 'Request', action: 'request-ride', rate: 40, steps: [READ, WRITE] }],
  extras: [PUSH],
}

export const SHORT_CODES: ActionPrompt = {
  id: 'short-codes',
  title: 'Design a URL shortener',
  blurb: 'Random codes, ranges or Snowflake ids: every code must lead to its own URL.',
  flows: [
    { name: 'Shorten', action: 'shorten', rate: 40, steps: [{ to: 'api', operation: 'id' }, WRITE] },
    { name: 'Resolve', action: 'resolve', rate: 60, steps: [READ] },
  ],
  extras: [],
}

export const MESSAGING: ActionPrompt = {
  id: 'messaging',
  title: 'Design a chat system',
  blurb: 'Show every conversation in order, and who is really online.',
  flows: [
    {
      name: 'Send',
      action: 'send-message',
      rate: 40,
      keys: 10,
      steps: [
        WRITE,
        { to: 'queue', operation: 'publish' },
        { from: 'queue', to: 'deliver' },
        { from: 'deliver', to: 'push' },
      ],
    },
    { name: 'Heartbeat', action: 'heartbeat', rate: 20, steps: [WRITE] },
    { name: 'Presence', action: 'check-presence', rate: 10, steps: [READ] },
  ],
  extras: [
    component('queue', 'queue', { visibilityUs: 2 * S }),
    component('deliver', 'service', SERVERS.service),
    PUSH,
  ],
}

export const CHARGES: ActionPrompt = {
  id: 'charges',
  title: 'Design a payment system',
  blurb: 'Charge each card exactly once, through a provider whose responses get lost.',
  flows: [{ name: 'Pay', action: 'pay', rate: 30, steps: [{ to: 'provider', operation: 'write' }, WRITE] }],
  extras: [PROVIDER],
}

export const TIMELINES: ActionPrompt = {
  id: 'timelines',
  title: 'Design a news feed',
  blurb: 'Serve fresh feeds, even when a celebrity posts.',
  flows: [
    { name: 'Post', action: 'post', rate: 2, steps: [APPEND] },
    { name: 'Celebrity post', action: 'celebrity-post', rate: 1, steps: [APPEND] },
    { name: 'Read feed', action: 'read-feed', rate: 50, steps: [READ] },
  ],
  extras: [],
}

export const ACTION_PROMPTS = [FLASH_SALE, SHORT_CODES, MESSAGING, TIMELINES, DISPATCH, CHARGES]

export function buildStartingDesign({ flows: fixed, extras }: ActionPrompt): Design {
  const flows = fixed.map(({ name, steps, ...options }) => ({
    name,
    from: 'users',
    options,
    hops: [
      { from: 'users', to: 'api', ...steps.find(({ to }) => to === 'api') },
      ...steps.filter(({ to }) => to !== 'api').map((step) => ({ from: 'api', ...step })),
    ],
  }))
  const pairs = new Map(
    flows.flatMap(({ hops }) => hops.map(({ from, to }) => [`${from} ${to}`, { from, to }])),
  )
  return normalize({
    ...EMPTY_DESIGN,
    components: [
      component('users', 'users'),
      component('api', 'service', SERVERS.service),
      component('db', 'store', SERVERS.store),
      ...extras,
    ],
    connections: [...pairs.values()].map((pair, step) => ({ ...pair, step, options: {} })),
    flows,
  })
}
