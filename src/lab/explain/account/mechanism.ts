// Explains how harms came about, and how harmed requests ended. The reasons for a wait are the system's own "Why not?"
// answers. They are sampled while the request is pending, because the client moves on after a timeout.

import type { World } from '../../../engine/world.ts'
import type { WhyNot } from '../../../kit/system/sim.ts'
import { milliseconds } from '../../../kit/system/words.ts'
import { pictureView } from '../../run/frame/clusterOf.ts'
import type { Horizon, Ranked } from './consequences.ts'
import type { Delay, Finding } from './findings.ts'
import { lowerFirst } from './replyText.ts'

/** The display priority of the lines that say how requests ended. They rank just below the system's main events. */
const FATE_RANK = 3.5
const MAX_FATES = 3
const MAX_MECHANISMS = 2
/** The mechanisms of a line are chosen from a sample of at most this many of its harms. */
const MAX_COMPARED = 200

/** Rates how much other faults obscure, at a time, the mechanism of the action that is to blame. Lower is clearer. */
export type Obscurity = (us: number) => number

/** Returns the current reason why each pending operation has no reply, by operation id. */
export function sampleDelays(whyNot: WhyNot, world: World, seenUs: number): ReadonlyMap<number, Delay> {
  const delays = new Map<number, Delay>()
  for (const { about, answer } of whyNot(pictureView(world, null))) {
    if (about.operation === undefined || delays.has(about.operation)) continue
    const isBlocked = answer.facts.some(({ holds }) => !holds)
    delays.set(about.operation, { seenUs, text: lowerFirst(answer.say, world.nodes), isBlocked })
  }
  return delays
}

/** Explains a request's wait with the reason that applied for longest, among the clearest ones that block the reply. */
export function explainDelays(
  client: string,
  all: readonly Delay[],
  obscurity: Obscurity = () => 0,
): string | undefined {
  const blocking = all.some(({ isBlocked }) => isBlocked) ? all.filter(({ isBlocked }) => isBlocked) : all
  const least = Math.min(...blocking.map(({ seenUs }) => obscurity(seenUs)))
  const delays = blocking.filter(({ seenUs }) => obscurity(seenUs) === least)
  if (delays.length === 0) return undefined
  const patterns = delays.map(({ text }) => patternOf(text, client))
  const weights = patterns.map((pattern) => patterns.filter((each) => each === pattern).length)
  const { seenUs, text } = delays[weights.indexOf(Math.max(...weights))]!
  return `Why ${client} had no reply at ${milliseconds(seenUs)} ms: ${text}.`
}

/** Explains a line's harms: the first mechanism, and the most frequent other one. */
export function describeMechanisms(findings: readonly Finding[], obscurity: Obscurity): string | undefined {
  const stride = Math.ceil(findings.length / MAX_COMPARED)
  const groups = new Map<string, string[]>()
  for (const { mechanism, delays = [], node = '' } of findings.filter((_, i) => i % stride === 0)) {
    const text = mechanism ?? explainDelays(node, delays, obscurity)
    if (text === undefined) continue
    const pattern = patternOf(text, node)
    groups.set(pattern, [...(groups.get(pattern) ?? []), text])
  }
  const [first, ...others] = groups.values()
  if (first === undefined) return undefined
  const chosen = [first, ...others.sort((a, b) => b.length - a.length)].slice(0, MAX_MECHANISMS)
  return chosen.map(([text]) => text).join('\n')
}

/** Reduces a sentence to what it shares with the same sentence about another request. */
function patternOf(text: string, client: string): string {
  const reason = text.replace(/^Why .*?: /, '')
  return (client === '' ? reason : reason.replaceAll(client, '')).replace(/[\d.,]+|\b(read|write)\b/g, '')
}

/** Says what became of the first harmed writes that a fault interrupted, or whose clients never learned the outcome. */
export function describeFates(findings: readonly Finding[], { lastRow, lastUs }: Horizon): readonly Ranked[] {
  const waits = new Set(findings.flatMap(({ wait, topic }) => (topic === 'stalls' ? [] : (wait ?? []))))
  return [...waits]
    .flatMap(
      ({ resolution, fate }) =>
        [resolution, fate].find((each) => each && each.row <= lastRow && each.atUs <= lastUs) ?? [],
    )
    .sort((a, b) => a.row - b.row)
    .slice(0, MAX_FATES)
    .map((fate) => ({ rank: FATE_RANK, line: { ...fate, tone: 'event', topic: 'fate' } }))
}
