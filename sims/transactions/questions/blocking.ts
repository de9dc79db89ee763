// Whether a participant in two-phase commit commits, aborts or blocks after another node crashes.

import { by, crash, type Family, MS, nodeNamed } from '../../../src/kit/index.ts'
import type { Measurement } from '../../../src/kit/story/family.ts'
import { FIXED_DELAYS, order, TIMERS } from '../scenarios/cluster.ts'
import type { Story, TransactionsSystem } from '../system.ts'

export interface Variables {
  readonly fault: keyof typeof FAULTS
  readonly stockVote: 'yes' | 'no'
  readonly isCooperative: boolean
}

const ORDER_MS = 200
const TX = 'c1.1'
const SEND_GAP_MS = 10

/** `afterMs` counts from Alice's order, with 10 ms per message and 8 ms per fsync. */
const FAULTS = {
  beforePrepare: { node: 'k1', afterMs: 33, text: 'Checkout crashes before it asks for votes.' },
  beforeVote: { node: 'card', afterMs: 43, text: 'Payment crashes before it can vote.' },
  afterVote: { node: 'card', afterMs: 60, text: 'Payment crashes just after sending its vote.' },
  beforeDecision: { node: 'k1', afterMs: 60, text: 'Checkout crashes before it decides.' },
  afterDecision: {
    node: 'k1',
    afterMs: 79,
    text: 'Checkout logs its decision, and crashes before telling any participant.',
  },
  betweenSends: {
    node: 'k1',
    afterMs: 99,
    text: 'Checkout sends its decision to Payment, and crashes before telling Courier.',
  },
}

const ANSWERS = { commit: 'It commits', abort: 'It aborts', blocked: 'It stays blocked, holding its lock' }

function findCrashMs({ fault, stockVote }: Variables): number {
  // A participant that voted no is not sent the decision, so Payment's turn comes earlier.
  const isEarlier = fault === 'betweenSends' && stockVote === 'no'
  return ORDER_MS + FAULTS[fault].afterMs - (isEarlier ? SEND_GAP_MS : 0)
}

function listEvents({ fault, stockVote }: Variables): string[] {
  const { text } = FAULTS[fault]
  if (fault === 'beforePrepare') return ['All three participants lock their rows.', text]
  if (fault === 'beforeVote')
    return ['Checkout asks for votes.', text, `Stock votes ${stockVote}, and Courier votes yes.`]
  return [
    stockVote === 'yes'
      ? 'All three participants vote yes.'
      : 'Stock votes no. Payment and Courier vote yes.',
    text,
  ]
}

function explain({ fault, stockVote, isCooperative }: Variables): string {
  if (fault === 'beforePrepare')
    return 'Only a yes vote is a promise to wait for the decision. Courier has not voted, so nobody can have committed, and it can safely abort when it times out.'
  if (FAULTS[fault].node === 'card') {
    const rule = 'A running coordinator always decides, and commits only if every participant votes yes.'
    if (stockVote === 'no') return `${rule} Stock’s no is enough to abort.`
    return fault === 'beforeVote'
      ? `${rule} Payment’s vote is missing, so Checkout times out and aborts.`
      : `${rule} All three did. Payment logged its vote, so it can commit whenever it recovers.`
  }
  const rule = 'After voting yes, a participant is in doubt: it may neither commit nor abort on its own.'
  if (!isCooperative)
    return `${rule} Courier can ask only the coordinator, which is down. This is why 2PC is called a blocking protocol.`
  if (stockVote === 'no')
    return `${rule} But Courier can ask Stock, whose no vote means that the outcome must be abort.`
  return fault === 'betweenSends'
    ? `${rule} But Courier can ask Payment, which knows that the decision was commit.`
    : `${rule} Asking the others does not help, because they are in doubt too. All must wait for the coordinator.`
}

function measureEnd(story: Story, outcome: 'commit' | 'abort'): Measurement {
  const answer = ANSWERS[outcome]
  const told = story.last(outcome === 'commit' ? 'commits' : 'aborts', by('courier'))
  if (told === null) return { answer, says: 'Courier timed out, aborted on its own and released its lock.' }
  const source = told.fields.from === 'k1' ? 'Checkout' : 'another participant'
  const verb = outcome === 'commit' ? 'committed' : 'aborted'
  return {
    answer,
    says: `Courier learned the outcome from ${source}, ${verb} and released its lock.`,
    atUs: told.atUs,
  }
}

export const blocking: Family<Variables, TransactionsSystem> = {
  id: 'transactions/blocking',
  version: 1,
  draw: (random) => ({
    fault: random.pick(Object.keys(FAULTS) as Variables['fault'][]),
    stockVote: random.pick(['yes', 'yes', 'no']),
    isCooperative: random.pick([true, false]),
  }),
  build(variables) {
    const { fault, stockVote, isCooperative } = variables
    const crashMs = findCrashMs(variables)
    // Stock votes no if Bob has already bought the only item.
    const earlier = stockVote === 'no' ? [order('bob', 10, 'c2')] : []
    return {
      scenario: 'transactions/one-says-no',
      change: {
        settings: {
          ...FIXED_DELAYS,
          presumption: 'nothing',
          cooperative: isCooperative,
          sendGapUs: SEND_GAP_MS * MS,
          voteTimeoutUs: 80 * MS,
          idleUs: 150 * MS,
          inquireUs: 150 * MS,
        },
        without: ['first', 'second'],
        add: [...earlier, order('alice', ORDER_MS, 'c1'), crash('crash', crashMs, FAULTS[fault].node)],
      },
      unusedNodes: stockVote === 'no' ? [] : ['c2'],
      unusedParts: TIMERS,
      askMs: crashMs,
      endMs: ORDER_MS + 250,
      given: `Checkout coordinates Alice’s order with two-phase commit (2PC). Participants ${isCooperative ? 'can ask each other for the outcome (cooperative termination)' : 'talk only to Checkout'}. The crashed node stays down.`,
      script: listEvents(variables),
      question: 'In the end, after any timeouts, what does Courier do with Alice’s order?',
      options: Object.values(ANSWERS),
      reason: explain(variables),
    }
  },
  premise(story, { fault, stockVote }) {
    const task = nodeNamed(story, 'courier', 'participant').memory!.tasks[TX]
    const noVotes = stockVote === 'no' && fault !== 'beforePrepare' ? 1 : 0
    return story.count('votesNo') === noVotes && (task === undefined || task.asked > 0)
  },
  measure(story) {
    const { tasks, decided } = nodeNamed(story, 'courier', 'participant').memory!
    if (TX in tasks)
      return {
        answer: ANSWERS.blocked,
        says: 'Courier timed out and asked for the outcome, but did not learn it. It is still in doubt, and holds its lock.',
      }
    // An abort before the vote leaves no record.
    return measureEnd(story, decided[TX] ?? 'abort')
  },
}
