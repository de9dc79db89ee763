// The ending of the outbox lesson: the moment of the crash, and a consumer that does not deduplicate.

import { count, crash, MS } from '../../../src/kit/index.ts'
import type { Ending, Story } from '../system.ts'
import { firstAfter, isStep, valueIn } from './cluster.ts'

/** After Stock has recovered, and before Alice retries. */
const RECOVERED_US = 1_000 * MS

/** The arrivals of the second order’s event at Payment. */
const listDeliveries = (story: Story) =>
  [story.first('does', isStep('c1.2/2')), story.first('stepAgain', isStep('c1.2/2'))].flatMap((note) =>
    note !== null && note.atUs < RECOVERED_US ? [note] : [],
  )

export const noConductorEnding: Ending = {
  control: {
    label: 'Stock crashes',
    prompt: 'The outbox is back. Move the crash, and try to make the two services disagree.',
    options: [
      { label: 'Before commit', change: { without: ['lost', 'crash'], add: [crash('early', 322, 'stock')] } },
      { label: 'Before delivery', change: {} },
      { label: 'Before the ack', change: { without: ['lost'] } },
    ],
    measure: (story) => count('Deliveries of event #2', listDeliveries(story).length),
    result(story) {
      const deliveries = listDeliveries(story)
      const row = deliveries.at(-1)?.row ?? story.at(RECOVERED_US)
      const [items, balance] = [valueIn(story, 'stock', row, 'item'), valueIn(story, 'card', row, 'c1')]
      const outcome = [
        'The change and its event roll back together, so Alice must retry.',
        'The event arrives once, after the restart.',
        'The event arrives twice, and Payment ignores the duplicate.',
      ][deliveries.length]
      const values = [`stock/inventory: ${items}`, `card/cards ($): ${balance}`]
      const event = 'stock>card: OrderReserved'
      return {
        row,
        say: `${outcome} Stock has ${items} items, and Alice has $${balance}.`,
        about: [values, [event, ...values], ['card>stock: already seen']][deliveries.length]!,
      }
    },
    replayFrom: (story) => story.intervention('second')!,
  },
  question: 'How do you update a database and publish an event reliably?',
  answer: [
    'Writing to the database and a message broker separately is a dual write, and a crash between the two leaves them inconsistent.',
    'I would insert the event into an outbox table in the same transaction, and have a background process publish it, by polling the table or following the database’s log.',
    'That delivers at least once, so consumers must deduplicate by event ID.',
  ],
  followUp: {
    question: 'With an outbox in place, can the consumer skip deduplication?',
    change: { without: ['lost'], rules: ['noStepKey'] },
    steps: [
      {
        at: (story) => story.first('does', isStep('c1.2/2')),
        say: 'Payment no longer checks for duplicates. This time event #2 arrives, and Alice is down to $920.',
        about: ['stock>card: OrderReserved', 'card/cards ($): 920'],
        why: 'Two orders cost $80, so this balance is correct. Stock does not know yet that the event arrived.',
      },
      {
        at: (story) => story.intervention('crash'),
        say: 'Stock crashes before the acknowledgment arrives. Its outbox still has no ack for event #2.',
        about: 'stock/outbox: #2 OrderReserved',
        why: 'Publishing an event and marking it as sent are two separate actions. A crash can always fall between them.',
      },
      {
        at: (story) => firstAfter(story, 'back', 'does'),
        say: 'Stock restarts and publishes #2 again. Alice is down to $880: three charges for two items.',
        about: ['stock>card: OrderReserved', 'card/cards ($): 880'],
        why: 'The outbox prevents lost events by risking duplicates. Only the consumer knows whether it has already processed one.',
      },
    ],
    answer:
      'No. An outbox delivers at least once. The consumer must save each event’s ID in the same transaction as its effect, and skip IDs that it has seen.',
  },
}
