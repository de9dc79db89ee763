// Tells why one request was late or failed. Attempts that a fault blocked are known from the messages. The rest of the
// wait is explained by the system's "Why not?" answers, which are sampled while the request is pending.

import type { World } from '../../../engine/world.ts'
import { joinWithAnd } from '../../../kit/explain/obstacles.ts'
import type { WhyNot } from '../../../kit/system/sim.ts'
import { milliseconds } from '../../../kit/system/words.ts'
import { pictureView } from '../../run/frame/clusterOf.ts'
import { type Attempt, type Attempts, isBlocked, type Relay } from './attempts.ts'
import { isCited } from './faultTerms.ts'
import { type Delay, TICK_US, type Wait } from './findings.ts'
import { toPastTense } from './pastTense.ts'
import { lowerFirst } from './replyText.ts'

/** A reason that holds for this many samples is more than an ordinary step of the protocol. */
const MIN_PHASE_SAMPLES = 2
export const IN_TRANSIT = / (is|was) (on (the|its) way|in flight)( to \S+)?$/

/** Rates how much other faults obscure, at a time, the mechanism of the action that is to blame. Lower is clearer. */
export type Obscurity = (us: number) => number

export interface Story {
  readonly text: string
  /** The system's own sentences in the text. */
  readonly reasons: readonly string[]
  /** The ids of the faults that blocked the attempts in the text. */
  readonly faults: readonly string[]
  /** True if the system explained the whole wait, and faults blocked only the retries. */
  readonly isReasonFirst?: boolean
  /** One entry for each reason in the text. Requests that were harmed in the same way have the same entries. */
  readonly patterns: readonly string[]
}

/** Returns the current reason why each pending operation has no reply, by operation id. */
export function sampleDelays(whyNot: WhyNot, world: World, seenUs: number): ReadonlyMap<number, Delay> {
  const delays = new Map<number, Delay>()
  for (const { about, answer } of whyNot(pictureView(world, null))) {
    if (about.operation === undefined || delays.has(about.operation)) continue
    // A message in flight is progress, even where the answer lists its arrival as a missing fact.
    const isBlocked = answer.facts.some(({ holds }) => !holds) && !IN_TRANSIT.test(answer.say)
    const names = [...world.nodes.map(({ id }) => id), world.history[about.operation]!.key]
    const text = toPastTense(lowerFirst(answer.say, world.nodes), names)
    delays.set(about.operation, {
      row: world.row,
      seenUs,
      text,
      isBlocked,
      faults: world.faults,
    })
  }
  return delays
}

/**
 * "Why not?" sees only the present. It cannot explain an attempt that was lost to a fault that has ended, and may name a
 * fault that the attempt never reached.
 */
export function agreesWithAttempts(
  { text }: Delay,
  { attempts, request }: Wait,
  { row, faults }: World,
): boolean {
  const latest = attempts.latestAt(row)
  const words = text.split(/[^\w-]+/)
  const wentElsewhere = ({ server, deliveredRow, replyRow }: Attempt) =>
    deliveredRow !== undefined && replyRow === undefined && !words.includes(server)
  if (text.includes(`${request.client} was cut off from`) && latest.length > 0 && latest.every(wentElsewhere))
    return false
  const lost = latest.filter((each) => isBlocked(each, row) && !each.obstacle!.isDelay)
  const causes = lost.flatMap(({ obstacle }) => faults.find(({ id }) => id === obstacle!.fault) ?? [])
  if (causes.length < lost.length) return false
  return (
    lost.length === 0 || lost.length < latest.length || causes.some(({ command }) => isCited(command, text))
  )
}

/** A request's samples, without the predictions that an answer after `latencyUs` has proved wrong. */
export function listFinalDelays({ delays }: Wait, latencyUs = Number.POSITIVE_INFINITY): readonly Delay[] {
  return delays.map((each) =>
    each.forecast && latencyUs < each.forecast.timeoutUs ? { ...each, text: each.forecast.otherwise } : each,
  )
}

/** Consecutive or recurring samples that give the same reason. */
type Phase = readonly Delay[]

