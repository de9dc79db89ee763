// The data operations that a step of a flow can perform, and their options.

import { MS } from '../kit/util/time.ts'
import { ACTIONS, type ActionId } from './actions.ts'
import type { Flow, Hop, Options } from './design.ts'
import { isCacheKind, isQueueKind, type Kind, listKinds } from './kinds.ts'
import { keepOptions } from './options/catalog.ts'
import {
  choiceOption,
  defaultsOf,
  forKinds,
  numberOption,
  type OptionSpec,
  switchOption,
} from './options/spec.ts'

export const OPERATIONS = {
  read: { title: 'Read', help: 'Loads the row', options: ['key', 'each'] },
  write: {
    title: 'Write',
    help: 'Overwrites the row, whatever it holds now. At a payment provider, each write is a new charge',
    options: ['key', 'each', 'ttlUs'],
  },
  insert: {
    title: 'Insert if absent',
    help: 'Writes only if the row does not exist',
    options: ['key', 'ttlUs', 'attempts', 'onDuplicate'],
  },
  update: {
    title: 'Conditional update',
    help: 'Writes only if the row is unchanged since this request read it',
    options: ['key', 'attempts'],
  },
  increment: {
    title: 'Atomic increment',
    help: 'Adds to a number inside the database',
    options: ['by', 'min', 'max'],
  },
  append: { title: 'Append', help: 'Adds to a list inside the database', options: ['key', 'each'] },
  publish: {
    title: 'Publish',
    help: 'Enqueues the request. In a log, its key picks the partition',
    options: ['key', 'each'],
  },
  id: {
    title: 'Generate an id',
    help: 'A service makes the id itself. From a database, the caller leases a range of ids',
    options: ['generator', 'clockGuard', 'rangeSize'],
  },
} as const

export type OperationId = keyof typeof OPERATIONS

export const OPERATION_IDS = Object.keys(OPERATIONS) as OperationId[]

const SIGNED = { min: -1_000_000, max: 1_000_000 }

export const HOP_OPTIONS: readonly OptionSpec[] = forKinds(listKinds('store', 'cache', 'queue'), [
  choiceOption('key', 'Key', [
    [
      'subject',
      'Subject',
      'The item, driver, code, conversation, user or payment that the request is about',
      Object.values(ACTIONS)
        .map(({ subject }) => subject)
        .join('|'),
    ],
    [
      'request',
      'Request',
      'One row per request. A retry has the same key',
      'order|message|rider|idempotency key',
    ],
    [
      'id',
      'Generated id',
      'The id that an earlier step generated. A retry of that step makes a new one',
      'uuid',
    ],
  ]),
  choiceOption('each', 'For each', [
    ['once', 'Once', 'No fan-out', 'none'],
    ['followers', 'Follower', 'One call or job for the feed of each of the author’s followers', 'follower'],
    [
      'followees',
      'Followee, except celebrities',
      'Parallel reads of the posts of each ordinary author whom the reader follows',
      'followee',
    ],
    ['celebrities', 'Celebrity', 'Parallel reads of the posts of each celebrity', 'celebrity'],
  ]),
  numberOption('ttlUs', 'TTL', 'time', 'The row expires this long after the write', {
    default: 0,
    min: MS,
    zero: 'none',
    spellings: ['expiry', 'no ttl'],
  }),
  numberOption(
    'attempts',
    'Attempts',
    'count',
    'After a conflict, repeats the preceding read or id step, up to this many attempts in all',
    { default: 1, min: 1, max: 50, spellings: ['tries'] },
  ),
  choiceOption('onDuplicate', 'On duplicate', [
    ['continue', 'Continue', 'If a retry finds its own row, it goes on with the next step', 'resume'],
    ['stop', 'Stop', 'If a retry finds its own row, it is confirmed without the remaining steps', 'skip'],
  ]),
  numberOption('by', 'By', 'count', 'The amount to add', { ...SIGNED, default: 1, spellings: ['amount'] }),
  numberOption('min', 'Minimum', 'count', 'Declines the request if the result would be lower', {
    ...SIGNED,
    spellings: ['floor'],
  }),
  numberOption('max', 'Maximum', 'count', 'Declines the request if the result would be higher', {
    ...SIGNED,
    spellings: ['ceiling'],
  }),
  choiceOption(
    'generator',
    'Generator',
    [
      [
        'random',
        'Random',
        'A random id, from a space that is scaled down so that collisions show',
        'hash|uuid',
      ],
      ['snowflake', 'Snowflake', 'The server’s clock, its number and a sequence', 'timestamp'],
    ],
    { kinds: ['service'] },
  ),
  switchOption(
    'clockGuard',
    'Wait for the clock',
    'If the clock steps back, a Snowflake generator waits until it has caught up',
    { kinds: ['service'], spellings: ['waits|wait'] },
  ),
  numberOption('rangeSize', 'Range size', 'count', 'The number of ids that the caller leases at once', {
    default: 100,
    min: 1,
    max: 1_000_000,
    kinds: ['store'],
    spellings: ['range|size'],
  }),
])

/** A cache is offered a database's operations, so that the compiler can say why it lacks them. */
export function operationsAt(kind: Kind): readonly OperationId[] {
  if (kind === 'store' || isCacheKind(kind)) return OPERATION_IDS.filter((each) => each !== 'publish')
  return isQueueKind(kind) ? ['publish'] : kind === 'service' ? ['id'] : []
}

export function hopOptions(operation: OperationId | undefined, callee: Kind): readonly OptionSpec[] {
  const keys: readonly string[] = operation === undefined ? [] : OPERATIONS[operation].options
  return HOP_OPTIONS.filter(({ key, kinds }) => keys.includes(key) && kinds.includes(callee))
}

export function hopDefaults(action: ActionId | undefined): Options {
  return defaultsOf(HOP_OPTIONS, {}, action === 'buy' ? { by: -1 } : {})
}

/** A flow that names no action carries no data, unless one of its steps needs some. It then counts. */
export function actionOf({ options: { action = 'none' }, hops }: Flow): ActionId | undefined {
  if (action !== 'none') return action as ActionId
  const needsData = ({ operation = 'read', options }: Hop) =>
    options !== undefined || !['read', 'write', 'publish'].includes(operation)
  return hops.some(needsData) ? 'count' : undefined
}

export function withoutOperation({ operation: _operation, options: _options, ...hop }: Hop): Hop {
  return hop
}

/** Drops the operation or the options that do not apply at a callee of this kind. */
export function fitOperation(hop: Hop, callee: Kind): Hop {
  const { operation } = hop
  if (operation === undefined || !operationsAt(callee).includes(operation)) return withoutOperation(hop)
  const options = keepOptions(hop.options ?? {}, hopOptions(operation, callee))
  return { ...withoutOperation(hop), operation, ...(Object.keys(options).length > 0 && { options }) }
}

/** Completes the sentence "db is not …". */
export function describeHome(operation: OperationId): string {
  return operation === 'publish'
    ? 'a queue or log'
    : operation === 'id'
      ? 'a service or database'
      : 'a database or cache'
}
