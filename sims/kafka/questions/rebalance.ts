// How many partitions go unread when a consumer joins or crashes, with eager or cooperative rebalancing.

import * as kit from '../../../src/kit/index.ts'
import { listPartitions } from '../protocol/log.ts'
import { PARTITIONS, type Story, type System } from '../system.ts'
import { QUIET, UNREPLICATED, WATERMARK_PARTS } from './setup.ts'

export interface Variables {
  readonly partitions: number
  /** The size of the group before the change. */
  readonly consumers: number
  readonly isCooperative: boolean
  /** The number of the consumer that crashes, or null if a new one joins. */
  readonly crashed: number | null
}

const ASK_MS = 650
const CHANGE_MS = 660

/** Indexed by the number of partitions. */
const ANSWERS = ['None', 'One', 'Two', 'Three']

function explain({ partitions, consumers, isCooperative, crashed }: Variables): string {
  if (!isCooperative)
    return 'An eager rebalance stops the world: every consumer gives up all its partitions before any is reassigned, even those that end up not moving.'
  const rule = 'A cooperative rebalance pauses only the partitions that move.'
  if (crashed !== null)
    return crashed > partitions
      ? `${rule} w${crashed} was idle, because there were more consumers than partitions, so none moves.`
      : `${rule} Those are the ones that w${crashed} owned, which go unread until its session times out.`
  return consumers < partitions
    ? `${rule} Moving one to w${consumers + 1} is enough to balance the group.`
    : `${rule} A partition has one consumer per group, and no consumer has one to spare, so w${consumers + 1} sits idle.`
}

/** A consumer resumes a partition only if it was not already reading it. */
function listPaused({ notes }: Story): string[] {
  const resumed = notes.flatMap(({ code, atUs, fields }) =>
    code === 'resumes' && atUs > CHANGE_MS * kit.MS ? [fields.partition] : [],
  )
  return [...new Set(resumed)].sort()
}

/** The size of the group when the question is asked, or null if it is rebalancing. */
function countMembersBefore(story: Story): number | null {
  const { group } = story.node('k1', story.at(ASK_MS * kit.MS), 'controller').memory!
  return group.untilUs === 0 ? group.members.length : null
}

function countOwned({ memory }: kit.NodeOf<System, 'consumer'>): number {
  return listPartitions(memory?.positions ?? {}).length
}

function listLiveConsumers({ nodes }: Story): kit.NodeOf<System, 'consumer'>[] {
  return kit.nodesRunning(nodes, 'consumer').filter(({ up }) => up)
}

export const rebalance: kit.Family<Variables, System> = {
  id: 'kafka/rebalance',
  version: 1,
  draw(random) {
    const isJoin = random.pick([true, false])
    const consumers = isJoin ? random.integer(1, 3) : random.pick([2, 2, 3, 4])
    return {
      partitions: random.pick([2, 3, 3]),
      consumers,
      isCooperative: random.pick([true, true, false]),
      crashed: isJoin ? null : random.integer(1, consumers),
    }
  },
  build(variables) {
    const { partitions, consumers, isCooperative, crashed } = variables
    const changed = `w${crashed ?? consumers + 1}`
    return {
      scenario: 'kafka/own',
      topology: `b1 + k1 + w*${crashed === null ? consumers + 1 : consumers}`,
      change: {
        settings: { ...QUIET, ...UNREPLICATED, partitions, cooperative: isCooperative },
        // A crash at time zero would precede the node's boot, and have no effect.
        add:
          crashed === null
            ? [kit.crash('absent', 1, changed), kit.restart('change', CHANGE_MS, changed)]
            : [kit.crash('change', CHANGE_MS, changed)],
      },
      unusedParts: [...WATERMARK_PARTS, 'in sync', 'leader', 'processed', ...PARTITIONS],
      askMs: ASK_MS,
      endMs: CHANGE_MS + 600,
      given: `A group of ${kit.pluralize(consumers, 'consumer')} reads ${partitions} partitions. Rebalancing is ${isCooperative ? 'cooperative, with sticky assignment' : 'eager'}.${crashed === null ? ` ${changed} is down, and not in the group.` : ''}`,
      question: `${changed} ${crashed === null ? 'starts and joins the group' : 'crashes'}. How many partitions stop being read, even briefly?`,
      options: ANSWERS,
      reason: explain(variables),
    }
  },
  premise: (story, { partitions, consumers }) =>
    countMembersBefore(story) === consumers &&
    story.first('assigns', undefined, CHANGE_MS * kit.MS) !== null &&
    listLiveConsumers(story).reduce((sum, each) => sum + countOwned(each), 0) === partitions,
  measure(story) {
    const paused = listPaused(story)
    const idle = listLiveConsumers(story).flatMap((each) => (countOwned(each) === 0 ? [each.id] : []))
    const afterwards =
      idle.length === 0 ? 'Every consumer now has a partition' : `${kit.joinWithAnd(idle)} ended up idle`
    return {
      answer: ANSWERS[paused.length]!,
      says: `${kit.joinWithAnd(paused) || 'No partition'} paused. ${afterwards}.`,
      atUs: story.last('assigns')!.atUs + 30 * kit.MS,
    }
  },
}
