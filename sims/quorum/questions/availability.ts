// Which of a write and a read still succeeds when some replicas are down.

import {
  crash,
  type Family,
  numberedNodes,
  pickSome,
  read,
  STEADY_LATENCY,
  write,
} from '../../../src/kit/index.ts'
import type { QuorumSystem } from '../system.ts'

export interface Variables {
  readonly n: number
  readonly w: number
  readonly r: number
  readonly down: readonly string[]
}

const ANSWERS = { both: 'Both', write: 'Only the write', read: 'Only the read', neither: 'Neither' }

export const availability: Family<Variables, QuorumSystem> = {
  id: 'quorum/availability',
  version: 1,
  draw(random) {
    const n = random.pick([3, 4, 5, 5])
    // n1 coordinates Alice's requests, so it stays up.
    const others = numberedNodes('n', n, 'replica')
      .map(({ id }) => id)
      .slice(1)
    const down = pickSome(random, others, random.integer(1, n - 2))
    return { n, w: random.integer(2, n), r: random.integer(2, n), down }
  },
  build: ({ n, w, r, down }) => ({
    scenario: 'quorum/own',
    topology: `n*${n} + Alice:client`,
    change: {
      settings: {
        ...STEADY_LATENCY,
        n,
        w,
        r,
        writeBack: false,
        workloadEveryUs: 0,
        exchangeEveryUs: 0,
        handoffAfterUs: 60_000,
        giveUpAfterUs: 100_000,
      },
      add: [
        write('first', 10, 'Alice', 'x', 4),
        write('write', 200, 'Alice', 'x', 5),
        // A write first reads the key's version from R replicas. The crashes follow that read, so that only W matters.
        ...down.map((node) => crash(`crash-${node}`, 245, node)),
        read('read', 400, 'Alice'),
      ],
    },
    unusedParts: ['hints', 'timeout'],
    askMs: 245,
    endMs: 600,
    given: `N = ${n}, W = ${w}, R = ${r}, with strict quorums. ${down.length} of the ${n} replicas ${down.length === 1 ? 'is' : 'are'} down.`,
    question: 'Alice writes, and then reads. What succeeds?',
    options: Object.values(ANSWERS),
    reason: `${n - down.length} replicas are up. A write needs W = ${w} of them, and a read needs R = ${r}.`,
  }),
  premise: ({ history }) =>
    history.length === 3 &&
    history[0]!.outcome === 'ok' &&
    history.every(({ completedUs }) => completedUs !== null),
  measure({ history }) {
    const [isWritten, isRead] = history.slice(1).map(({ outcome }) => outcome === 'ok')
    const verb = (isOk?: boolean) => (isOk ? 'succeeded' : 'failed')
    return {
      answer: isWritten ? (isRead ? ANSWERS.both : ANSWERS.write) : isRead ? ANSWERS.read : ANSWERS.neither,
      says: `The write ${verb(isWritten)}, and the read ${verb(isRead)}.`,
      atUs: history.at(-1)!.completedUs!,
    }
  },
}
