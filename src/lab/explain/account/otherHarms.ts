// Lists the harms that no fault caused: under the user's request that led to them, or else under no action.

import { NO_FAULT, UNTRACED } from './blame.ts'
import { addCauses, type Subject } from './causes.ts'
import { countLike } from './faultSets.ts'
import { isSafetyHarm } from './findings.ts'
import { TOLERANCE_US } from './oracle.ts'
import { type Account, type ActionAccount, type Consequence, createAccount } from './picture.ts'
import type { PlacedHarm } from './placeHarms.ts'
import { SLACK_US } from './requestCause.ts'
import { MAX_RERUN_US } from './reruns.ts'
import { occursWithout } from './sameHarm.ts'

const REASONS: Readonly<Record<string, string>> = {
  [NO_FAULT]: 'such harm can also happen without any fault',
  [UNTRACED]: 'not traced to a recent action',
}

const BY_CHANCE =
  'It depends on timing, which your actions changed. With this seed, the same requests and no faults, it had not happened by then.'

export function addOtherHarms(
  subject: Subject,
  entries: readonly ActionAccount[],
  harms: ReadonlyMap<string, readonly PlacedHarm[]>,
): Account {
  const hasFault = subject.actions.some(({ isRequest }) => !isRequest)
  const countsLate = hasFault || !subject.blame.system.excusesWaits
  // Ordinary long waits are no news, unless a count of long waits under a fault would seem to have missed them.
  const countsWaits = entries.some(({ consequences }) => consequences.some(({ topic }) => topic === 'stalls'))
  const isReported = ({ line: { topic } }: PlacedHarm) =>
    (countsWaits || topic !== 'stalls') && (countsLate || topic !== 'slow')
  // A reply that tells the anomaly has its own "Why?", so a second line beside it would only repeat both.
  const isTold = (id: string | undefined) =>
    entries.some(
      (entry) =>
        entry.id === id && entry.consequences.some(({ topic, tone }) => topic === 'reply' && tone === 'harm'),
    )
  const placed = Object.entries(REASONS).flatMap(([key, reason]) =>
    (harms.get(key) ?? []).filter(isReported).map((harm) => {
      const line = addCauses(subject, null, harm)
      const provoker = findProvokingRequest(subject, harm)
      const owner = findReplyOwner(entries, harm) ?? (isTold(provoker) ? undefined : provoker)
      const chance = key === NO_FAULT &&
        isAbsentWithoutFaults(subject, harm) && {
          mechanism: [line.mechanism, BY_CHANCE].filter(Boolean).join('\n'),
        }
      const bug = key === NO_FAULT && line.causes?.rules ? 'with the deliberate bug, ' : ''
      return { owner, line: hasFault ? { ...line, ...chance, text: `${line.text} (${bug}${reason})` } : line }
    }),
  )
  const listUnder = (id: string | undefined, own: readonly Consequence[] = []) =>
    [...own, ...placed.flatMap(({ owner, line }) => (owner === id ? line : []))].sort((a, b) => a.row - b.row)
  return createAccount(
    entries.map((entry) => ({ ...entry, consequences: listUnder(entry.id, entry.consequences) })),
    listUnder(undefined),
  )
}

/** True if a fault-free rerun with the same seed has no such harm by about then. False if that rerun would cost too much. */
function isAbsentWithoutFaults({ actions, blame }: Subject, { findings }: PlacedHarm): boolean {
  const { seenUs } = findings.at(-1)!
  const untilUs = seenUs + SLACK_US
  const removed = actions.filter(({ isRequest, atUs }) => !isRequest && atUs <= seenUs)
  if (removed.length === 0 || blame.system.isSampled || untilUs > MAX_RERUN_US) return false
  if (countLike(blame.log, findings, 0, removed[0]!.atUs) > 0) return false
  const rerun = blame.oracle.reruns.runEdited({ removed }, untilUs)
  return countLike(rerun, findings, 0, untilUs) === 0
}

/** The request whose reply is this single harm, unless the reply tells it. */
function findReplyOwner(
  entries: readonly ActionAccount[],
  { line: { row, until }, findings }: PlacedHarm,
): string | undefined {
  const { wait } = findings[0]!
  // A long wait is noticed at the next event, which can be the reply to another request.
  if (wait !== undefined && wait.endRow !== row) return undefined
  const isIts = (each: Consequence) => each.topic === 'reply' && each.tone !== 'harm' && each.row === row
  return until === undefined ? entries.find(({ consequences }) => consequences.some(isIts))?.id : undefined
}

/** The user's latest request, if it was still pending at this single anomaly and a rerun without it has none. */
function findProvokingRequest({ actions, blame }: Subject, { findings }: PlacedHarm): string | undefined {
  const harm = findings[0]!
  if (findings.length > 1 || !isSafetyHarm(harm) || blame.system.isSampled) return undefined
  const request = actions.findLast(
    ({ isRequest, isSetup, isPlanned, atUs }) => isRequest && !isSetup && !isPlanned && atUs <= harm.atUs,
  )
  if (request === undefined || harm.atUs - request.atUs > TOLERANCE_US) return undefined
  const { row } = blame.log.occurrences.get(request.id)!
  const wait = [...blame.log.waits.values()].find(({ startRow }) => startRow === row)
  const isPending =
    wait !== undefined && row <= harm.row && harm.row < (wait.endRow ?? Number.POSITIVE_INFINITY)
  return isPending && !occursWithout(blame.oracle.reruns, [request], harm, request.atUs)
    ? request.id
    : undefined
}
