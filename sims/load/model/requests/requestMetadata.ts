// Optional request metadata that is passed from component to component: the key, whether the request is a write, and
// the user. The reply carries the value that was found. Requests without metadata omit these fields, so they stay
// small.

import type { FlowPlan } from '../../../../src/design/flowPlan.ts'
import type { UsersPlan } from '../../../../src/design/plan.ts'
import type { Ctx } from '../../system.ts'
import type { Row } from '../actions/rows.ts'
import { groupOfKey, keyAt } from '../sampling/keys.ts'
import { callEpoch, stamp } from './epochs.ts'
import type { Answer, Ask, FailureReason, RequestMetadata, Tags } from './messages.ts'

/** A key's version. `asOfUs` is a time, on this node's clock, when that version was known to be current. */
export interface FoundVersion {
  readonly version: number
  readonly asOfUs: number
  readonly row?: Row
  /** Set if the row made the condition of a write fail. */
  readonly isRefused?: true
}

/** New keys lie above any key that is read. They are random, like object names, so that senders need not coordinate. */
const FIRST_NEW_KEY = 1_000_000
const NEW_KEYS = 100_000_000

/**
 * Draws a random key and user for the next request. Each attribute is drawn from a separate random stream, so that
 * drawing one does not affect the others.
 */
export function drawRequestMetadata(
  plan: UsersPlan,
  { keys, writes: share, newKeys }: Pick<FlowPlan, 'keys' | 'writes' | 'newKeys'>,
  ctx: Pick<Ctx<object>, 'random'>,
): RequestMetadata | null {
  const { box, users, hotShare = 0, sample = 1 } = plan
  const user = users === 0 ? null : `${box} ${Math.floor(ctx.random('user') * Math.ceil(users / sample)) + 1}`
  if (keys === 0) return user === null ? null : { user }
  const drawn = groupOfKey(keyAt(ctx.random('key'), keys), plan)
  const existing = hotShare > 0 && ctx.random('hot') < hotShare ? 1 : drawn
  const writes = ctx.random('write') < share
  const key = writes && newKeys ? FIRST_NEW_KEY + Math.floor(ctx.random('new key') * NEW_KEYS) : existing
  return user === null ? { key, writes } : { key, writes, user }
}

/** A message that is still being built. Adding its optional fields one by one is much faster than spreading them. */
export type Draft<Message> = { -readonly [Field in keyof Message]: Message[Field] }

export const NO_FLOW = -1

export function flowOf(about: RequestMetadata | null): number {
  return about?.tags?.flow ?? NO_FLOW
}

/** The index of the hops that the receiver makes for this request. */
export function legOf(about: RequestMetadata | null): number {
  return about?.tags?.leg ?? flowOf(about)
}

/** Replaces the sender's leg with the receiver's, which is undefined on a first visit. */
export function withLeg(tags: Tags, leg: number | undefined): Tags {
  if (leg === tags.leg) return tags
  const { leg: _, ...rest } = tags
  return leg === undefined ? rest : { ...rest, leg }
}

/** Labels a new reply with its request's flow, so that the trace shows it. */
export function withFlow(answer: Draft<Answer>, about: RequestMetadata | null): Answer {
  const flow = about?.tags?.flow
  if (flow !== undefined) answer.flow = flow
  return answer
}

export function metadataOf(ask: RequestMetadata): RequestMetadata | null {
  const { key, user, whose, job, jobs, tags } = ask
  const isPlain = key === undefined && user === undefined && whose === undefined
  return isPlain && job === undefined && jobs === undefined && tags === undefined ? null : ask
}

/**
 * Whether the request is a write. A queue job counts as a write even without a key, because it always has an effect in
 * a database, unless its hop only reads.
 */
export function isWrite(about: RequestMetadata | null): boolean {
  return (
    about !== null && (about.writes === true || (about.job !== undefined && about.tags?.operation !== 'read'))
  )
}

/** Completes a new request. */
export function withMetadata(ask: Draft<Ask>, about: RequestMetadata | null, nowUs: number): Ask {
  if (about === null) return ask
  const { key, user, job, jobs, tags } = about
  const { type, n, c, try: nth, size, leftUs } = ask
  const { writes = false } = about
  const asked: Draft<Ask> =
    key === undefined ? ask : { type, n, c, try: nth, size, leftUs, key, writes, askedUs: nowUs }
  if (user !== undefined) asked.user = user
  if (job !== undefined) asked.job = job
  if (jobs !== undefined) asked.jobs = jobs
  if (tags !== undefined) asked.tags = tags
  if (tags?.flow !== undefined) asked.flow = tags.flow
  return asked
}

/** A response that carries no value. */
export function replyTo(ask: Ask, why: FailureReason): Answer {
  return stamp(withFlow({ type: 'Answer', n: ask.n, c: ask.c, why }, ask), callEpoch(ask))
}

interface Served {
  readonly n: number
  readonly c: number
  readonly about: RequestMetadata | null
  readonly found: FoundVersion | null
}

/** Builds the reply to a request, including the value found for its key. */
export function answerTo({ n, c, about, found }: Served, why: FailureReason, nowUs: number): Answer {
  if (about === null || found === null || why !== '') return { type: 'Answer', n, c, why }
  const { key = 0, writes = false, askedUs = nowUs }: Partial<Ask> = about
  const { version, asOfUs } = found
  return { type: 'Answer', n, c, why, key, writes, askedUs, version, ageUs: nowUs - asOfUs }
}

/** Returns the key's version from a reply, or null if the reply has no version. */
export function foundVersionOf({ version, askedUs, ageUs, row }: Answer): FoundVersion | null {
  if (version === undefined || askedUs === undefined || ageUs === undefined) return null
  const asOfUs = askedUs - ageUs
  return row === undefined ? { version, asOfUs } : { version, asOfUs, row }
}
