// The offset and the read model are written separately. A crash between the two writes either loses an event or applies
// it twice, depending on which write came first. Writing both atomically avoids these problems, as does deduplicating
// by event number. The scenarios here show the same crash.

import { labelNodes, type NarratedMoment, retire, withFields } from '../../../src/kit/index.ts'
import type { Beat, Scenario, Story } from '../system.ts'
import {
  balanceAt,
  balanceInLog,
  breaks,
  by,
  crash,
  deposit,
  guaranteesHold,
  LABELS,
  MS,
  progressAt,
  read,
  requestNoteOf,
  restart,
  SLOW_DISK,
  shownAt,
  topology,
} from './cluster.ts'
import { offsetAfterEnding } from './endings.ts'
import { balances, occurrences } from './tradeoffs.ts'

/** At this time, only the first of the two disk writes (the offset and the model) has completed. */
const CRASH_MS = 180

/**
 * An earlier crash time. By then, an offset that is committed before the model is updated has reached the disk, but an
 * atomic write of both the offset and the model has not.
 */
const EARLY_MS = 165

function interventions(crashMs: number) {
  return [
    deposit('first', 100, 'c1', 100),
    crash('crash', crashMs, 'r1'),
    restart('back', 300, 'r1'),
    deposit('second', 500, 'c1', 50),
    read('look', 700, 'c1'),
  ]
}

const common = {
  sim: 'events',
  minutes: 2,
  seed: '1',
  topology: topology(1, 1),
  rules: [],
  unusedParts: ['keys seen'],
  durationUs: 800 * MS,
  opensAt: (story: Story) => story.intervention('first'),
  press: { label: 'Deposit 100', does: 'next' },
} as const

const first: Beat = {
  at: (story) => requestNoteOf(story, 'first'),
  say: '{node} deposits {amount}. This will be event 1 of the log.',
  about: 'c1>w: {amount}',
  why: 'The log holds the deposit once. The read model must also count it once, even if it crashes partway through.',
  hidesOtherMessages: true,
}

/**
 * Returns a function that finds the trace row of r1's crash, provided that r1's disk had committed `offset` and applied
 * events up to `upTo` at that time.
 */
function crashWith(offset: number, upTo: number) {
  return (story: Story) => {
    const disk = progressAt(story, 'crash', 'r1')
    return disk !== null && disk.offset === offset && disk.upTo === upTo ? disk.row : null
  }
}

function restartWith(offset: number, upTo: number) {
  return (story: Story) =>
    story.first(
      'starts',
      ({ node, fields }) => node === 'r1' && fields.offset === offset && fields.upTo === upTo,
      1,
    )
}

/** The last read, with the correct balance as `expected`. Null if that read agrees with the log. */
function wrongRead(story: Story): NarratedMoment | null {
  const shown = story.last('isShown')
  const right = shown === null ? null : balanceInLog(story, shown.row)
  return shown === null || shown.fields.value === right ? null : withFields(shown, { expected: right })
}

export const offsetFirst: Scenario = retire({
  ...common,
  id: 'events/offset-first',
  title: 'At most once: what if you commit the offset first?',
  blurb: 'A read model commits its offset, then crashes before applying the event.',
  settings: { ...SLOW_DISK, commit: 'before' },
  interventions: interventions(CRASH_MS),
})

