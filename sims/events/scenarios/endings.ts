// The endings of the core lessons: their controls, interview questions and follow-up experiments.

import { count, pluralize } from '../../../src/kit/index.ts'
import { foldEvents } from '../protocol/log.ts'
import type { Scenario } from '../system.ts'
import { balanceAt, balanceInLog, crash, logOf, restart, STOP_MS, shownAt, tell } from './cluster.ts'
import { staleReads } from './tradeoffs.ts'

type Ending = NonNullable<Scenario['ending']>

export const projectorStopsEnding: Ending = {
  control: {
    label: 'Read model outage',
    prompt: 'Keep Read model A stopped for longer. Watch it fall behind the log.',
    options: [50, 150, 350, 550, 750].map((ms) => ({
      label: `${ms} ms`,
      value: ms,
      change: { without: ['follow'], add: [tell('resume', STOP_MS + ms, 'r1', { name: 'follow' })] },
    })),
    measure: staleReads,
    result(story) {
      const row = story.intervention('resume')!
      const [shown, actual] = [balanceAt(story, 'r1', row), balanceInLog(story, row)]
      return {
        row,
        about: [`r1/balance: ${shown}`, `w/balance: ${actual}`],
        say: `Read model A resumes with a balance of $${shown}, and the log says $${actual}. It served ${pluralize(story.count('staleRead'), 'stale read')}.`,
      }
    },
  },
  question: 'In a CQRS system, what happens when a read model stops consuming events?',
  answer: [
    'Writes continue, because the writer validates against its own state and only appends to the log.',
    'Reads go stale without any error, so I alert on consumer lag.',
    'The read model catches up from its offset, provided that the log retains events for longer than the outage.',
  ],
  followUp: {
    question: 'How can users always see their own writes, without reading from the writer?',
    change: { settings: { reads: 'own' } },
    steps: [
      {
        at: (story) => story.last('isDone'),
        say: 'Read model A is stopped. Alice’s withdrawal is acknowledged as event 3, and her app remembers that number.',
        about: ['w>c1: #3', 'r1/status: behind'],
        why: 'The log is ordered. Any read model that has reached this event includes the withdrawal.',
        hidesOtherMessages: true,
      },
      {
        at: (story) => story.first('waitsFor'),
        say: 'Alice’s next read requires event 3. Read model A is only at event 1, so the read waits.',
        about: ['c1>r1: #3', 'r1/status: waits for #3'],
        why: 'The number tells Read model A that it is too far behind for this client. Earlier reads could still miss other clients’ writes.',
        hidesOtherMessages: true,
      },
      {
        at: (story) => story.first('isShown', ({ fields }) => fields.value === 30),
        say: 'Alice times out just as Read model A resumes, and retries at Read model B. She reads $30, which includes her withdrawal.',
        about: 'r2>c1: x=$30',
        why: 'Any read model that has the event can answer. The lag now costs waiting time instead of an outdated balance.',
        hidesOtherMessages: true,
      },
    ],
    answer:
      'Send the offset of the user’s last write with each read. Only a read model that has reached it may answer.',
  },
}

