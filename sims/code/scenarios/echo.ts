// The first exercise, which introduces handlers and replies.

import { MS } from '../../../src/kit/index.ts'
import { alwaysAvailable } from '../observer/availability.ts'
import { sameText } from '../observer/replies.ts'
import type { ExerciseSpec } from '../system.ts'
import { sourceOf } from './source.ts'

const WORDS = ['apple', 'river', 'cloud', 'tiger']

export const echo: ExerciseSpec = {
  id: 'code/echo',
  nodes: 1,
  task: [
    'Send each client’s text back to it.',
    'Your class runs on the node n1. A message of type Echo calls its method `onEcho`, and `this.reply(request, value)` answers the client.',
  ],
  requests: [{ signature: 'onEcho(request)', text: 'Reply with `request.text`.' }],
  requirements: [sameText, alwaysAvailable],
  faults: ['delay', 'duplicate'],
  grading: { events: 15_000, recoveryUs: 0, livenessShare: 1 },
  workload: {
    clients: 2,
    thinkUs: 200 * MS,
    actions: [
      {
        name: 'echo',
        title: 'Echo',
        plan: ({ to, unique, pick }) => [{ op: 'echo', to, fields: { text: `${pick(WORDS)} ${unique}` } }],
      },
    ],
  },
  hints: [
    'The second argument of `this.reply` is the value that the client gets.',
    'Pass `request.text` instead of the fixed string.',
  ],
  starter: sourceOf(`
  // Fields appear on the node's card.
  answered = 0

  onEcho(request: Request) {
    this.answered++
    // TODO: reply with the client's own text.
    this.reply(request, 'hello')
  }
`),
  solution: sourceOf(`
  answered = 0

  onEcho(request: Request) {
    this.answered++
    this.reply(request, request.text)
  }
`),
}
