// One client's request is lost, and another client's reply is lost. Both clients see the same timeout.

import { count, labelNodes } from '../../../src/kit/index.ts'
import type { Scenario, Story } from '../system.ts'
import {
  breaks,
  by,
  deposit,
  drop,
  isOk,
  LABELS,
  logOf,
  MS,
  requestNoteOf,
  STEADY_LATENCY,
  topology,
} from './cluster.ts'
import { exactlyOnceEnding } from './endings.ts'

const eventsOf = (story: Story, client: string) =>
  logOf(story).filter((event) => event.client === client).length

/** Whether the client had to retry before it received an acknowledgement. */
function hasTimedOut(story: Story, client: string): boolean {
  const again = story.first('retries', by(client))
  return again !== null && (story.first('isDone', by(client))?.row ?? again.row) >= again.row
}

/** Whether the client's request was appended to the log before the client retried. */
function isInLog(story: Story, client: string): boolean {
  const row =
    story.first('appends', ({ fields }) => fields.client === client)?.row ?? Number.POSITIVE_INFINITY
  return row < (story.first('retries', by(client))?.row ?? -1)
}

export const exactlyOnce: Scenario = {
  id: 'events/exactly-once',
  ending: exactlyOnceEnding,
  unusedNodes: ['r1'],
  sim: 'events',
  title: 'Can a message be delivered exactly once?',
  blurb: 'One client’s request is lost, another’s response. To the clients both look the same: a timeout.',
  question: 'Alice and Bob each deposit $10 and get no response. Should they retry?',
  learnt:
    'Exactly-once processing is at-least-once delivery plus deduplication: clients retry, and the server checks an idempotency key.',
  minutes: 3,
  seed: '1',
  topology: labelNodes(topology(1, 2), LABELS),
  settings: STEADY_LATENCY,
  rules: [],
  interventions: [
    deposit('one', 100, 'c1', 10),
    deposit('two', 100, 'c2', 10, 'y'),
    drop('request-lost', 105, 'c1', 'w', 0),
    drop('answer-lost', 116, 'w', 'c2', 0),
  ],
  durationUs: 500 * MS,
  opensAt: (story) => story.intervention('one'),
  press: { label: 'Send both deposits', does: 'next' },
  beats: [
    {
      at: (story) => requestNoteOf(story, 'one'),
      say: '{node} deposits {amount:dollars} into her account, x. The money must be credited exactly once, even if the network loses messages.',
      about: 'c1>w: x+{amount:dollars}',
      why: 'A lost deposit costs Alice money, and a repeated one costs the bank. The network alone prevents neither.',
      hidesOtherMessages: true,
    },
    {
      at: (story) => requestNoteOf(story, 'two'),
      say: '{node} deposits {amount:dollars} into his account, y.',
      about: 'c2>w: y+$10',
      why: 'Each client has its own account, x or y. If all goes well, both end at $10.',
      hidesOtherMessages: true,
    },
    {
      at: (story) =>
        hasTimedOut(story, 'c1') && !isInLog(story, 'c1') ? story.intervention('request-lost') : null,
      say: 'Alice’s request is lost.',
      about: ['c1>w', 'w/balance: x=$0'],
      why: 'A network can drop a message without telling either side. The writer never learns that this deposit was requested.',
      hidesOtherMessages: true,
    },
    {
      at: (story) => story.first('appends', ({ fields }) => fields.client === 'c2'),
      say: 'The writer saves Bob’s deposit with its idempotency key: a unique ID that Bob’s app gave the request.',
      about: ['w/balance: y=$10', 'w/keys seen: Bob'],
      why: 'The key is saved inside the event, in the same disk write. The writer can never have the deposit without its key.',
    },
    {
      at: (story) =>
        hasTimedOut(story, 'c2') && isInLog(story, 'c2') ? story.intervention('answer-lost') : null,
      say: 'The response to Bob is lost.',
      about: ['w>c2', 'w/balance: y=$10'],
      why: 'A response crosses the same unreliable network. Losing it does not undo the deposit.',
      hidesOtherMessages: true,
    },
    {
      at: (story) => {
        const [one, two] = [story.first('retries', by('c1')), story.first('retries', by('c2'))]
        if (one === null || two === null || !hasTimedOut(story, 'c1') || !hasTimedOut(story, 'c2'))
          return null
        return one.row > two.row ? one : two
      },
      say: 'Both clients time out without knowing why, and both retry.',
      about: ['c1>w: x+$10', 'c2>w: y+$10'],
      why: 'A lost request and a lost response both look like silence. Giving up could lose a deposit, so both resend with their original keys.',
      hidesOtherMessages: true,
    },
    {
      at: (story) => story.first('repeated', ({ fields }) => fields.client === 'c2'),
      say: 'Bob’s retry carries the same key. The writer recognizes it and repeats the original response, without adding any money.',
      about: ['c2: key Bob-1', 'w/keys seen: Bob-1', 'w>c2: #{offset}'],
      why: 'Two real deposits can have the same account and amount. Only the key shows that this request is a repeat.',
      hidesOtherMessages: true,
    },
    {
      at: (story) => {
        const isOnce = ['c1', 'c2'].every((client) => isOk(story, client, 0) && eventsOf(story, client) === 1)
        return isOnce ? story.last('isDone') : null
      },
      say: 'Both clients get OK, one timeout late. Each deposit was sent twice, but credited once.',
      about: ['w/balance: x=$10 y=$10', 'w/keys seen: Alice'],
      why: 'Alice’s key was new, so her retry was applied. Bob’s request arrived twice, but took effect once.',
    },
  ],
  predict: {
    at: (story) =>
      hasTimedOut(story, 'c2') && isInLog(story, 'c2') ? story.intervention('answer-lost') : null,
    question: 'Neither client gets a response. Which one can tell whether its deposit succeeded?',
    options: [
      { text: 'Alice', feedback: 'For a client, a lost request and a lost response look the same.' },
      { text: 'Bob', feedback: 'His deposit is in the log, but Bob was never told.' },
      { text: 'Neither', feedback: 'After a timeout a client knows nothing. It can retry, or give up.' },
    ],
    answer: (story) => (hasTimedOut(story, 'c1') && hasTimedOut(story, 'c2') ? 2 : null),
  },
  contrast: {
    say: 'Now the writer ignores idempotency keys',
    about: 'w/keys seen',
    why: 'The same messages are lost, and both clients retry. Without a key check, every request that arrives looks new.',
    change: { rules: ['noRequestKey'] },
    claims: [
      {
        ...breaks('onceOnly', 'Bob’s one deposit of $10 was applied twice, so account y holds $20'),
        holds: (story) =>
          eventsOf(story, 'c2') === 2 && story.violations.some(({ invariant }) => invariant === 'onceOnly'),
        about: ['w/balance: y=$20', 'w/status: twice'],
        why: 'The first request had already succeeded. The retry became a separate event, so every reader of the log will count it too.',
      },
      {
        text: 'Alice’s retry is harmless, because her first request never arrived',
        about: ['w/balance: x=$10 y=$20', 'w/log'],
        why: 'Both clients did the same thing, with different results. Only the receiver knows whether a retry is a duplicate.',
        holds: (story) => eventsOf(story, 'c1') === 1,
      },
    ],
    tradeoff: {
      title: 'Retries prevent loss. Only deduplication prevents duplicates.',
      sides: [{ name: 'Retry and deduplicate' }, { name: 'Retry only' }],
      rows: [
        (story) => count('Times Alice was credited', eventsOf(story, 'c1')),
        (story) => count('Times Bob was credited', eventsOf(story, 'c2')),
      ],
    },
  },
}
