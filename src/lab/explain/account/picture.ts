// "What happened": each action in a run, with the few important consequences that it caused.

import type { CommandKind } from '../../../engine/intervention.ts'
import { milliseconds } from '../../../kit/system/words.ts'
import { formatThousands } from '../../../kit/util/result.ts'

export interface Account {
  readonly actions: readonly ActionAccount[]
  /** Client-visible failures that are not attributed to any action, in time order. Absent if there are none. */
  readonly otherHarms?: readonly Consequence[]
  /** For a challenge drill that the design failed, the moment that shows the cause. */
  readonly miss?: Consequence
}

export interface AccountLine {
  /** One short sentence without a full stop: "n2 won with 3 of 5 votes". */
  readonly text: string
  /** The row to seek to when the line is selected. The line's statement is true from this row on. */
  readonly row: number
  readonly atUs: number
}

export interface ActionAccount extends AccountLine {
  /** The id of the action's first intervention. */
  readonly id: string
  /** The ids of all the action's interventions. Interventions injected at the same moment form one action. */
  readonly ids?: readonly string[]
  /** The ids of the faults that the action ended. */
  readonly ends?: readonly string[]
  readonly kind: CommandKind
  /** True if the scenario performed the action, false if the user did. */
  readonly isPlanned: boolean
  /** The action's consequences in time order. */
  readonly consequences: readonly Consequence[]
  /** The totals of a rerun without the action, if its consequences do not show the difference that it made. */
  readonly control?: ControlRun
}

export interface ControlRun {
  readonly untilUs: number
  readonly totals: readonly ComparedTotal[]
  /** Says what the rerun is stuck on at `untilUs`, if the actual run is not stuck. */
  readonly blockage?: string
}

/** How often one kind of harm has occurred since the start: in the actual run, and in the rerun `without` the action. */
export interface ComparedTotal {
  readonly topic: string
  readonly title: string
  readonly count: number
  readonly without: number
  /** Set if such harm is listed under the action, although the rerun has at least as much of it. */
  readonly isOffset?: true
  /** Set to the count of the action's own lines if the difference is much larger or smaller. */
  readonly listed?: number
  /** The totals at an earlier time, at which the difference was clearly the opposite. */
  readonly reversal?: { readonly atUs: number; readonly count: number; readonly without: number }
}

export interface Consequence extends AccountLine {
  /** A `safe` line explains why the action caused no failure. A `stuck` line says what the system is waiting for. */
  readonly tone: 'event' | 'harm' | 'safe' | 'stuck'
  /** The line's topic: either a kind of harm from the outcome, or a system-specific topic. */
  readonly topic?: string
  /**
   * True if the line describes a state, not an event. The line's row then only marks a point in time, so "Why?" cannot
   * explain the line.
   */
  readonly isState?: boolean
  /** True if a periodic check found the state, which may have begun before `atUs`. */
  readonly isPolled?: boolean
  /** If the line summarizes several events, this is the last of those events up to the playhead. */
  readonly until?: { readonly row: number; readonly atUs: number; readonly dueUs?: number }
  /** When a wait became too long or a check found the state, if that was between two events. It is shown instead of `atUs`. */
  readonly dueUs?: number
  /** Why the failure was possible, such as "Async replication does not protect against this." */
  readonly explanation?: string
  /** How it came about, such as who waited for whom. Several mechanisms are separated by line breaks. */
  readonly mechanism?: string
  /** The number of client-visible failures that this line covers. No failure is counted in more than one line. */
  readonly count?: number
  readonly causes?: Causes
}

/** What "Why?" needs to know of a line about a wait. */
export type AskedWait = Pick<Consequence, 'dueUs' | 'causes'>

/** The causes of a failure. Reruns showed that removing them prevents it. */
interface Causes {
  /**
   * The ids of the actions that caused the failure. Several are listed if each would cause it alone, and none if it
   * happens without any fault.
   */
  readonly actions: readonly string[]
  /** Ids of disabled rules. Re-enabling them prevents the failure even if no action is removed. */
  readonly rules?: readonly string[]
  /** The keys of the settings that, if reset to their defaults, would prevent the failure under the same actions. */
  readonly settings?: readonly string[]
}

/** Formats when a line began and, if that differs, when the last of its events happened. */
export function formatPeriod(line: Consequence, formatTime: (us: number) => string): readonly string[] {
  const [start, ...end] = new Set(
    [line, line.until ?? line].map(({ dueUs, atUs }) => formatTime(dueUs ?? atUs)),
  )
  return [line.isPolled ? `≈ ${start}` : start!, ...end]
}

/** Returns the "What happened" data without the lines that come after `row`. */
export function withoutFuture({ actions, otherHarms = [] }: Account, row: number): Account {
  const isPast = (line: AccountLine) => line.row <= row
  return createAccount(
    actions.filter(isPast).map((each) => ({ ...each, consequences: each.consequences.filter(isPast) })),
    otherHarms.filter(isPast),
  )
}

