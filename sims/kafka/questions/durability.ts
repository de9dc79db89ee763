// What happens to a record when its leader crashes, by acks, min.insync.replicas and unclean leader election.

import * as kit from '../../../src/kit/index.ts'
import { pickSome } from '../../../src/kit/index.ts'
import { controllerOf } from '../protocol/metadata.ts'
import { ACKS_TEXT } from '../settings.ts'
import type { Story, System } from '../system.ts'
import { QUIET, WATERMARK_PARTS } from './setup.ts'

export interface Variables {
  readonly acks: 'leader' | 'all'
  readonly minIsr: number
  readonly isUnclean: boolean
  /** The followers that have crashed and left the ISR. */
  readonly down: readonly string[]
  /** Whether b1 lives long enough for the other followers to fetch the record. */
  readonly isFetched: boolean
}

const FOLLOWERS = ['b2', 'b3']
/** b1 answers idle fetches at 700 ms, and the next ones arrive at 720 ms. The record and an early crash fall between. */
const PRODUCE_MS = 695
const EARLY_CRASH_MS = 717
const LATE_CRASH_MS = 780

const ANSWERS = {
  unacknowledged: 'Not acknowledged',
  kept: 'Acknowledged, and the new leader has it',
  lost: 'Acknowledged, but the new leader lacks it',
  offline: 'Acknowledged, but the partition goes offline',
}

function describeEvents({ down, isFetched }: Variables): string[] {
  const timing = isFetched ? ', well after the next follower fetch' : ', before any follower can fetch'
  return [
    'Alice sends x=2, and does not retry. b1 replies as early as the settings allow.',
    `b1 crashes for good${down.length === FOLLOWERS.length ? '' : timing}.`,
    ...(down.length === 0 ? [] : [`${kit.joinWithAnd(down)} ${down.length === 1 ? 'restarts' : 'restart'}.`]),
  ]
}

function explain({ acks, minIsr, isUnclean, down, isFetched }: Variables): string {
  const isrSize = 3 - down.length
  if (acks === 'all' && isrSize < minIsr)
    return `The ISR has ${kit.pluralize(isrSize, 'member')}, fewer than min.insync.replicas=${minIsr}. With acks=all, b1 rejects the record: NOT_ENOUGH_REPLICAS.`
  const ack =
    acks === 'leader'
      ? 'acks=1 waits only for the leader, and ignores min.insync.replicas.'
      : `acks=all waits for the current ISR, which is ${isrSize === 1 ? 'b1 alone' : `${isrSize} brokers`}.`
  if (isrSize === 1)
    return isUnclean
      ? `${ack} No in-sync replica survives, so an unclean election picks one without the record.`
      : `${ack} No in-sync replica survives, and without unclean election the partition waits for b1.`
  if (isFetched) return `${ack} The new leader comes from the ISR, which had fetched the record.`
  return acks === 'all'
    ? `${ack} No follower fetched the record, so it never committed.`
    : `${ack} A follower that has not fetched yet is still in the ISR, so even a clean election loses the record.`
}

function describeLeader(story: Story): { readonly answer: string; readonly says: string } {
  const { leader } = controllerOf(story).disk.states.P0!
  if (leader === null) return { answer: ANSWERS.offline, says: 'The partition has no leader.' }
  const isKept = kit.nodeNamed(story, leader, 'broker').disk.P0.some(({ value }) => value === 2)
  const election = story.count('electsUnclean') > 0 ? 'in an unclean election' : 'from the ISR'
  return {
    answer: isKept ? ANSWERS.kept : ANSWERS.lost,
    says: `${leader} took over ${election}, ${isKept ? 'with' : 'without'} x=2.`,
  }
}

export const durability: kit.Family<Variables, System> = {
  id: 'kafka/durability',
  version: 1,
  draw: (random) => ({
    acks: random.pick(['leader', 'all', 'all'] as const),
    minIsr: random.pick([1, 1, 1, 2, 2, 3]),
    isUnclean: random.pick([true, false]),
    down: pickSome(random, FOLLOWERS, random.pick([0, 1, 1, 2, 2, 2])),
    isFetched: random.pick([true, true, false]),
  }),
  build(variables) {
    const { acks, minIsr, isUnclean, down, isFetched } = variables
    const isr = ['b1', ...FOLLOWERS].filter((broker) => !down.includes(broker))
    return {
      scenario: 'kafka/own',
      topology: 'b*3 + k1 + Alice:client',
      change: {
        settings: {
          ...QUIET,
          acks,
          minInsyncReplicas: minIsr,
          uncleanElection: isUnclean,
          // Shorter than the producer's backoff, so that it gives up instead of retrying.
          deliveryTimeoutUs: 90 * kit.MS,
        },
        add: [
          kit.write('first', 150, 'Alice', 'x', 1),
          ...down.map((broker) => kit.crash(`crash-${broker}`, 250, broker)),
          kit.write('write', PRODUCE_MS, 'Alice', 'x', 2),
          kit.crash('crash', isFetched ? LATE_CRASH_MS : EARLY_CRASH_MS, 'b1'),
          ...down.map((broker) => kit.restart(`restart-${broker}`, 800, broker)),
        ],
      },
      unusedParts: WATERMARK_PARTS,
      askMs: 690,
      endMs: 1_200,
      given: `acks=${ACKS_TEXT[acks]}, min.insync.replicas=${minIsr}, and unclean leader election is ${isUnclean ? 'on' : 'off'}. b1 leads. The in-sync replica set (ISR) is ${isr.length === 1 ? 'b1 alone' : kit.joinWithAnd(isr)}.`,
      script: describeEvents(variables),
      question: 'What happens to x=2?',
      options: Object.values(ANSWERS),
      reason: explain(variables),
    }
  },
  premise: (story, { down }) =>
    kit.isOk(story, 'Alice') &&
    story.count('leavesIsr', ({ atUs }) => atUs < PRODUCE_MS * kit.MS) === down.length &&
    story.count('retries') === 0 &&
    controllerOf(story).disk.states.P0!.leader !== 'b1',
  measure(story) {
    const { answer, says } = describeLeader(story)
    if (kit.isOk(story, 'Alice', 1)) return { answer, says: `Alice got an OK. ${says}` }
    const refusal = story.first('backsOff')
    return refusal === null
      ? { answer: ANSWERS.unacknowledged, says: `Alice timed out. ${says}` }
      : {
          answer: ANSWERS.unacknowledged,
          says: 'b1 rejected x=2: too few in-sync replicas.',
          atUs: refusal.atUs,
        }
  },
}
