// How many times an event takes effect when its consumer crashes.

import { crash, type Family, nodeNamed, restart } from '../../../src/kit/index.ts'
import { countApplications } from '../protocol/readModel.ts'
import { deposit, progressAt, SLOW_DISK, shownAt } from '../scenarios/cluster.ts'
import type { Commit } from '../settings.ts'
import type { EventsSystem, Story } from '../system.ts'

export interface Variables {
  readonly commit: Commit
  /** The number of steps that the consumer completes before it crashes. */
  readonly crashAfter: number
  readonly deduplicates: boolean
  readonly dollars: number
}

const FETCH = 'Fetch the event.'
const APPLY = 'Add the deposit to the balance, and save it.'
const COMMIT = 'Commit the offset.'
const BOTH = 'Save the new balance and the offset in one transaction.'
const STEPS: Readonly<Record<Commit, readonly string[]>> = {
  before: [FETCH, COMMIT, APPLY],
  after: [FETCH, APPLY, COMMIT],
  together: [FETCH, BOTH],
}

/** The event is on its way to the consumer. */
const ASK_MS = 135
/** The times just after steps 1, 2 and 3. */
const CRASH_MS = [145, 180, 210]
const ANSWERS = ['Zero times', 'Once', 'Twice']

export const offsets: Family<Variables, EventsSystem> = {
  id: 'events/offsets',
  version: 1,
  draw(random) {
    const commit = random.pick(['before', 'before', 'after', 'after', 'after', 'together'] as const)
    return {
      commit,
      crashAfter: random.pick(commit === 'together' ? [1, 2] : [1, 2, 2, 2, 2, 2, 3]),
      deduplicates: random.pick([true, false]),
      dollars: 10 * random.integer(1, 9),
    }
  },
  build({ commit, crashAfter, deduplicates, dollars }) {
    const crashMs = CRASH_MS[crashAfter - 1]!
    return {
      scenario: 'events/own',
      topology: 'w + r1 + Alice:client',
      change: {
        settings: { ...SLOW_DISK, commit, looksAtNumber: deduplicates, workloadEveryUs: 0 },
        add: [
          deposit('deposit', 100, 'Alice', dollars),
          crash('crash', crashMs, 'r1'),
          restart('restart', crashMs + 50, 'r1'),
        ],
      },
      unusedParts: ['keys seen', 'applied'],
      askMs: ASK_MS,
      endMs: crashMs + 140,
      given: [
        `The read model r1 consumes a $${dollars} deposit. After a crash, it resumes from its committed offset.`,
        deduplicates
          ? 'It deduplicates by event number, which it saves with the balance.'
          : 'It does not deduplicate events.',
      ].join(' '),
      script: STEPS[commit],
      question: `r1 crashes right after step ${crashAfter}, and restarts. How many times does its balance count the deposit?`,
      options: ANSWERS,
      reason: explain({ commit, crashAfter, deduplicates, dollars }),
    }
  },
  premise(story, variables) {
    const { offset, upTo } = progressAt(story, 'crash', 'r1')!
    const { isApplied, isCommitted } = progressOf(variables)
    const { disk, memory } = nodeNamed(story, 'r1', 'projector')
    const hasFinished = disk.offset === 1 && memory?.step === 'idle'
    return upTo === Number(isApplied) && offset === Number(isCommitted) && hasFinished
  },
  measure: (story) => ({
    answer: ANSWERS[countApplications(nodeNamed(story, 'r1', 'projector').disk.model, 1)]!,
    says: `After the restart, ${describeRedelivery(story)}. Its balance is $${shownAt(story, 'r1')}.`,
  }),
}

function progressOf({ commit, crashAfter }: Variables): { isApplied: boolean; isCommitted: boolean } {
  const isDone = (step: string) =>
    STEPS[commit].slice(0, crashAfter).some((each) => [step, BOTH].includes(each))
  return { isApplied: isDone(APPLY), isCommitted: isDone(COMMIT) }
}

function describeRedelivery(story: Story): string {
  if (story.count('takes') === 1) return 'r1 did not fetch the event again'
  return `r1 fetched the event again and ${story.count('passesOver') > 0 ? 'skipped' : 'applied'} it`
}

function explain(variables: Variables): string {
  const { isApplied, isCommitted } = progressOf(variables)
  const { commit, deduplicates } = variables
  if (isCommitted && !isApplied)
    return `The offset is committed but the balance is not saved, so the event is never redelivered: at-most-once delivery.${deduplicates ? ' Deduplication cannot bring back a skipped event.' : ''}`
  if (isApplied && !isCommitted)
    return `The balance is saved but the offset is not, so the event is redelivered: at-least-once delivery. ${deduplicates ? 'An idempotent consumer recognizes the duplicate and skips it.' : 'Without deduplication, it counts again.'}`
  const state = isApplied
    ? 'The balance and the offset are both saved, so the event is not redelivered.'
    : 'Neither the balance nor the offset is saved, so the event is redelivered and counts for the first time.'
  return `${state} ${commit === 'together' ? 'One transaction keeps them in step, which gives exactly-once processing.' : 'Only a crash between the two writes can lose or duplicate an event.'}`
}
