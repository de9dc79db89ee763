// The questions, drills and rubric rows that several guides share.

import type { RubricRow } from '../../../../src/kit/challenge/brief.ts'
import type { Drill } from '../../grade/challenge.ts'
import type { Clarification } from './guide.ts'

export const AVAILABILITY: Clarification = {
  question: 'How available must it be?',
  answer: 'Any one server can crash. A few seconds of errors are acceptable.',
}

export const BROKER_DURABILITY: Clarification = {
  question: 'Can a message broker lose data?',
  answer: 'Queues are managed, but a Kafka broker can lose its disk.',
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
