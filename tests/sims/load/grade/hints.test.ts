// A candidate who does what the hints say, and nothing else, turns the starting design into one that passes.

import { expect, test } from 'vitest'
import { parseBuiltIn } from '../../../../sims/load/compile/builtIn.ts'
import { ACTION_PROMPTS } from '../../../../sims/load/grade/prompts/actions.ts'
import { setConnectionOption, setCount, setKind, setOption } from '../../../../src/design/edit.ts'
import {
  appendHop,
  moveHop,
  removeHop,
  setHopOperation,
  setHopOption,
} from '../../../../src/design/flowEdits.ts'
import { printDesign } from '../../../../src/design/text/print.ts'
import { S } from '../../../../src/kit/util/time.ts'
import { addAt, addStep } from '../../../../src/ui/features/design/edits.ts'
import { need } from '../../../design/designs.ts'
import { briefOf, failuresOf, grade } from './grading.ts'

const edit =
  (apply, ...args) =>
  (design) =>
    apply(design, ...args)
const add = (kind, target = null) => edit(addAt(kind, target).apply)
const draw = (flow, from, to) => edit(addStep(from, to, true).apply, flow)
const setStep = (flow, index, operation, options = {}) => [
  edit(setHopOperation, flow, index, operation),
  ...Object.entries(options).map(([key, value]) => edit(setHopOption, flow, index, key, value)),
]

const RETRIES = edit(setConnectionOption, 'users', 'api', 'retries', 2)
const SEMI_SYNC = { 'db semi-sync': [edit(setOption, 'db', 'replication', 'semi-sync')] }
const scaleOut = (count, words = `${count} servers`) => ({
  [`api ${words}, behind a load balancer`]: [
    edit(setCount, 'api', count),
    add('balancer', { kind: 'node', id: 'api' }),
  ],
})

/** For each hint in order, the words that ask for an edit, and that edit as the canvas makes it. */
const EDITS = {
  'flash-sale': {
    'increment, by -1 with a minimum of 0': setStep('Buy', 2, 'increment', { by: -1, min: 0 }),
    'retries, and db idempotency keys': [RETRIES, edit(setOption, 'db', 'idempotencyKeys', true)],
    'Remove the Read': [edit(removeHop, 'Buy', 1)],
    ...SEMI_SYNC,
    ...scaleOut(5),
  },
  dispatch: {
    'Write to an insert': setStep('Request', 2, 'insert'),
    retries: [RETRIES],
    ...SEMI_SYNC,
    ...scaleOut(3),
  },
  'short-codes': {
    'insert with five attempts': setStep('Shorten', 1, 'insert', { attempts: 5 }),
    'generator to Snowflake': [edit(setHopOption, 'Shorten', 0, 'generator', 'snowflake')],
    'Wait for the clock': [edit(setHopOption, 'Shorten', 0, 'clockGuard', true)],
    ...SEMI_SYNC,
    'two shards': [edit(setOption, 'db', 'shards', 2)],
    ...scaleOut(18),
  },
  messaging: {
    'queue to a log': [edit(setKind, 'queue', 'log')],
    'TTL of three': setStep('Heartbeat', 1, 'write', { ttlUs: 3 * S }),
    ...SEMI_SYNC,
    ...scaleOut(2, 'two'),
    'deliver two': [edit(setCount, 'deliver', 2)],
  },
  charges: {
    'two retries': [RETRIES],
    'charge to an insert': setStep('Pay', 1, 'insert'),
    'Insert a “pending” row into db first': [
      edit(appendHop, 'Pay', 'api', 'db'),
      ...setStep('Pay', 3, 'insert'),
      edit(moveHop, 'Pay', 3, -1),
      edit(moveHop, 'Pay', 2, -1),
    ],
    ...SEMI_SYNC,
    ...scaleOut(3),
  },
  timelines: {
    'a job for each follower to a queue, whose workers append': [
      add('queue'),
      add('service'),
      edit(setCount, 'api-2', 8),
      draw('Post', 'api', 'queue'),
      draw('Post', 'queue', 'api-2'),
      draw('Post', 'api-2', 'db'),
      ...setStep('Post', 2, 'publish', { each: 'followers' }),
      ...setStep('Post', 4, 'append'),
    ],
    'reads db for each celebrity': [
      edit(appendHop, 'Read feed', 'api', 'db'),
      ...setStep('Read feed', 2, 'read', { each: 'celebrities' }),
    ],
    ...SEMI_SYNC,
    'six replicas, and let it serve reads from them': [
      edit(setOption, 'db', 'replicas', 6),
      edit(setOption, 'db', 'readFrom', 'replicas'),
    ],
    ...scaleOut(19),
  },
}

test.each(ACTION_PROMPTS)('the hints of $id lead to a pass', { timeout: 120_000 }, async (prompt) => {
  const id = `load/${prompt.id}`
  const edits = EDITS[prompt.id]
  expect((await briefOf(id)).hints).toEqual(Object.keys(edits).map((words) => expect.stringContaining(words)))
  const design = Object.values(edits)
    .flat()
    .reduce((edited, apply) => need(apply(edited)), parseBuiltIn(prompt.design))
  expect(failuresOf(await grade(id, printDesign(design)))).toEqual([])
})