export const offsetAfter: Scenario = {
  ...common,
  id: 'events/offset-after',
  ending: offsetAfterEnding,
  unusedParts: [...common.unusedParts, 'applied'],
  topology: labelNodes(common.topology, LABELS),
  press: { label: 'Deposit $100', does: 'next' },
  title: 'At least once: what if you commit the offset last?',
  blurb: 'A read model applies an event, then crashes before committing its offset.',
  question:
    'A read model adds a $100 deposit to a balance, and then saves its position in the log. What if it crashes in between?',
  learnt:
    'Committing the consumer offset after the work means at-least-once delivery: a crash can apply an event twice.',
  settings: { ...SLOW_DISK, commit: 'after', looksAtNumber: false },
  interventions: interventions(CRASH_MS),
  beats: [
    {
      ...first,
      say: 'Alice deposits {amount:dollars} into account x. The read model must count that money once, even if it crashes.',
      why: 'The writer records the deposit as event 1 of its log. Alice sees only the read model, so any mistake there shows up in her balance.',
    },
    {
      at: (story) =>
        story.settings.commit === 'after' && story.follows('offsetFirst')
          ? story.first('takes', by('r1'))
          : null,
      say: 'The read model gets event {upTo}. It will update the balance first, and then commit its offset: save its position in the log.',
      about: ['w>r1', 'r1/committed offset'],
      why: 'The balance and the offset are two separate disk writes. Saving the offset last means that unfinished work is never marked as done.',
      source: 'Kafka documentation, Design',
      hidesOtherMessages: true,
    },
    {
      at: crashWith(0, 1),
      say: 'The read model crashes between the two writes. Its balance includes the deposit, but its committed offset is still 0.',
      about: ['r1/balance: x=$100', 'r1/committed offset: 0'],
      why: 'A crash can fall between any two writes. The balance includes the deposit, but the offset says that nothing has been processed.',
    },
    {
      at: restartWith(0, 1),
      say: 'The read model restarts at offset {offset}, so it fetches event 1 again. Repeating whatever is uncommitted is called at-least-once delivery.',
      about: ['r1/committed offset: {offset}', 'r1/balance'],
      why: 'The offset alone decides where a consumer resumes. It looks the same whether the crash came before the work or after it.',
    },
    {
      at: (story) => {
        const twice = story.first('effectTwice')
        return twice === null ? null : withFields(twice, { balance: balanceAt(story, 'r1', twice.row) })
      },
      say: 'The read model adds the same deposit again. Alice’s balance now shows {balance:dollars}, more than she paid in.',
      about: ['r1/balance: {balance}', 'r1/status: twice', 'w/balance'],
      why: 'Adding to a balance is not idempotent: doing it twice differs from doing it once. Nothing here checks for a repeat.',
    },
    {
      at: (story) => (story.count('effectTwice') > 0 ? wrongRead(story) : null),
      say: 'Later deposits do not fix it. Alice has paid in {expected:dollars} in total, but she sees {value:dollars}.',
      about: ['r1/balance: {value}', 'r1/events: ×2', 'w/balance: {expected}'],
      why: 'Later events build on the wrong balance. Unlike lag, this error does not go away with time.',
      hidesOtherMessages: true,
    },
  ],
  contrast: {
    say: 'Now the read model is idempotent: it saves the last applied event’s number with the balance, and skips repeats',
    why: 'The number and the balance go to disk in one write. A crash cannot separate them, as it did the balance and the offset.',
    about: ['r1/status: will skip', 'r1/balance'],
    change: { settings: { looksAtNumber: true } },
    claims: [
      guaranteesHold,
      {
        text: 'Event 1 is redelivered, and the read model skips it',
        about: ['r1/balance: x=$100', 'w>r1: #1'],
        why: 'The event’s number is not above the last one applied, so it must be a repeat. A consumer that ignores repeats is called idempotent.',
        hidesOtherMessages: true,
        holds: (story) => story.count('passesOver') === 1,
      },
      {
        text: 'Alice deposits another $50, and the read model shows the correct balance of $150',
        about: ['r1/balance: x=$150', 'w/balance: x=$150'],
        why: 'Redelivery ensures that no event is missed. Deduplication ensures that none counts twice.',
        holds: (story) => shownAt(story, 'r1') === 150,
      },
    ],
    tradeoff: {
      title: 'At-least-once delivery needs an idempotent consumer.',
      sides: [{ name: 'No deduplication' }, { name: 'Idempotent consumer' }],
      rows: [occurrences('Events applied twice', 'effectTwice'), ...balances],
    },
  },
}

export const oneRecord: Scenario = {
  ...common,
  id: 'events/one-record',
  title: 'When is it safe to commit the consumer offset?',
  blurb: 'The offset and the result of the work are written to disk atomically.',
  question: 'If both orders are unsafe, when should r1 commit its offset?',
  learnt:
    'If the consumer offset and the result are stored in one record, each event takes effect exactly once.',
  settings: { ...SLOW_DISK, commit: 'together', looksAtNumber: false },
  interventions: interventions(EARLY_MS),
  beats: [
    first,
    {
      at: (story) =>
        story.settings.commit === 'together' && story.follows('offsetFirst')
          ? story.first('applies', by('r1'))
          : null,
      say: '{node} applies event {upTo}. Balances and offset go to its disk in one record.',
      about: ['r1/balance', 'r1/committed offset: {upTo}'],
      why: 'One record is saved completely or not at all. The offset therefore always matches the balance.',
    },
    {
      at: (story) =>
        story.count('applies', ({ atUs }) => atUs < EARLY_MS * MS) > 0 ? crashWith(0, 0)(story) : null,
      show: 'log',
      say: 'r1 crashes before the record is on disk. Both are lost.',
      about: ['r1/balance: x=$0', 'r1/committed offset: 0'],
    },
    {
      at: restartWith(0, 0),
      show: 'log',
      say: '{node} restarts with offset {offset} and an empty read model. The two agree, so it asks for event 1 again.',
      about: ['r1/balance: x=$0', 'r1/committed offset: {offset}'],
    },
    {
      at: (story) =>
        story.count('applies', ({ fields }) => fields.upTo === 1) === 2 && wrongRead(story) === null
          ? story.last('isShown')
          : null,
      say: '{server} shows {value}, as the log says. Event 1 was delivered twice and took effect once.',
      about: ['r1/balance: {value}', 'w/balance: {value}'],
      why: 'The crash erased the first attempt entirely. The second attempt started from the original balance.',
    },
  ],
  contrast: {
    say: 'Now the offset is written first, in a separate record',
    change: { rules: ['offsetFirst'] },
    claims: [
      {
        ...breaks('nothingLost', 'r1 crashed after saving only the offset, so event 1 is lost'),
        about: 'r1/status: skipped',
      },
      {
        text: 'r1 shows 50 instead of 150',
        about: ['r1/balance: x=$50', 'w/balance: 150'],
        holds: (story) => shownAt(story, 'r1') === 50,
      },
    ],
    tradeoff: {
      title: 'Commit the offset and the result atomically, or a crash can separate them.',
      sides: [{ name: 'One atomic write' }, { name: 'Two separate writes' }],
      rows: [occurrences('Events lost', 'effectLost'), ...balances],
    },
  },
}
