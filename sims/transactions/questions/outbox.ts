// How many times an event is delivered and applied, with a transactional outbox or with a dual write.

import { by, crash, type Family, type Intervention, MS, restart } from '../../../src/kit/index.ts'
import { FIXED_DELAYS, onMessage, valueAt } from '../scenarios/cluster.ts'
import type { Story, TransactionsSystem } from '../system.ts'

export interface Variables {
  readonly hasOutbox: boolean
  readonly isDeduplicated: boolean
  /** The message that the first attempt loses, which makes Stock resend before it can crash. */
  readonly loss: 'none' | 'event' | 'ack'
  readonly crashPoint: keyof typeof CRASH_TEXTS
}

/** When Stock's commit reaches the disk, and it first publishes the event. */
const COMMIT_MS = 76
const RESEND_MS = 80

const LOSS_TEXTS = {
  none: ['Stock commits, and publishes the event.'],
  event: ['Stock commits and publishes, but the event is lost.', 'Stock times out and resends it.'],
  ack: [
    'Stock commits and publishes. The event arrives, but the ack is lost.',
    'Stock times out and resends it.',
  ],
}

const CRASH_TEXTS = {
  beforeCommit: 'Stock crashes before its commit reaches the disk, and restarts.',
  beforeDelivery: 'That message is lost. Stock crashes before it can resend, and restarts.',
  beforeAck: 'That message arrives. Stock crashes before it gets the ack, and restarts.',
  never: 'That message arrives, and Stock gets the ack.',
}

const ANSWERS = {
  never: 'It never reaches Payment',
  once: 'It arrives once',
  ignored: 'It arrives twice, and Alice pays once',
  repeated: 'It arrives twice, and Alice pays twice',
}

const lastSendMs = ({ loss }: Variables): number => COMMIT_MS + (loss === 'none' ? 0 : RESEND_MS)

function listFaults(variables: Variables): Intervention[] {
  const { loss, crashPoint } = variables
  const sentMs = lastSendMs(variables)
  const faults: Intervention[] = []
  if (loss === 'event') faults.push(onMessage('lost-event', COMMIT_MS + 5, 'drop', 'stock', 'card'))
  if (loss === 'ack') faults.push(onMessage('lost-ack', COMMIT_MS + 23, 'drop', 'card', 'stock'))
  // If the first attempt arrived, Stock has also acknowledged Payment's own event on this link.
  const nth = { none: 0, event: 1, ack: 2 }[loss]
  if (crashPoint === 'beforeDelivery')
    faults.push(onMessage('lost-last', sentMs + 5, 'drop', 'stock', 'card', nth))
  if (crashPoint === 'never') return faults
  const crashMs = crashPoint === 'beforeCommit' ? COMMIT_MS - 2 : sentMs + 15
  return [...faults, crash('outage', crashMs, 'stock'), restart('recovery', crashMs + 40, 'stock')]
}

function explainSender({ hasOutbox, crashPoint }: Variables): string {
  if (crashPoint === 'beforeCommit')
    return hasOutbox
      ? 'The outbox row is part of the transaction, so it rolls back with the reservation. There is no event, and the two services still agree.'
      : 'Stock publishes only after the commit, which never happens. There is no event, and the two services still agree.'
  if (crashPoint === 'never') return 'Without a crash, either design resends until it gets an ack.'
  return hasOutbox
    ? 'The outbox row survives the crash without an ack, so Stock publishes it again: at-least-once delivery.'
    : 'A dual write keeps the event only in memory, so Stock has nothing to resend after the crash.'
}

function explainReceiver({ hasOutbox, isDeduplicated, loss, crashPoint }: Variables): string {
  const isResent = crashPoint === 'never' || hasOutbox
  const copies = [loss === 'ack', crashPoint === 'beforeAck', isResent].filter(Boolean).length
  if (copies === 0) return 'The reservation is committed, but Payment never hears of it.'
  if (copies === 1) return 'Only one copy gets through.'
  return `Two copies get through, and ${isDeduplicated ? 'an idempotent consumer ignores the second' : 'only deduplication by event ID would prevent the second charge'}.`
}

const countDeliveries = (story: Story): number =>
  story.count('does', by('card')) + story.count('stepAgain', by('card'))

export const outbox: Family<Variables, TransactionsSystem> = {
  id: 'transactions/outbox',
  version: 1,
  draw(random) {
    const crashPoint = random.pick([
      'beforeCommit',
      'beforeDelivery',
      'beforeDelivery',
      'beforeDelivery',
      'beforeAck',
      'beforeAck',
      'beforeAck',
      'never',
    ] as const)
    const loss = random.pick(
      crashPoint === 'never' ? (['event', 'ack'] as const) : (['none', 'none', 'event', 'ack'] as const),
    )
    return {
      hasOutbox: random.pick([true, false]),
      isDeduplicated: random.pick([true, false]),
      loss: crashPoint === 'beforeCommit' ? 'none' : loss,
      crashPoint,
    }
  },
  build(variables) {
    const { hasOutbox, isDeduplicated, loss, crashPoint } = variables
    const design = hasOutbox
      ? 'saves an OrderReserved event in a transactional outbox'
      : 'then publishes an OrderReserved event from memory (a dual write)'
    const isCommitted = crashPoint !== 'beforeCommit'
    return {
      scenario: 'transactions/no-conductor-2',
      change: {
        settings: { ...FIXED_DELAYS, resendUs: RESEND_MS * MS },
        rules: [
          ...(hasOutbox ? [] : ['noOutbox' as const]),
          ...(isDeduplicated ? [] : ['noStepKey' as const]),
        ],
        without: ['second', 'lost', 'crash', 'back'],
        add: listFaults(variables),
      },
      askMs: COMMIT_MS - 4,
      endMs: lastSendMs(variables) + 140,
      given: `Stock reserves Alice’s item and ${design}. Payment charges her on that event, and ${isDeduplicated ? 'deduplicates by event ID' : 'does not deduplicate'}. Alice does not retry.`,
      script: [...(isCommitted ? LOSS_TEXTS[loss] : []), CRASH_TEXTS[crashPoint]],
      question: 'In the end, what becomes of the event?',
      options: Object.values(ANSWERS),
      reason: isCommitted
        ? `${explainSender(variables)} ${explainReceiver(variables)}`
        : explainSender(variables),
    }
  },
  premise: (story) =>
    story.count('asks') === 1 && story.count('retries') === 0 && countDeliveries(story) <= 2,
  measure(story) {
    const [deliveries, charges] = [countDeliveries(story), story.count('does', by('card'))]
    const twice = charges === 1 ? ANSWERS.ignored : ANSWERS.repeated
    const reserved = valueAt(story, 'stock', 'item') === 5 ? 'no item' : 'the item'
    const received = ['never received the event', 'received the event once', 'received the event twice'][
      deliveries
    ]
    return {
      answer: [ANSWERS.never, ANSWERS.once, twice][deliveries]!,
      says: `Stock reserved ${reserved}. Payment ${received}, and Alice paid $${1_000 - valueAt(story, 'card', 'c1')!}.`,
    }
  },
}
