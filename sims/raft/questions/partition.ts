// What a client of the old leader gets during a partition.

import {
  between,
  by,
  cut,
  type Family,
  type Intervention,
  joinWithAnd,
  MS,
  pickSome,
  read,
  STEADY_LATENCY,
  write,
} from '../../../src/kit/index.ts'
import { servers, timesOut } from '../scenarios/cluster.ts'
import { n1LeadsInitialVoters } from '../scenarios/moments.ts'
import type { RaftSystem } from '../system.ts'

export interface Variables {
  readonly size: number
  /** The leader, n1, and the followers that it can still reach. */
  readonly side: readonly string[]
  readonly request: keyof typeof REQUESTS
  readonly checkQuorum: boolean
}

const CUT_MS = 400
/** By this time a majority has a leader, and CheckQuorum has deposed a leader without one. */
const REQUEST_MS = CUT_MS + 380

const REQUESTS = {
  write: 'Alice sends the write x=3 to n1.',
  linearizableRead: 'Alice asks n1 for a linearizable read of x.',
  localRead: 'Alice asks n1 for a local read of x, which any server may answer.',
}
const STEP_DOWN = {
  basic: 'A leader steps down only if it sees a newer term.',
  checkQuorum: 'A leader steps down if it stops hearing from a majority (CheckQuorum).',
}
const FAILURES = { rejected: 'An error: not the leader', timeout: 'No reply' }
const WRITTEN = 'An OK'

export const partition: Family<Variables, RaftSystem> = {
  id: 'raft/partition',
  version: 1,
  draw(random) {
    const size = random.pick([3, 5, 5])
    const followerCount = random.pick(size === 3 ? [0, 0, 1] : [0, 1, 1, 1, 2])
    return {
      size,
      side: ['n1', ...pickSome(random, servers(size).slice(1), followerCount)],
      request: random.pick(['write', 'linearizableRead', 'localRead'] as const),
      checkQuorum: random.pick([true, false]),
    }
  },
  build(variables) {
    const { size, side, request, checkQuorum } = variables
    const others = servers(size).filter((id) => !side.includes(id))
    return {
      scenario: 'raft/own',
      topology: `n*${size} + Alice:client + Bob:client`,
      change: {
        settings: {
          ...STEADY_LATENCY,
          checkQuorum,
          reads: request === 'localRead' ? 'local' : 'readIndex',
          electionMinUs: 150 * MS,
          electionMaxUs: 300 * MS,
          heartbeatUs: 50 * MS,
          workloadEveryUs: 0,
          clientTimeoutUs: 150 * MS,
          clientRetries: 0,
        },
        add: [
          ...n1LeadsInitialVoters(size),
          write('first', 220, 'Alice', 'x', 1),
          ...splitAndOverwrite(side, others),
          request === 'write'
            ? write('request', REQUEST_MS, 'Alice', 'x', 3)
            : read('request', REQUEST_MS, 'Alice'),
        ],
      },
      unusedParts: ['voted for', 'election'],
      askMs: CUT_MS,
      endMs: REQUEST_MS + 160,
      given: `n1 leads, and x=1. A lasting partition separates ${joinWithAnd(side)} from ${joinWithAnd(others)}. ${checkQuorum ? STEP_DOWN.checkQuorum : STEP_DOWN.basic}`,
      script: [
        'Enough time passes for an election.',
        'Bob writes x=2 on the majority side, and gets an OK.',
        REQUESTS[request],
      ],
      question: 'What does Alice get from n1?',
      options: [...Object.values(FAILURES), ...(request === 'write' ? [WRITTEN] : ['x=2', 'x=1'])],
      reason: explain(variables),
    }
  },
  premise: ({ history: [first, overwrite, request] }) =>
    first?.outcome === 'ok' &&
    overwrite?.outcome === 'ok' &&
    request?.completedUs != null &&
    overwrite.completedUs! < request.invokedUs,
  measure(story) {
    const { f, outcome, result, completedUs } = story.history.at(-1)!
    const rejection = story.first('backsOff', by('Alice'), REQUEST_MS * MS)
    const { node: leader, fields } = story.last('elected')!
    const lead = leader === 'n1' ? 'n1 remained the leader.' : `${leader} was elected in term ${fields.term}.`
    if (rejection !== null) {
      const says = `${lead} n1 had stepped down, and rejected Alice’s ${f}.`
      return { answer: FAILURES.rejected, says, atUs: rejection.atUs }
    }
    const atUs = completedUs!
    if (outcome !== 'ok')
      return { answer: FAILURES.timeout, says: `${lead} Alice’s ${f} waited at n1 until it timed out.`, atUs }
    if (f === 'write') return { answer: WRITTEN, says: `${lead} It committed Alice’s write.`, atUs }
    return { answer: `x=${result}`, says: `${lead} Alice read x=${result} from n1.`, atUs }
  },
}

/** The timers are set so that the same server campaigns first on every seed, and Bob knows where to write. */
function splitAndOverwrite(side: readonly string[], others: readonly string[]): Intervention[] {
  const keepsMajority = side.length > others.length
  const links = keepsMajority
    ? between([...side, 'Alice', 'Bob'], others)
    : between([...side, 'Alice'], [...others, 'Bob'])
  return [
    cut('cut', CUT_MS, { name: `${side.join(', ')} against ${others.join(', ')}`, links }),
    ...others.map((id, i) => timesOut(id, CUT_MS + 15, i === 0 ? 170 : 290)),
    write('overwrite', CUT_MS + 270, 'Bob', 'x', 2, { to: keepsMajority ? 'n1' : others[0]! }),
  ]
}

function explain({ size, side, request, checkQuorum }: Variables): string {
  const count = `n1’s side has ${side.length} of the ${size} servers`
  if (2 * side.length > size)
    return `${count}, a majority. n1 remains the leader and commits every write, including Bob’s. The minority cannot elect a leader.`
  const minority = `${count}, so the other side elects a leader and commits x=2.`
  if (request === 'localRead')
    return `${minority} A local read does not check with a majority, so n1 returns its stale copy.`
  const need = request === 'write' ? 'commit a write' : 'confirm a linearizable read'
  return checkQuorum
    ? `${minority} CheckQuorum makes n1 step down, and only a leader can ${need}.`
    : `${minority} n1 never sees the newer term and still acts as the leader, but cannot ${need} without a majority.`
}
