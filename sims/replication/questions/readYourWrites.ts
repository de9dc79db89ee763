// Whether a read sees a recent write, given the replication lag and how reads are routed.

import * as kit from '../../../src/kit/index.ts'
import { tookUs } from '../scenarios/cluster.ts'
import type { ReplicationSystem } from '../system.ts'
import { QUIET, UNUSED_PARTS } from './setup.ts'

export interface Variables {
  readonly lagMs: number
  /** The time from the write to the read. */
  readonly delayMs: number
  readonly reader: 'Alice' | 'Bob'
  readonly policy: 'replica' | 'pinned' | 'token'
  /** With `pinned`, how long a user reads from the primary after writing. */
  readonly pinMs: number
}

const WRITE_MS = 260

const ANSWERS = {
  fresh: 'The comment, immediately',
  waits: 'The comment, after a wait',
  stale: 'A page without the comment',
}

function describePolicy({ policy, pinMs }: Variables): string {
  return {
    replica: 'It serves all reads.',
    pinned: `It serves all reads, except that a user who writes is pinned to the primary for ${pinMs} ms.`,
    token:
      'It serves all reads, and honors session tokens: each read carries the log position of that user’s last write.',
  }[policy]
}

function isPinned({ policy, reader, delayMs, pinMs }: Variables): boolean {
  return policy === 'pinned' && reader === 'Alice' && delayMs < pinMs
}

function explain(variables: Variables): string {
  const { lagMs, delayMs, reader, policy, pinMs } = variables
  if (isPinned(variables))
    return `Alice is still pinned to the primary (${delayMs} ms < ${pinMs} ms). That gives her read-your-writes consistency, whatever the lag.`
  if (delayMs > lagMs)
    return `The read comes after ${delayMs} ms and the replication lag is only ${lagMs} ms, so n2 has caught up.`
  const behind = `After ${delayMs} ms, n2 has not applied the write: its lag is ${lagMs} ms.`
  if (policy === 'replica') return `${behind} Replica reads alone are only eventually consistent.`
  if (reader === 'Bob') return `${behind} Read-your-writes consistency covers only the writer, not Bob.`
  return policy === 'token'
    ? `${behind} Alice’s session token makes it wait, which gives her read-your-writes consistency.`
    : `${behind} Alice’s pin ended at ${pinMs} ms. Pinning gives read-your-writes consistency only if it outlasts the lag.`
}

export const readYourWrites: kit.Family<Variables, ReplicationSystem> = {
  id: 'replication/read-your-writes',
  version: 1,
  draw: (random) => ({
    lagMs: random.pick([200, 600, 1_000, 1_200]),
    delayMs: random.pick([100, 400, 800]),
    reader: random.pick(['Alice', 'Alice', 'Alice', 'Bob'] as const),
    policy: random.pick(['replica', 'pinned', 'pinned', 'token', 'token', 'token'] as const),
    pinMs: random.pick([250, 500]),
  }),
  build(variables) {
    const { lagMs, delayMs, reader, policy } = variables
    return {
      scenario: 'replication/own',
      topology: 'n*2 + Manager:master + Alice:client + Bob:client',
      change: {
        settings: {
          ...QUIET,
          acks: 'none',
          reads: 'anywhere',
          session: policy === 'token' ? 'token' : 'none',
          applyDelayUs: lagMs * kit.MS,
          clientTimeoutUs: 2_000 * kit.MS,
        },
        add: [
          kit.write('post', WRITE_MS, 'Alice', 'comment', 'hello'),
          // Pinning is the application's job, so the question routes the read itself.
          kit.read('load', WRITE_MS + delayMs, reader, 'comment', { to: isPinned(variables) ? 'n1' : 'n2' }),
        ],
      },
      unusedNodes: ['Manager'],
      unusedParts: UNUSED_PARTS,
      askMs: WRITE_MS - 10,
      endMs: WRITE_MS + Math.max(lagMs, delayMs) + 100,
      given: `The replica n2 lags ${lagMs} ms behind the primary n1. ${describePolicy(variables)}`,
      question: `Alice posts a comment. ${delayMs} ms later, ${reader === 'Alice' ? 'she reloads the page. What does she' : 'Bob loads the page. What does he'} get?`,
      options: Object.values(ANSWERS),
      reason: explain(variables),
    }
  },
  premise: (story) =>
    story.count('taken', kit.by('n1')) === 1 &&
    story.history.length === 2 &&
    story.history.every(({ outcome }) => outcome === 'ok'),
  measure(story) {
    const read = story.history[1]!
    const isFound = read.result !== null
    const hasWaited = story.count('readWaits') > 0
    const server = story.first(hasWaited ? 'readWaits' : 'readHere')!.node
    return {
      answer: isFound ? (hasWaited ? ANSWERS.waits : ANSWERS.fresh) : ANSWERS.stale,
      says: `${server} answered ${read.client} in ${Math.round(tookUs(read)! / kit.MS)} ms, ${isFound ? 'with' : 'without'} the comment.`,
      atUs: read.completedUs!,
    }
  },
}