/** Explains a request with what is known at `row`. Undefined if nothing is known. */
export function tellRequest(wait: Wait, row: number, obscurity: Obscurity = () => 0): Story | undefined {
  const { attempts, request } = wait
  const hasEnded = wait.endRow !== undefined && wait.endRow <= row
  const verdict = hasEnded ? wait.verdict : undefined
  const sampled = listFinalDelays(wait, hasEnded ? wait.answer?.latencyUs : undefined).filter(
    (each) => each.row <= row,
  )
  const isUnexplained = verdict === undefined && !listPhases(wait, sampled).some(isNotable)
  const blocked =
    isUnexplained || needsAttempts(attempts, row, verdict ? null : sampled) ? attempts.listBlocked(row) : []
  const phases = listPhases(
    wait,
    sampled.filter(
      (each) => blocked.length === 0 || !(IN_TRANSIT.test(each.text) || isAboutBlocked(wait, each, row)),
    ),
  )
  const isOfLastAttempt = (delay: Delay) => attempts.latestAt(delay.row)[0] === attempts.latestAt(row)[0]
  // A brief wait of the successful retry is an ordinary step of the protocol, unless it is a wait for a fault.
  const isRoutine = (phase: Phase) =>
    blocked.length > 0 &&
    hasEnded &&
    wait.answer !== undefined &&
    !isLasting(phase) &&
    (phase[0]!.faults.length === 0 || (isOfLastAttempt(phase[0]!) && !mentionsFault(phase[0]!)))
  const notable =
    isUnexplained && blocked.length === 0
      ? [...phases.filter(([first]) => !IN_TRANSIT.test(first!.text)), ...phases].slice(0, 1)
      : phases.filter((each) => isNotable(each) && !isRoutine(each))
  const delays =
    verdict === undefined
      ? chooseDelays(notable, obscurity, attempts)
      : findEarlierCause(notable, sampled, verdict.reason)
  const reasons = [...delays.map(({ text }) => text), ...(verdict ? [verdict.reason] : [])]
  const isVague = verdict === undefined && blocked.length === 0 && !delays.some(mentionsFault)
  if (blocked.length + reasons.length === 0) return undefined
  // A system's reason can see a lasting fault, but not a message that the network dropped at random.
  const isUntold = ({ obstacle }: Relay) =>
    isVague ||
    (verdict === undefined &&
      delays.some(mentionsFault) &&
      delays.every((each) => isOverlooked(each, obstacle!.fault)))
  const losses = attempts
    .listLostRelays(row)
    .filter(isUntold)
    .map(({ from, to, obstacle }) => `${from} sent a message that never reached ${to} (${obstacle!.label})`)
  const loss = losses.length > 0 && `For this request, ${losses.join(', and ')}.`
  return {
    text: [
      ...formatStory(wait, blocked, verdict, delays),
      loss,
      hasEnded && (wait.answer?.text ?? wait.lastAttempt),
    ]
      .filter(Boolean)
      .join(' '),
    reasons,
    isReasonFirst: verdict !== undefined && blocked.every((each) => each.row > wait.startRow),
    faults: blocked.flatMap(({ obstacle }) => obstacle!.fault ?? []),
    patterns: [
      ...blocked.slice(0, 1).map(({ server, obstacle }) => `server ${server} ${obstacle!.label}`),
      ...blocked.map(({ obstacle }) => `fault ${obstacle!.fault}`),
      verdict?.ending ?? (hasEnded ? 'ended' : 'pending'),
      ...(hasEnded && wait.lastAttempt ? [patternOf(wait.lastAttempt, [request.client])] : []),
      ...reasons.map((text) => patternOf(text, [request.client, wait.key])),
    ],
  }
}

function isOverlooked({ faults, text }: Delay, fault: string | null): boolean {
  return faults.some(({ id, command }) => id === fault && command.kind === 'loss' && !isCited(command, text))
}

const LOCK = /\block\b/

