// Message templates for verdicts. A verdict itself holds only template codes and parameters. In a template, `{0}` is a
// plain parameter, `{0:op}` is an operation id, `{0:ms}` is a duration in µs shown in ms, and `{0:versions}` and
// `{0:times}` are counts.

import type { Scalar } from '../engine/json.ts'

/** A message about a history, as a template code and its parameters. */
export interface CheckMessage {
  readonly code: CheckMessageCode
  readonly params: readonly Scalar[]
}

export type CheckMessageCode = keyof typeof SENTENCES

/** Each template has at most 25 words and no final period. */
const SENTENCES = {
  // Violations.
  notLinearizable: 'Not linearizable: no order of these operations fits both their results and real time',
  notSequential:
    'Not sequentially consistent: no order of these operations fits both their results and the order in each process',
  missesOwnWrite: 'A process did not read its own write',
  goesBack: 'A process read a value, and later an older one',
  writesOutOfOrder: 'Writes of one process were visible out of order',
  lacksWhatWasRead: 'A write was visible without an earlier write that its writer had read',
  notCausal: 'An operation did not see another one that causally precedes it',
  notConvergent: 'No single order of the writes agrees with what causally precedes each read',
  notCausalMemory:
    'For one process, no order of the writes that causally precede its reads explains all of them',
  wasInvented: '{0:op} returned {1}, which was never written',
  wasLost: '{0:op} was acknowledged, but the write is lost',
  wasBehind: '{0:op} was stale by {1:versions}',
  wasBehindFor: '{0:op} was stale by {1:versions}, {2:ms}',
  notSerializable: 'Not serializable: no serial order of these transactions fits what they read',
  notIsolated: 'These transactions violate {1}',
  noVersionOrder:
    'Every possible order of the writes creates a dependency cycle that {1} forbids, for example',
  readOwnFuture: 'A transaction read a value that it only wrote afterwards',
  notAList: 'Key {0} is a list, but a read returned something else',
  lacksInitial: 'A read of key {0} does not start with the initial list',
  listRepeats: 'A read of key {0} contains an element twice that was appended only once',
  listsDisagree: 'Two reads of key {0} returned lists of which neither is a prefix of the other',
  disagree: 'Not converged: {0:op} and {1:op} returned different values of key {2}',

  // Phrases that explain why an operation is cited as evidence.
  wasTold: 'it returned {0}',
  wrote: 'it wrote {0}',
  tookEffect: 'it was acknowledged, so it took effect',
  endedBefore: 'it completed before {0:op} started',
  cameBeforeIn: 'it precedes {0:op} in the same process',
  wasSeen: 'it was read by {0:op}',
  wasSeenBefore: 'it was read by {1:op}, which precedes {0:op} in the same process',
  wasKnownBefore: 'it was visible to the writer of {0:op}',
  hadToBeSeen: 'it had to be visible to {0:op}',
  missed: 'it did not see {0:op}',
  isOlder: 'it had to be visible to {1:op}, which returned the value of {0:op} instead',
  isListedBefore: 'it precedes {0:op} in the list that {1:op} returned',
  tookEffectBefore: 'it took effect before {0:op}',
  tookNoEffect: 'it was acknowledged, but is not among the writes that took effect',
  showsOlder: 'it returned {1}, which is older than {0:op}',
  lacks: 'it returned {1}, without {0:op}',
  wroteFirst: 'it wrote key {1} before {0:op} did',
  wasRead: '{0:op} read its write to key {1}',
  readBefore: 'it read key {1} without seeing the write by {0:op}',
  readValue: 'it read {0} from key {1}',
  readTwoValues: 'it read {0} and then {1} from key {2}',
  readAndUpdated: 'it read {0} from key {1} and updated that version',
  wroteAndAborted: 'it wrote {0} to key {1}, but aborted',
  wroteIntermediate: 'it wrote {0} to key {1}, then wrote that key again before committing',
  appendedInOrder: 'it appended {0} and then {1} to key {2}',
  inOtherCycle: 'it is part of a cycle if the writes are ordered differently',
  replaced: 'it replaced {0}',
  replacedToo: 'it replaced {0} as well, which was the value {1:times} at most',

  // Reasons why an operation cannot come next in the ordering.
  readsOther: 'it returned {0}, but the value was {1}',
  casDiffers: 'it succeeds only if the value is {0}, but the value was {1}',
  casMatches: 'it failed, although the value was {0} as expected',
  appendsOther: 'it returned {0}, but the list before it was {1}',
  neverRefused: 'nothing rules it out',
  leadsNowhere: 'it could come next, but no longer order was found',

  // Reasons why a verdict is undecided.
  spent: 'the step limit was reached after {0} steps',
  spentOnKey: 'the step limit was reached, with {0} steps spent on key {1}',
  writtenTwice: '{0} was written to key {1} more than once, so it is unclear which write a read returned',
  writtenAgain:
    '{0} was written to key {1}, but is also its initial value, so it is unclear which of them a read returned',
  appendedAndWritten:
    'key {0} was both appended to and overwritten, so it is unclear which writes a read returned',
  notKnown: 'this checker does not know what {0} does to key {1}',
  orderOfWrites:
    'the step limit was reached while searching for a valid order of the writes; raise it with --steps',
  nothingSucceeded: 'no operation succeeded ({0} failed, {1} indeterminate), so there is nothing to verify',
  mayStillCome: 'reads of key {0} differ, but only in writes that may still have been in progress',
  nobodyLooked: 'no key was read after the last fault and the last write',
  readTooSoon:
    'every read after the last write began before the {0:ms} allowed for convergence had passed. Record later reads or lower --within',

  // Notes on a verdict.
  ignoresOtherGuarantees:
    'other session guarantees were not considered, so a write may be ordered before one its process had read. Use --consistency causal to check that',
  ignoresOwnWrites:
    'other session guarantees were not considered, so a process may miss its own writes. Use --consistency causal to check that',
  ignoresRealTime: 'real time was not considered, so stale reads can pass. Use --consistency {0} to check it',
  nothingRead: 'no read succeeded, so nothing confirms that the writes took effect',
  hidesDirtyWrites:
    'registers do not reveal the order of writes, so dirty writes (G0) cannot be detected. Use a list-append workload',
  sawFailedWrite: '{0:op} saw the value of {1:op}, which failed',
  sawLaterWrite: '{0:op} saw the value of {1:op}, which had not started yet',
  initialInferred:
    'assumed the initial value {0}, because {1:op} returned it before any write. Use --initial to override',
  initialsInferred: 'initial values were inferred this way for {0} keys',
  initialRejected:
    '{0} was not assumed to be the initial value, because the history itself writes it. If it was, pass it with --initial',
  wasSorted: 'the lines were sorted by time or index',
  wereSkipped: 'operations marked ":judged false" were skipped ({0})',
} as const satisfies Readonly<Record<string, string>>

export function checkMessage(code: CheckMessageCode, ...params: readonly Scalar[]): CheckMessage {
  return { code, params }
}

const MAX_VALUE_LENGTH = 60

/** Renders a message, using `nameOf` to name operations. Long values are truncated. */
export function renderCheckMessage({ code, params }: CheckMessage, nameOf: (id: number) => string): string {
  return SENTENCES[code].replace(/\{(\d)(?::(\w+))?\}/g, (whole, index: string, format?: string) => {
    const value = params[Number(index)]
    if (value === undefined) return whole
    // An unkeyed history uses the empty string as its only key.
    if (value === '') return '(unnamed)'
    return format === undefined ? short(String(value)) : formatted(Number(value), format, nameOf)
  })
}

function formatted(value: number, format: string, nameOf: (id: number) => string): string {
  if (format === 'op') return nameOf(value)
  if (format === 'ms') return `${value / 1000} ms`
  if (format === 'versions') return value === 1 ? '1 version' : `${value} versions`
  return value === 1 ? 'once' : `${value} times`
}

function short(text: string): string {
  return text.length > MAX_VALUE_LENGTH ? `${text.slice(0, MAX_VALUE_LENGTH - 1)}…` : text
}
