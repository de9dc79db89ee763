// Tells the story of a violation, one event of its requests at a time.

import type { ActionId } from '../../../src/design/actions.ts'
import { pluralize } from '../../../src/kit/index.ts'
import type { HarmStep } from '../../../src/kit/outcome/outcome.ts'
import { numberOf, type RequestData } from '../data/request.ts'
import { listIn } from '../data/rows.ts'
import { describeAccess } from '../data/wording.ts'
import type { Recorded, Request } from './history.ts'
import type { Explanation } from './invariant.ts'

const MAX_STEPS_PER_REQUEST = 12

/** The request, its result, and what a decline says. */
const PHRASES: Readonly<
  Record<ActionId, (data: RequestData) => readonly [ask: string, yes: string, no?: string]>
> = {
  count: ({ subject, value = 0 }) => [
    `Asks to add one to counter ${subject}`,
    `the count is ${Number(value) + 1}`,
  ],
  buy: ({ subject }) => [`Asks to buy item ${subject}`, 'purchase confirmed', 'sold out'],
  'request-ride': ({ subject }) => [
    `Asks for driver ${subject}`,
    `driver ${subject} is on the way`,
    'the driver is taken',
  ],
  shorten: ({ request, id = 0 }) => [`Asks to shorten URL ${numberOf(request)}`, `your code is ${id}`],
  resolve: ({ subject, value }) => [
    `Opens code ${subject}`,
    value === undefined ? 'not found' : `go to URL ${numberOf(Number(value))}`,
  ],
  'send-message': ({ subject, request, id }) => [
    `Sends a message to conversation ${subject}`,
    `message ${numberOf(request)}${id === undefined ? '' : `, sorted by ${id}`}`,
  ],
  heartbeat: ({ subject }) => [`Sends a heartbeat for user ${subject}`, 'heartbeat received'],
  'check-presence': ({ subject, value }) => [
    `Asks whether user ${subject} is online`,
    value === undefined ? 'offline' : 'online',
  ],
  pay: () => ['Submits a payment', 'payment confirmed'],
  post: ({ subject }) => [`Posts as user ${subject}`, 'posted'],
  'celebrity-post': ({ subject }) => [`Posts as celebrity ${subject}`, 'posted'],
  'read-feed': ({ subject, value }) => [
    `Opens the feed of user ${subject}`,
    `a feed of ${pluralize(listIn(value).length, 'post')}`,
  ],
}

export function listSteps({ requests, shows = () => true }: Explanation): HarmStep[] {
  return requests
    .flatMap((request) =>
      request.events
        .filter(shows)
        .filter((_, i, { length }) => i === 0 || length - i < MAX_STEPS_PER_REQUEST)
        .map((event) => ({
          event: event.row + 1,
          atMs: event.atUs / 1000,
          request: numberOf(request.id),
          node: event.node,
          text: describeEvent(event, request),
        })),
    )
    .sort((a, b) => a.event - b.event)
}

function describeEvent(event: Recorded, { told }: Request): string {
  const { node, data } = event
  const [ask, yes, no = 'declined'] = PHRASES[data.action](data)
  const result = data.verdict === 'declined' ? no : yes
  switch (event.kind) {
    case 'sent':
      return ask
    case 'answered':
      return event === told ? `Is told: ${result}` : 'Is acknowledged'
    case 'failed':
      return 'Gets an error'
    case 'pushed':
      return `${node} delivers: ${result}`
    case 'consumed':
      return `${node} processes the job`
    case 'generated':
      return `${node} generates id ${data.id}`
    case 'accessed': {
      const isCharge = event.holder === 'provider' && event.access.operation !== 'read' && !event.isRefused
      return `${node} ${isCharge ? 'charges the card' : describeAccess(event)}`
    }
  }
}