/** A system explains how a request ended, which can omit what held it up at first, as before a second fault began. */
function findEarlierCause(
  phases: readonly Phase[],
  sampled: readonly Delay[],
  reason: string,
): readonly Delay[] {
  const first = phases[0]?.[0]
  const isTold = ({ faults }: Delay) => faults.some(({ command }) => isCited(command, reason))
  if (!sampled.some(isTold))
    return phases.find((each) => isLasting(each) && mentionsFault(each[0]!))?.slice(0, 1) ?? []
  if (first?.isBlocked && first.faults.length > 0 && !isTold(first) && !isRepeated(first, reason))
    return [first]
  // A timeout's own reason does not say that much of the time went to another transaction's lock.
  const isLockWait = (phase: Phase) => isLasting(phase) && LOCK.test(phase[0]!.text) && !LOCK.test(reason)
  return phases.find(isLockWait)?.slice(0, 1) ?? []
}

function isRepeated({ text }: Delay, reason: string): boolean {
  return reason.includes(text.split(';')[0]!.split(', because ').at(-1)!)
}

/**
 * A sample describes one moment. It cannot list the servers tried, or tell a lost request from a lost reply, and one that
 * shows a retry in flight does not say why it was needed. `sampled` is null if the system has explained the whole wait.
 */
function needsAttempts(attempts: Attempts, row: number, sampled: readonly Delay[] | null): boolean {
  if (attempts.hasFailedOver(row)) return true
  const wasLostInTransit = attempts.listBlocked(row).some(({ obstacle }) => obstacle!.isLostInTransit)
  return (
    sampled !== null &&
    (wasLostInTransit || !sampled.some((each) => each.isBlocked && each.faults.length > 0))
  )
}

export function identifyRequest({ request, name, isNameShared }: Wait, isAmbiguous = false): string {
  return `${request.client}’s ${name}${isAmbiguous || isNameShared ? ` (sent at ${milliseconds(request.invokedUs)} ms)` : ''}`
}

/** The blocked attempts come first, unless the request was already held up before them. */
function formatStory(
  wait: Wait,
  blocked: readonly Attempt[],
  verdict: Wait['verdict'],
  delays: readonly Delay[],
): readonly string[] {
  const {
    request: { client },
    startRow,
  } = wait
  const subject = identifyRequest(wait)
  const reasonRow = verdict ? startRow : (delays[0]?.row ?? Number.POSITIVE_INFINITY)
  const isRetry = blocked.length > 0 && reasonRow < blocked[0]!.row
  const reasonSubject = blocked.length > 0 && !isRetry ? 'it' : subject
  const reasons = delays.map(
    ({ seenUs, text, isBeforeAction }, i) =>
      `${isBeforeAction ? 'Just before' : 'At'} ${milliseconds(seenUs)} ms, ${i === 0 ? `${reasonSubject} was` : 'it was still'} waiting: ${text}.`,
  )
  if (verdict)
    reasons.push(`Why ${delays.length > 0 ? 'it' : reasonSubject} ${verdict.ending}: ${verdict.reason}.`)
  const isTold = ({ server, obstacle }: Attempt) =>
    delays.some(
      ({ text, faults }) =>
        text.includes(server) &&
        faults.some(
          ({ id, command }) =>
            id === obstacle!.fault && isCited(command, text) && ('node' in command || text.includes(client)),
        ),
    )
  if (blocked.length === 0 || (isRetry && blocked.every(isTold))) return reasons
  const detour = describeDetour(wait.attempts.listFutileRedirects(blocked), blocked)
  const isLate = blocked.some(({ replyRow }) => replyRow !== undefined)
  const silence = `got no ${isLate ? 'timely ' : ''}reply from ${listServers(blocked)}.${detour}`
  return isRetry ? [...reasons, `${client} also ${silence}`] : [`${subject} ${silence}`, ...reasons]
}

function describeDetour(redirects: readonly Attempt[], blocked: readonly Attempt[]): string {
  if (redirects.length === 0) return ''
  const { server, redirect } = redirects[0]!
  if (redirects.length > 1) return ` ${server} redirected ${redirects.length} attempts to ${redirect}.`
  const article = blocked.some((each) => each.server === server) ? 'another' : 'an'
  return ` ${server} answered ${article} attempt, but only with a redirect to ${redirect}.`
}

