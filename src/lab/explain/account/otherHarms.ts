// Lists the harms that no fault caused: under the user's request that led to them, or else under no action.

import { NO_FAULT, UNTRACED } from './blame.ts'
import { addCauses, type Subject } from './causes.ts'
import { isSafetyHarm } from './findings.ts'
import { TOLERANCE_US } from './oracle.ts'
import { type Account, type ActionAccount, type Consequence, createAccount } from './picture.ts'
import type { PlacedHarm } from './placeHarms.ts'
import { occursWithout } from './sameHarm.ts'

const REASONS: Readonly<Record<string, string>> = {
  [NO_FAULT]: 'such harm also happens without any fault',
  [UNTRACED]: 'not caused by a recent action',
}

const BY_CHANCE = 'It depends on timing, so a fault-free run with this seed may not show it.'

export function addOtherHarms(
  subject: Subject,
  entries: readonly ActionAccount[],
  harms: ReadonlyMap<string, readonly PlacedHarm[]>,
): Account {
  const firstFault = subject.actions.find(({ isRequest }) => !isRequest)
  const hasFault = firstFault !== undefined
  // Without a fault, a long wait can be normal, for example for a lock.
  const isReported = ({ line: { topic } }: PlacedHarm) => topic !== 'stalls' && (hasFault || topic !== 'slow')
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
      const owner = findReplyOwner(entries, line) ?? (isTold(provoker) ? undefined : provoker)
      const chance = key === NO_FAULT &&
        hasFault &&
        harm.findings.at(-1)!.atUs >= firstFault.atUs &&
        harm.findings[0]!.wait && { explanation: line.explanation ?? BY_CHANCE }
      return { owner, line: hasFault ? { ...line, ...chance, text: `${line.text} (${reason})` } : line }
    }),
  )
  const listUnder = (id: string | undefined, own: readonly Consequence[] = []) =>
    [...own, ...placed.flatMap(({ owner, line }) => (owner === id ? line : []))].sort((a, b) => a.row - b.row)
  return createAccount(
    entries.map((entry) => ({ ...entry, consequences: listUnder(entry.id, entry.consequences) })),
    listUnder(undefined),
  )
}

/** The request whose reply is this single harm, unless the reply tells it. */
function findReplyOwner(entries: readonly ActionAccount[], { row, until }: Consequence): string | undefined {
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
