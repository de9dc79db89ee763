// Tells the story of a violation, one event of its requests at a time.

import type { ActionId } from '../../../../src/design/actions.ts'
import { joinWithAnd, pluralize } from '../../../../src/kit/index.ts'
import type { HarmStep } from '../../../../src/kit/outcome/outcome.ts'
import type { CallFailure } from '../../model/actions/events.ts'
import { numberOf, type RequestData } from '../../model/actions/request.ts'
import { listIn, nameKey } from '../../model/actions/rows.ts'
import { describeAccess } from '../../model/actions/wording.ts'
import type { FailureReason } from '../../model/requests/messages.ts'
import { type Accessed, type Recorded, type Request, writesOf } from './history.ts'
import type { Explanation } from './invariant.ts'

const MAX_STEPS_PER_REQUEST = 20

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
    `a feed of ${pluralize(listIn(value).length, 'distinct post')}`,
  ],
}

const FAILURES: Partial<Record<FailureReason, string>> = {
  limit: 'hits a rate limit',
  full: 'hits a full queue',
  open: 'is stopped by an open circuit breaker',
  pool: 'finds no free connection',
  nobody: 'finds no healthy server',
  noLeader: 'finds no leader',
}

const REACTIONS: Readonly<Record<CallFailure['next'], string>> = {
  retry: ', and is retried',
  fallback: ', so the cache is bypassed',
  ignore: '. It is optional, so the request goes on',
  drop: '. It is fire-and-forget, so it is dropped',
  fail: '',
}

export function listSteps({ requests, shows = () => true }: Explanation): HarmStep[] {
  return requests
    .flatMap((request) =>
      abridge(
        request.events
          .filter(shows)
          .filter((event, i, events) => !relaysFailure(event, events[i - 1]))
          .map((event) => ({
            event: event.row + 1,
            atMs: event.atUs / 1000,
            request: numberOf(request.id),
            node: event.node,
            text: describeEvent(event, request),
          })),
      ),
    )
    .sort((a, b) => a.event - b.event)
}

/** An error that is only passed up the call chain is shown once, where it began. */
function relaysFailure(event: Recorded, previous: Recorded | undefined): boolean {
  if (event.kind !== 'callFailed' || event.next !== 'fail' || event.isTimeout) return false
  return (previous?.kind === 'callFailed' || previous?.kind === 'gaveUp') && previous.box === event.callee
}

function abridge(steps: HarmStep[]): HarmStep[] {
  if (steps.length <= MAX_STEPS_PER_REQUEST + 1) return steps
  const half = MAX_STEPS_PER_REQUEST / 2
  const gap = { ...steps[half]!, text: `… ${steps.length - MAX_STEPS_PER_REQUEST} more steps` }
  return [...steps.slice(0, half), gap, ...steps.slice(-half)]
}

function describeEvent(event: Recorded, request: Request): string {
  const { node, data } = event
  const [ask, yes, no = 'declined'] = PHRASES[data.action](data)
  const result = data.verdict === 'declined' ? no : yes
  switch (event.kind) {
    case 'sent':
      return ask
    case 'answered':
      return event === request.told ? `Is told: ${result}` : 'Is acknowledged'
    case 'failed':
      return 'Gets an error'
    case 'pushed':
      return `${node} delivers: ${result}`
    case 'consumed':
      return `${node} processes the job`
    case 'generated':
      return event.generator === 'range'
        ? `${node} takes id ${data.id} from its leased range`
        : `${node} generates id ${data.id}`
    case 'callFailed':
      return `The call from ${node} to ${event.server ?? event.callee} ${FAILURES[event.why] ?? (event.isTimeout ? 'times out' : 'fails')}${REACTIONS[event.next]}`
    case 'missed':
      return `${node} has ${event.ttlUs === null ? 'no' : 'only an expired'} entry for ${nameKey(event.key)}`
    case 'gaveUp':
      return `${node} gives up after ${pluralize(event.attempts, 'conflict')}`
    case 'stopped':
      return `${node} treats the request as done${event.operation === 'insert' ? ' (on-duplicate=stop)' : ''}, and skips its remaining calls to ${joinWithAnd([...new Set(event.skipped)])}`
    case 'accessed':
      return `${node} ${event.holder === 'provider' ? describeCharge(event, request) : describeAccess(event)}`
  }
}

function describeCharge(event: Accessed, request: Request): string {
  const {
    access: { operation },
    result,
    key,
  } = event
  if (operation === 'read') return result === null ? 'finds no earlier charge' : 'finds an earlier charge'
  if (!writesOf(request).includes(event))
    return operation === 'update'
      ? 'refuses the charge'
      : 'recognizes the idempotency key, and does not charge again'
  if (operation === 'insert') return `charges the card, with idempotency key ${nameKey(key)}`
  return `charges the card, ${event.hasIdempotencyKeys ? 'with' : 'without'} an idempotency key`
}
