// What happens to the write of a lock holder that pauses just before sending it.

import { type Family, MS, milliseconds, STEADY_LATENCY } from '../../../src/kit/index.ts'
import { add, nodeCommand, noteAbout } from '../scenarios/cluster.ts'
import type { LeasesSystem, Story, StoryNote } from '../system.ts'

export interface Variables {
  readonly ttlMs: number
  readonly pauseMs: number
  readonly storage: keyof typeof STORAGE
  /** Whether a second worker wants the lock. */
  readonly isContended: boolean
}

/** w1 has checked its lease, and has not sent its write yet. */
const PAUSE_MS = 88

const STORAGE = {
  tokens: {
    given: 'The storage checks fencing tokens.',
    alone: 'Fencing rejects a token only after the storage has seen a higher one.',
    overtaken: 'The storage has seen w2’s higher fencing token, so it rejects the stale write.',
  },
  versions: {
    given: 'The storage uses compare-and-set on the file’s version.',
    alone: 'The version is unchanged, so compare-and-set succeeds.',
    overtaken: 'The version that it read is out of date, so compare-and-set fails.',
  },
  nothing: {
    given: 'The storage checks neither tokens nor versions.',
    alone: 'If one had, the storage could not have prevented a lost update.',
    overtaken: 'Without fencing, its stale write causes a lost update.',
  },
}
const ANSWERS = {
  safe: 'It is accepted, and no update is lost',
  overwrites: 'It is accepted, and an update is lost',
  rejected: 'It is rejected',
}

export const pause: Family<Variables, LeasesSystem> = {
  id: 'leases/pause',
  version: 1,
  draw(random) {
    const ttlMs = random.pick([400, 600, 800, 1_000])
    return {
      ttlMs,
      pauseMs: ttlMs * random.pick([0.5, 2, 3]),
      storage: random.pick(['tokens', 'tokens', 'versions', 'nothing', 'nothing'] as const),
      isContended: random.pick([true, true, true, false]),
    }
  },
  build: ({ ttlMs, pauseMs, storage, isContended }) => ({
    scenario: 'leases/own',
    topology: 'lock + w1 + w2 + file + Alice:client + Bob:client',
    change: {
      settings: {
        ...STEADY_LATENCY,
        ttlUs: ttlMs * MS,
        storage,
        renews: false,
        workUs: 10 * MS,
        gapUs: 30 * MS,
        askEveryUs: 80 * MS,
        clientTimeoutUs: 5_000 * MS,
        workloadEveryUs: 0,
      },
      add: [
        add('first', 10, 'Alice'),
        ...(isContended ? [add('second', 40, 'Bob')] : []),
        nodeCommand('pause', PAUSE_MS, 'pause', 'w1'),
        nodeCommand('resume', PAUSE_MS + pauseMs, 'resume', 'w1'),
      ],
    },
    unusedParts: ['writes done', 'last token'],
    askMs: PAUSE_MS,
    endMs: PAUSE_MS + pauseMs + 30,
    given: [
      `w1 has just locked a counter, using a lease with a TTL of ${milliseconds(ttlMs * MS)} ms.`,
      isContended ? 'w2 is waiting to increment it too.' : 'No other worker wants the lock.',
      STORAGE[storage].given,
    ].join(' '),
    script: [
      'w1 reads the counter, and checks that its lease is valid.',
      `w1 pauses for ${milliseconds(pauseMs * MS)} ms.`,
      'w1 resumes, and writes the incremented value.',
    ],
    question: 'What happens to w1’s write?',
    options: Object.values(ANSWERS),
    reason: explain({ ttlMs, pauseMs, storage, isContended }),
  }),
  premise: (story) =>
    story.node('w1', story.intervention('pause')!, 'worker').memory?.phase === 'poised' &&
    findDecision(story) !== null,
  measure(story) {
    const decision = findDecision(story)!
    const { atUs, row } = decision
    if (decision.code === 'refusesToken') {
      const { token, newest } = decision.fields
      const says = `The storage had seen token ${newest}, so it rejected w1’s write with token ${token}.`
      return { answer: ANSWERS.rejected, says, atUs }
    }
    if (decision.code === 'refusesVersion') {
      const { version, newest } = decision.fields
      const says = `w1 had read version ${version}, but the file was at version ${newest}, so the storage rejected the write.`
      return { answer: ANSWERS.rejected, says, atUs }
    }
    const { value, version } = decision.fields
    if (story.count('stores', (note) => note.row < row) > version) {
      const says = `w1 overwrote w2’s update. After two increments, the counter is ${value}.`
      return { answer: ANSWERS.overwrites, says, atUs }
    }
    const lease = story.first('runsOut') ? 'had expired' : 'was still valid'
    return { answer: ANSWERS.safe, says: `w1’s lease ${lease}, and the storage accepted its write.`, atUs }
  },
}

/** The storage's decision on w1's write. The run ends before w1 can retry. */
function findDecision(story: Story): StoryNote<'refusesToken' | 'refusesVersion' | 'stores'> | null {
  return (
    noteAbout(story, 'refusesToken', 'w1') ??
    noteAbout(story, 'refusesVersion', 'w1') ??
    noteAbout(story, 'stores', 'w1')
  )
}

function explain({ ttlMs, pauseMs, storage, isContended }: Variables): string {
  if (pauseMs < ttlMs)
    return 'The pause is shorter than the TTL, so w1 holds the lease throughout. No other worker can write in between.'
  return isContended
    ? `The pause outlasts the TTL, so w2 gets the lock and writes. w1 cannot notice its own pause. ${STORAGE[storage].overtaken}`
    : `The lease expires, but no other worker takes the lock or writes. ${STORAGE[storage].alone}`
}
