// Reads the addresses under `#/interview`, and writes a debrief's: `#/interview/flash-sale?x=…&v=1`.

import * as v from 'valibot'
import { packJson, unpackJson } from '../../../document/links/codec.ts'
import { normalizePastedText } from '../../../document/links/pasted.ts'
import { MAX_SEED_LENGTH } from '../../../document/seed.ts'
import { quoted, type Result } from '../../../kit/util/result.ts'
import { type GuidedChallenge, interviewLink, isGuided } from '../../state/interview/address.ts'
import { INTERVIEW_VERSION, type Interview, InterviewSchema } from '../../state/interview/schema.ts'

export type Destination =
  | { readonly kind: 'start'; readonly challenge: GuidedChallenge; readonly seed: string | null }
  | { readonly kind: 'debrief'; readonly interview: Interview }

const refuse = (error: string): Result<never> => ({ ok: false, error })

export async function writeDebriefLink(interview: Interview): Promise<string> {
  return `${interviewLink(interview.challenge)}?x=${await packJson(interview)}&v=${INTERVIEW_VERSION}`
}

/** `path` is the part after `#/interview`. */
export async function readInterviewLink(path: string): Promise<Result<Destination>> {
  const [name = '', search] = path.split('?')
  const query = new URLSearchParams(search)
  if (query.has('x')) return readDebrief(new URLSearchParams(normalizePastedText(path).split('?')[1]))
  const challenge = `load/${name.replaceAll('/', '')}`
  if (!isGuided(challenge)) return refuse('The link names no challenge that has a mock interview.')
  const seed = query.get('seed') || null
  if (seed !== null && seed.length > MAX_SEED_LENGTH)
    return refuse(`A seed has at most ${MAX_SEED_LENGTH} characters.`)
  return { ok: true, value: { kind: 'start', challenge, seed } }
}

async function readDebrief(query: URLSearchParams): Promise<Result<Destination>> {
  const version = query.get('v') || String(INTERVIEW_VERSION)
  if (version !== String(INTERVIEW_VERSION))
    return refuse(
      `This debrief has version ${quoted(version)}, and this page reads version ${INTERVIEW_VERSION}.`,
    )
  const read = v.safeParse(InterviewSchema, await unpackJson(query.get('x')!))
  if (!read.success) return refuse('This debrief’s link is cut short or damaged. Ask for the whole link.')
  return { ok: true, value: { kind: 'debrief', interview: read.output } }
}
