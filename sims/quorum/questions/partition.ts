// What a write and a later read get during a network partition, with strict or sloppy quorums.

import * as kit from '../../../src/kit/index.ts'
import type { QuorumSystem, Story } from '../system.ts'

export interface Variables {
  readonly isSloppy: boolean
  readonly w: number
  readonly r: number
  /** The nodes on Alice's side. */
  readonly near: readonly string[]
  readonly isBobNear: boolean
}

const HOME = ['n1', 'n2', 'n3']
const FALLBACKS = ['n4', 'n5']
const PARTITION_MS = 200
const TIMEOUT_US = 150 * kit.MS

const ANSWERS = {
  fresh: 'The write succeeds, and Bob reads x=2',
  stale: 'The write succeeds, but Bob reads x=1',
  readFails: 'The write succeeds, but the read fails',
  writeFails: 'The write fails, and Bob reads x=1',
  bothFail: 'Both fail',
}

function listFar(near: readonly string[]): string[] {
  return [...HOME, ...FALLBACKS].filter((node) => !near.includes(node))
}

function partitionAt(atMs: number, { near, isBobNear }: Variables): kit.Intervention {
  const side = [...near, 'Alice', ...(isBobNear ? ['Bob'] : [])]
  const others = [...listFar(near), ...(isBobNear ? [] : ['Bob'])]
  return kit.cut('partition', atMs, { name: 'Network partition', links: kit.between(side, others) })
}

function explain({ isSloppy, w, r, near, isBobNear }: Variables): string {
  const count = (side: readonly string[]) => side.filter((node) => isSloppy || HOME.includes(node)).length
  const rule = isSloppy
    ? 'A sloppy quorum counts any reachable node, so quorums need not overlap.'
    : 'A strict quorum counts only home replicas.'
  const sides = isBobNear ? 'They share a side.' : 'The write cannot cross the partition.'
  const bobs = count(isBobNear ? near : listFar(near))
  return `${rule} Alice reaches ${count(near)} and needs W = ${w}; Bob reaches ${bobs} and needs R = ${r}. ${sides}`
}

function classify({ history: [, write, read] }: Story): string | undefined {
  const isWritten = write!.outcome === 'ok'
  if (read!.outcome !== 'ok') return isWritten ? ANSWERS.readFails : ANSWERS.bothFail
  if (read!.result === 1) return isWritten ? ANSWERS.stale : ANSWERS.writeFails
  return isWritten && read!.result === 2 ? ANSWERS.fresh : undefined
}

/** After its timeout, a sloppy coordinator settles for fewer than R or W nodes. Dynamo would fail the request. */
function isDecidedByQuorum({ outcome, invokedUs, completedUs }: kit.Operation): boolean {
  return completedUs !== null && (outcome !== 'ok' || completedUs - invokedUs < TIMEOUT_US)
}

export const partition: kit.Family<Variables, QuorumSystem> = {
  id: 'quorum/partition',
  version: 1,
  draw: (random) => ({
    isSloppy: random.pick([true, false]),
    w: random.pick([1, 2, 2, 2, 3]),
    r: random.pick([1, 2, 2, 2, 3]),
    near: [...HOME.slice(0, random.integer(1, 2)), ...FALLBACKS.slice(0, random.integer(0, 2))],
    isBobNear: random.pick([true, false, false, false]),
  }),
  build(variables) {
    const { isSloppy, w, r, near, isBobNear } = variables
    const bobsSide = isBobNear ? 'the same side' : 'the other side'
    return {
      scenario: 'quorum/own',
      topology: 'n*5 + Alice:client + Bob:client',
      change: {
        settings: {
          ...kit.STEADY_LATENCY,
          w,
          r,
          whenCutOff: isSloppy ? 'answer' : 'refuse',
          hints: isSloppy,
          writeBack: false,
          workloadEveryUs: 0,
          exchangeEveryUs: 0,
          handoffAfterUs: 50 * kit.MS,
          giveUpAfterUs: TIMEOUT_US,
        },
        add: [
          kit.write('first', 10, 'Alice', 'x', 1),
          // A write first reads the key's version from R nodes. The partition follows that read, so that only W matters.
          kit.write('write', PARTITION_MS - (r === 1 ? 25 : 45), 'Alice', 'x', 2),
          partitionAt(PARTITION_MS, variables),
          kit.read('read', 400, 'Bob', 'x', { to: isBobNear ? 'n1' : 'n3' }),
        ],
      },
      unusedParts: ['timeout', 'replies', ...(isSloppy ? [] : ['hints'])],
      askMs: PARTITION_MS,
      endMs: 600,
      given: `N = 3, W = ${w}, R = ${r}, with ${isSloppy ? 'sloppy' : 'strict'} quorums. x=1 is on its home replicas: n1, n2 and n3. A partition leaves Alice with ${kit.joinWithAnd(near)}. Bob is on ${bobsSide}.`,
      question: 'Alice writes x=2, and then Bob reads x. What happens?',
      options: Object.values(ANSWERS),
      reason: explain(variables),
    }
  },
  premise: (story) =>
    story.history.length === 3 && story.history.every(isDecidedByQuorum) && classify(story) !== undefined,
  measure(story) {
    const [, write, read] = story.history
    const written = write!.outcome === 'ok' ? 'was acknowledged' : 'found no quorum'
    const returned = read!.outcome === 'ok' ? `returned x=${read!.result}` : 'found no quorum'
    return {
      answer: classify(story)!,
      says: `Alice’s write ${written}. Bob’s read ${returned}.`,
      atUs: read!.completedUs!,
    }
  },
}
