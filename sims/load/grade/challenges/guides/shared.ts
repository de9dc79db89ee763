// The questions, drills and rubric rows that several guides share.

import type { RubricRow } from '../../../../../src/kit/challenge/brief.ts'
import type { Drill } from '../../challenge.ts'
import type { Clarification } from './guide.ts'
import { BROKER_LOSS, CACHE_RESTART, PARTIAL_FAILURE, SERVER_LOSS } from './topics.ts'

export const AVAILABILITY: Clarification = {
  ...SERVER_LOSS,
  question: 'How available must it be?',
  answer: 'Any one server can crash. A few seconds of errors are acceptable.',
}

export const BROKER_DURABILITY: Clarification = {
  ...BROKER_LOSS,
  question: 'Can a message broker lose data?',
  answer: 'Queues are managed, but a Kafka broker can lose its disk.',
}

export const CACHE_DURABILITY: Clarification = {
  ...CACHE_RESTART,
  question: 'Can we rely on what is in a cache?',
  answer: 'No. It can restart empty at any time.',
}

export const CLAIM_CLARIFICATIONS: Readonly<Record<string, Clarification>> = {
  repeat: {
    ...PARTIAL_FAILURE,
    question: 'Can a request fail halfway?',
    answer: 'Yes. A write can take effect without a response, and the step after it can fail.',
  },
  broker: BROKER_DURABILITY,
  cache: CACHE_DURABILITY,
}

export const CACHE_LOSS: Drill = {
  text: 'Every server of a cache crashes, and restarts empty two seconds later.',
  seconds: 4,
  faults: [{ kind: 'crash', target: 'cache', isWhole: true, forS: 2 }],
}

export const SCOPING: RubricRow = {
  topic: 'Requirements',
  weak: 'Draws before asking anything.',
  strong: 'Asks about correctness, load and failures, and states the invariant.',
}
