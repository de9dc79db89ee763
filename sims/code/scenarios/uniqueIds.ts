// The ID generator exercise, which introduces crashes and the disk.

import { MS } from '../../../src/kit/index.ts'
import { alwaysAvailable } from '../observer/availability.ts'
import { increasingIds, uniqueIds } from '../observer/replies.ts'
import type { ExerciseSpec } from '../system.ts'
import { sourceOf } from './source.ts'

export const uniqueIdsExercise: ExerciseSpec = {
  id: 'code/unique-ids',
  nodes: 3,
  task: [
    'Three nodes issue numeric IDs. Make every ID unique, even when the nodes cannot reach each other.',
    'A crash resets a node’s fields. To keep something, put it in a field named `disk` and call `this.save()`. Anything you send after that waits until the data is durable.',
  ],
  requests: [{ signature: 'onGenerate(request)', text: 'Reply with a new ID.' }],
  requirements: [uniqueIds, increasingIds, alwaysAvailable],
  faults: ['crash', 'partition', 'delay', 'clock'],
  grading: { events: 100_000, recoveryUs: 0, livenessShare: 1 },
  workload: { clients: 2, thinkUs: 100 * MS, actions: [{ name: 'generate', title: 'Generate ID' }] },
  hints: [
    'Nodes need no messages if each has its own set of numbers. `this.nodes.indexOf(this.id)` is 0, 1 or 2.',
    'A counter in memory starts again after a crash, and a clock can jump back. Declare `disk = { count: 0 }`.',
    'Call `this.save()` before `this.reply`. Otherwise a crash can lose a count that a client has already seen.',
  ],
  starter: sourceOf(`
  count = 0

  onGenerate(request: Request) {
    // TODO: every node counts 1, 2, 3, so their IDs collide.
    this.count++
    this.reply(request, this.count)
  }
`),
  solution: sourceOf(`
  disk = { count: 0 }

  onGenerate(request: Request) {
    const offset = this.nodes.indexOf(this.id)
    const id = ++this.disk.count * this.nodes.length + offset
    // Saving first makes the reply wait for the disk.
    this.save()
    this.reply(request, id)
  }
`),
}
