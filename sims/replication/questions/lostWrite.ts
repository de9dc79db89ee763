// Whether a write is acknowledged before the primary crashes, and whether it survives the failover.

import * as kit from '../../../src/kit/index.ts'
import { pickSome } from '../../../src/kit/index.ts'
import { valueAt } from '../scenarios/cluster.ts'
import type { ReplicationSystem, Story } from '../system.ts'
import { QUIET, UNUSED_PARTS } from './setup.ts'

export interface Variables {
  /** The number of replicas that the primary waits for. */
  readonly acks: number
  readonly unreachable: readonly string[]
  /** Null if the manager picks the most up-to-date replica. */
  readonly promoted: string | null
}

const REPLICAS = ['n2', 'n3', 'n4']
const CRASH_MS = 480

const MODES = [
  { settings: { acks: 'none' }, text: 'Replication is asynchronous' },
  {
    settings: { acks: 'one' },
    text: 'A write is acknowledged once one replica has it too (semi-synchronous)',
  },
  { settings: { acks: 'k', acksNeeded: 2 }, text: 'A write is acknowledged once two replicas have it too' },
]

const ANSWERS = {
  kept: 'Acknowledged, and it survives',
  lost: 'Acknowledged, but lost',
  keptAnyway: 'Not acknowledged, but it survives',
  gone: 'Not acknowledged, and gone',
}

function explain({ acks, unreachable, promoted }: Variables): string {
  const reached = REPLICAS.filter((node) => !unreachable.includes(node))
  const needs =
    acks === 0
      ? 'An async primary acknowledges without waiting'
      : `The acknowledgment needs ${kit.pluralize(acks, 'replica')}`
  const successor = promoted ?? 'the most up-to-date replica'
  return `x=2 reaches ${kit.joinWithAnd(reached) || 'no replica'}. ${needs}. Acknowledged or not, a write survives a failover only if the new primary has it. Here that is ${successor}.`
}

function findFailover(story: Story): kit.StoryNote | null {
  return story.first('activated', ({ node }) => node !== 'n1', CRASH_MS * kit.MS)
}

export const lostWrite: kit.Family<Variables, ReplicationSystem> = {
  id: 'replication/lost-write',
  version: 1,
  draw: (random) => ({
    acks: random.integer(0, 2),
    unreachable: pickSome(random, REPLICAS, random.pick([1, 2, 2, 2, 3])),
    promoted: random.pick([...REPLICAS, null, null]),
  }),
  build(variables) {
    const { acks, unreachable, promoted } = variables
    const links = kit.between(['n1'], unreachable)
    return {
      scenario: 'replication/own',
      topology: 'n*4 + Manager:master + Alice:client',
      change: {
        settings: {
          ...QUIET,
          ...MODES[acks]!.settings,
          failover: promoted === null ? 'caughtUp' : 'byHand',
          leaseUs: 200 * kit.MS,
          heartbeatUs: 50 * kit.MS,
          clientTimeoutUs: 200 * kit.MS,
        },
        add: [
          kit.write('first', 250, 'Alice', 'x', 1),
          kit.cut('links', 390, { name: 'Replication links down', links }),
          kit.write('write', 410, 'Alice', 'x', 2),
          kit.crash('crash', CRASH_MS, 'n1'),
          ...(promoted === null ? [] : [kit.tell('promote', 600, promoted, { name: 'promote' })]),
        ],
      },
      unusedParts: [...UNUSED_PARTS, 'applied'],
      askMs: 400,
      endMs: 1_000,
      given: `${MODES[acks]!.text}. The primary n1 has just lost its ${unreachable.length === 1 ? 'link' : 'links'} to ${kit.joinWithAnd(unreachable)}.`,
      script: [
        'Alice writes x=2, and does not retry.',
        'n1 replicates what it can, and then crashes.',
        promoted === null ? 'The most up-to-date replica is promoted.' : `An operator promotes ${promoted}.`,
      ],
      question: 'What happens to Alice’s write?',
      options: Object.values(ANSWERS),
      reason: explain(variables),
    }
  },
  premise(story, { promoted }) {
    const successor = findFailover(story)?.node
    const isPromoted = successor !== undefined && successor === (promoted ?? successor)
    return isPromoted && kit.isOk(story, 'Alice') && story.count('taken', kit.by('n1')) === 2
  },
  measure(story) {
    const successor = findFailover(story)!.node!
    const value = valueAt(story, successor, 'x')
    const isAcknowledged = kit.isOk(story, 'Alice', 1)
    const [ifKept, ifMissing] = isAcknowledged
      ? [ANSWERS.kept, ANSWERS.lost]
      : [ANSWERS.keptAnyway, ANSWERS.gone]
    return {
      answer: value === 2 ? ifKept : ifMissing,
      says: `Alice ${isAcknowledged ? 'got an OK' : 'timed out'}. The new primary ${successor} has x=${value}.`,
    }
  },
}