export const offsetAfterEnding: Ending = {
  control: {
    label: 'Commit the offset',
    prompt:
      'Commit the offset before the balance, after it, or atomically in the same write. Which survives the crash?',
    options: [
      { label: 'First', change: { settings: { commit: 'before' } } },
      { label: 'Last', change: { settings: { commit: 'after' } } },
      { label: 'Atomically', change: { settings: { commit: 'together' } } },
    ],
    initial: 1,
    measure: (story) => count('Balance in the read model ($)', shownAt(story, 'r1')),
    result(story) {
      const { row, fields } = story.last('isShown')!
      const times = 1 + story.count('effectTwice') - story.count('effectLost')
      return {
        row,
        about: [`r1/balance: ${fields.value}`, 'r1/events', 'w/balance'],
        say: `The first deposit ${['was skipped', 'counted once', 'counted twice'][times]}. The read model shows $${fields.value}, and the log says $${balanceInLog(story, row)}.`,
      }
    },
  },
  question: 'Should a Kafka consumer commit its offset before or after processing a message?',
  answer: [
    'After, because committing first loses the message if the consumer crashes in between.',
    'That gives at-least-once delivery, so the same crash now causes a repeat.',
    'I make repeats harmless by saving the offset or event ID in the same transaction as the result.',
  ],
  followUp: {
    question: 'The balance is already wrong in production. How do you repair it?',
    change: { add: [tell('repair', 600, 'r1', { name: 'rebuild' })] },
    steps: [
      {
        at: (story) => story.intervention('repair')! - 1,
        say: 'The read model shows $250, but the log still holds each deposit once.',
        about: ['r1/balance: x=$250', 'w/log'],
        why: 'The mistake happened in the consumer. Consumers never change the log.',
      },
      {
        at: (story) => story.first('drops'),
        say: 'An operator deletes the read model’s data and resets its offset to 0.',
        about: ['r1/balance: x=$0', 'r1/committed offset: 0'],
        why: 'Both must be reset together. Replaying onto the old balance would count every deposit again.',
      },
      {
        at: (story) => story.last('isShown'),
        say: 'The read model has replayed the log, and Alice reads the correct balance of $150.',
        about: ['r1>c1: x=$150', 'r1/events'],
        why: 'A read model is derived entirely from the log. Replay cannot undo external effects, such as an email that was sent twice.',
        hidesOtherMessages: true,
      },
    ],
    answer:
      'Rebuild the read model from the log. Add deduplication too, or the next crash can corrupt it again.',
  },
}

export const exactlyOnceEnding: Ending = {
  control: {
    label: 'After a timeout',
    prompt: 'Choose how timeouts are handled. Each account should end at $10.',
    options: [
      { label: 'Give up', change: { settings: { clientRetries: 0 } } },
      { label: 'Retry', change: { rules: ['noRequestKey'] } },
      { label: 'Retry with key', change: {} },
    ],
    measure: (story) => count('Deposits applied (2 requested)', logOf(story).length),
    result(story) {
      const { x = 0, y = 0 } = foldEvents(logOf(story))
      const verdict =
        x === 0
          ? 'At most once: Alice’s deposit is lost'
          : y > x
            ? 'At least once: Bob’s deposit counts twice'
            : 'Each deposit takes effect exactly once'
      return {
        row: story.at(story.endUs),
        about: [`w/balance: x=$${x} y=$${y}`, 'w/log'],
        say: `${verdict}. Account x holds $${x}, and y holds $${y}.`,
      }
    },
  },
  question: 'A payment request times out. How do you make sure that it takes effect exactly once?',
  answer: [
    'The client cannot tell a lost request from a lost response, so it retries with the same idempotency key.',
    'The server saves the key atomically with the payment, and answers repeats with the stored result.',
    'Delivery is still at least once, so keys must be kept for as long as a retry can arrive.',
  ],
  followUp: {
    question: 'What if the server crashes between the deposit and the retry?',
    change: { add: [crash('crash', 180, 'w'), restart('restart', 240, 'w')] },
    steps: [
      {
        at: (story) => story.intervention('crash'),
        say: 'The writer crashes after Bob’s deposit. Its in-memory table of keys is gone, but the log survives.',
        about: ['w/keys seen', 'w/log: y+$10', 'w/status: key Bob-1'],
        hidesOtherMessages: true,
        why: 'Bob has no response and will retry. If the key existed only in memory, that retry would look new.',
      },
      {
        at: (story) => story.last('writerStarts'),
        say: 'The writer restarts and recovers both the balance and Bob’s key from the log.',
        about: ['w/keys seen: Bob', 'w/balance: y=$10', 'w/status: key Bob-1'],
        why: 'Each event contains the key of its request. One disk write saved both, so a crash cannot separate them.',
      },
      {
        at: (story) => story.first('repeated'),
        say: 'The writer recognizes Bob’s retry, and account y stays at $10.',
        about: ['w>c2: #1', 'w/balance: y=$10'],
        why: 'The recovered key points to the original event. The writer repeats that result and appends nothing.',
        hidesOtherMessages: true,
      },
    ],
    answer: 'The retry is still safe, because the key was saved in the same disk write as the deposit.',
  },
}