/** An explanation names a bug or another action in full only once. */
const ABRIDGMENTS = [
  [/The protocol ran with (?:a )?deliberate bug(s?) .*?\. Without (?:it|them)/, 'Without the bug$1'],
  [
    /It would not have happened without .+, or without .+/,
    'This harm also needed the other actions that are named above.',
  ],
  [
    /It would not have happened without the action at ([\d,.]+ ms) \(([^()]*)\)\./,
    'This too needed the action at $1 ($2).',
  ],
] as const

export interface Details {
  readonly mechanisms: readonly string[]
  readonly explanation?: string
}

/**
 * Returns the mechanisms and the explanation of a line, without those that an earlier line of the list has given. A new
 * mechanism repeats its explanation, which would otherwise seem not to apply to it.
 */
export function selectDetails(lines: readonly Consequence[], index: number): Details {
  const { mechanism, explanation, count, isState } = lines[index]!
  const isCondition = isState && count === undefined
  const above = lines.slice(0, index)
  const told = above.flatMap((line) => [line.mechanism ?? [], line.explanation ?? []].flat())
  const isNew = (text: string, earlier: readonly string[]) => earlier.every((each) => !each.includes(text))
  const details = (mechanism?.split('\n') ?? [])
    .filter((text, i, own) => isNew(text, [...told, ...own.slice(0, i)]))
    .map((text) => abridge(count ? text : dropOpening(text, told), above))
  const isExplained = !!explanation && isNew(explanation, details.length > 0 ? details : told)
  const isRepeated =
    details.length === 0 &&
    count !== undefined &&
    mechanism &&
    !(isExplained && explanation.includes(mechanism))
  const [first = '', ...others] = mechanism?.split('\n') ?? []
  // The line is dated by its first case, so a later one must not pass for it.
  const isLater = !isNew(first, told)
  const mechanisms = isRepeated
    ? [referTo(first, above) ?? mechanism]
    : [
        ...(isLater && isCondition && details.length > 0 ? [referTo(first, above) ?? []].flat() : []),
        ...details.map((text, i) =>
          isLater && i === 0 && !isCondition ? `${count ? 'Another case' : 'Also'}: ${text}` : text,
        ),
        ...(count !== undefined && !isLater && others.some((text) => !isNew(text, told))
          ? ['Other cases had a cause that is given above.']
          : []),
      ]
  if (!isExplained) return { mechanisms }
  const shorten = (text: string, [pattern, short]: (typeof ABRIDGMENTS)[number]) =>
    text.replace(pattern, (long) => (isNew(long, told) ? long : long.replace(pattern, short)))
  return { mechanisms, explanation: ABRIDGMENTS.reduce(shorten, explanation) }
}

/** A request's story grows from one line to the next, so only its continuation is new. */
function dropOpening(text: string, told: readonly string[]): string {
  const previous = told.at(-1)
  return previous && text.startsWith(`${previous} `) ? text.slice(previous.length + 1) : text
}

/** Keeps only the first sentence, if the several that follow have been told. */
function abridge(text: string, above: readonly Consequence[]): string {
  const [first, ...rest] = text.split('. ')
  const reference = rest.length > 1 && referTo(rest.join('. '), above)
  return reference ? `${first}. ${reference}` : text
}

/** Points to the line that first gave a cause. Null if none did. */
function referTo(cause: string, above: readonly Consequence[]): string | null {
  const source = above.find(
    ({ mechanism, explanation }) => mechanism?.includes(cause) || explanation?.includes(cause),
  )
  if (source === undefined) return null
  return source === above.at(-1)
    ? 'The cause is the same as on the previous line.'
    : `The cause is given above, under “${source.text.replace(/^Guarantee violated: /, '')}”.`
}

export function createAccount(actions: Account['actions'], otherHarms: readonly Consequence[]): Account {
  return otherHarms.length > 0 ? { actions, otherHarms } : { actions }
}

/** The sentences below a table of totals. An offset total would seem to contradict the harm listed under the action. */
export function listControlNotes({ totals, blockage }: ControlRun): readonly string[] {
  if (blockage !== undefined) return [blockage]
  return totals.flatMap(({ title, count, without, isOffset, listed, reversal }) => {
    if (reversal)
      return `At first it had the opposite effect: at ${milliseconds(reversal.atUs)} ms, the number of ${title} was ${formatThousands(reversal.count)} with it and ${formatThousands(reversal.without)} without.`
    if (listed && listed > count - without)
      return `This action raised the ${title} by only ${formatThousands(count - without)}. More are listed here, because some would otherwise have occurred for another reason.`
    if (listed)
      return `Only ${formatThousands(listed)} of the extra ${title} ${listed === 1 ? 'is' : 'are'} listed here. The rest also depend on this action, but are listed under another cause.`
    return isOffset
      ? `Without this action, other causes lead to ${count < without ? 'even more' : 'as many'} ${title}, though not necessarily the same ones.`
      : []
  })
}