/** True if the sample was taken while the client waited for an attempt that a fault had blocked. */
function isAboutBlocked({ attempts }: Wait, delay: Delay, row: number): boolean {
  const latest = attempts.latestAt(delay.row)
  return (
    latest.length > 0 &&
    latest.every((each) => isBlocked(each, each.deliveredRow === undefined ? row : delay.row))
  )
}

/** Formats blocked attempts: "n1 and n4 (unreachable), or from n2 (down)". */
function listServers(blocked: readonly Attempt[]): string {
  const byLabels = new Map<string, readonly string[]>()
  for (const server of new Set(blocked.map((each) => each.server))) {
    const own = blocked.flatMap((each) => (each.server === server ? each.obstacle!.label : []))
    const labels = own
      .filter((label, i) => !own.slice(0, i).some((earlier) => earlier.startsWith(label)))
      .join(', then ')
    byLabels.set(labels, [...(byLabels.get(labels) ?? []), server])
  }
  return [...byLabels].map(([labels, servers]) => `${joinWithAnd(servers)} (${labels})`).join(', or from ')
}

function listPhases({ request, key }: Wait, delays: readonly Delay[]): readonly Phase[] {
  const phases = new Map<string, Phase>()
  // A sample at the moment of a later action, such as a restart, may cover only the last instant of the wait.
  for (const delay of delays.filter(({ seenUs }, i) => i === 0 || seenUs % TICK_US === 0)) {
    const pattern = patternOf(delay.text, [request.client, key])
    phases.set(pattern, [...(phases.get(pattern) ?? []), delay])
  }
  return [...phases.values()]
}

function isLasting(phase: Phase): boolean {
  return phase.length >= MIN_PHASE_SAMPLES
}

function isNotable(phase: Phase): boolean {
  return isLasting(phase) || phase[0]!.isBlocked || mentionsFault(phase[0]!)
}

export function mentionsFault({ faults, text }: Delay): boolean {
  return faults.some(({ command }) => isCited(command, text))
}

/** Chooses the longest of the clearest phases, and one more if it came first or lasted. Returns a sample of each. */
function chooseDelays(phases: readonly Phase[], obscurity: Obscurity, attempts: Attempts): readonly Delay[] {
  if (phases.length === 0) return []
  const clearest = (delays: readonly Delay[]) =>
    delays.reduce((best, each) => (obscurity(each.seenUs) < obscurity(best.seenUs) ? each : best))
  const weigh = (phase: Phase) => phase.length + phase.filter((each) => each.isBlocked).length
  const longest = [...phases].sort((a, b) => weigh(b) - weigh(a))
  const main = clearest(longest.map(clearest))
  const causeOf = ({ text }: Delay) => text.split(/: |, but /).at(-1)!
  // A brief step that the same attempt got past, under the same faults, did not hold the request up.
  const isPassed = ({ row, faults }: Delay) =>
    faults.length === main.faults.length &&
    faults.every(({ id }, i) => main.faults[i]!.id === id) &&
    mentionsFault(main) &&
    attempts.latestAt(row)[0] === attempts.latestAt(main.row)[0]
  const other = longest.find(
    (phase) =>
      !phase.includes(main) &&
      !(IN_TRANSIT.test(phase[0]!.text) && (phase[0]!.seenUs > main.seenUs || mentionsFault(main))) &&
      !causeOf(main).startsWith(causeOf(phase[0]!)) &&
      (isLasting(phase) || (phase === phases[0] && !isPassed(phase[0]!))),
  )
  return [main, other?.[0] ?? []]
    .flat()
    .sort((a, b) => a.seenUs - b.seenUs)
    .filter(({ text }, i, both) => i === 0 || !both[0]!.text.endsWith(text))
}

/** Reduces a sentence to what it shares with the same sentence about another request. */
export function patternOf(text: string, names: readonly string[]): string {
  return text
    .split(/[^\w-]+/)
    .filter((word) => !names.includes(word))
    .map((word) => word.replace(/\d+|^(read|write)$/g, ''))
    .sort()
    .join('')
}
