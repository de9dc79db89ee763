// The reasons for which a job took time, each with its duration.

import { milliseconds } from '../../../src/kit/index.ts'

export interface Phase {
  us: number
  /** The number of separate periods that add up to `us`. */
  periods: number
}

/** The duration of such a phase includes the time that its steps normally take. */
const SLOWED_STEPS = /^(?!.* (?:while|because) ).* was slow/

/** A short part of the wait for one holder joins a listed part, which would otherwise understate that wait. */
export function dropShortPhases(phases: ReadonlyMap<string, Phase>, minUs: number): [string, Phase][] {
  const holderOf = (text: string) => /^(\S+) (?:still )?held /.exec(text)?.[1]
  const listed = [...phases].filter(([, { us }]) => us >= minUs)
  for (const [text, { us }] of phases) {
    const holder = us < minUs && holderOf(text)
    // A part that names an obstacle must not outlast that obstacle.
    const host = listed.find(([each]) => holderOf(each) === holder && !each.includes(' while '))?.[1]
    if (holder && host) host.us += us
  }
  return listed
}

/** The duration goes before the reason, so that it does not read as the length of the fault. */
export function addDuration(text: string, { us, periods }: Phase): string {
  const duration = `${milliseconds(us)} ms${periods > 1 ? ' in total' : ''}`
  return text.replace(
    /, because |$/,
    ` (${SLOWED_STEPS.test(text) ? 'the slowed steps took' : 'for'} ${duration})$&`,
  )
}
