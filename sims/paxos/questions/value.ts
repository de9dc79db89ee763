// Which value a ballot chooses after two earlier ballots were interrupted.

import * as kit from '../../../src/kit/index.ts'
import { pickSome } from '../../../src/kit/index.ts'
import { replay } from '../protocol/acceptor.ts'
import { TIMING } from '../scenarios/common.ts'
import type { System } from '../system.ts'

export interface Variables {
  /** The values that ballots 1, 2 and 3 want. */
  readonly values: readonly number[]
  /** The acceptors that accepted ballot 1, and those that accepted ballot 2. */
  readonly first: readonly string[]
  readonly second: readonly string[]
  readonly down: readonly string[]
}

const ACCEPTORS = ['a1', 'a2', 'a3', 'a4', 'a5']
const BALLOT_MS = 150
const LAST_WRITE_MS = 10 + 2 * BALLOT_MS
/** The last ballot's Prepare messages are in flight. */
const ASK_MS = LAST_WRITE_MS + 13

export const value: kit.Family<Variables, System> = {
  id: 'paxos/value',
  version: 1,
  draw(random) {
    const digits = [1, 2, 3, 4, 5, 6, 7, 8, 9]
    const values = [1, 2, 3].flatMap(() => digits.splice(random.integer(0, digits.length - 1), 1))
    const first = pickSome(random, ACCEPTORS, random.integer(1, 2))
    const second = pickSome(random, except(first), random.pick([1, 1, 2]))
    // Random crashes alone would rarely hide the latest ballots.
    const down = random.pick([pickSome(random, ACCEPTORS, 2), [...second, ...first].slice(0, 2).sort()])
    return { values, first, second, down }
  },
  build: ({ values, first, second, down }) => ({
    scenario: 'paxos/own',
    topology: 'p1 + a*5 + Alice:client',
    change: {
      settings: { ...TIMING, workloadEveryUs: 0, clientRetries: 0, clientTimeoutUs: 120 * kit.MS },
      add: [
        ...interruptedBallot(1, values[0]!, ACCEPTORS, first),
        // Ballot 2 may propose another value only if its promises come from acceptors that missed ballot 1.
        ...interruptedBallot(2, values[1]!, except(first), second),
        ...down.map((node) => kit.crash(`crash-${node}`, LAST_WRITE_MS - 5, node)),
        kit.write('write-3', LAST_WRITE_MS, 'Alice', 'x', values[2]!),
      ],
    },
    unusedParts: ['resend', 'replies', 'promises', 'accepts', 'earlier'],
    askMs: ASK_MS,
    endMs: LAST_WRITE_MS + 100,
    given: `Two ballots were interrupted. ${kit.joinWithAnd(first)} accepted x=${values[0]} in ballot #1. Then ${kit.joinWithAnd(second)} accepted x=${values[1]} in ballot #2. Now ${kit.joinWithAnd(down)} are down.`,
    question: `p1 starts ballot #3 with no memory of earlier values, and wants x=${values[2]}. Which value is chosen?`,
    options: values.map((each) => `x=${each}`),
    reason: explain({ values, first, second, down }),
  }),
  premise(story, { values, first, second }) {
    const row = story.at(ASK_MS * kit.MS)
    const isAsDescribed = (id: string) => {
      const accepted = replay(story.node(id, row, 'acceptor').disk.log).accepted.x
      const ballot = second.includes(id) ? 2 : first.includes(id) ? 1 : 0
      return (accepted?.ballot ?? 0) === ballot && accepted?.value === values[ballot - 1]
    }
    return ACCEPTORS.every(isAsDescribed) && story.first('learns')?.fields.ballot === 3
  },
  measure(story) {
    const { fields, atUs } = story.first('learns')!
    const adoption = story.first('adopts')
    const proposal = adoption
      ? `adopted x=${adoption.fields.value} from ballot #${adoption.fields.earlier}`
      : `proposed its own value, x=${fields.value}`
    return { answer: `x=${fields.value}`, says: `p1 ${proposal}, and a majority accepted it.`, atUs }
  },
}

function except(some: readonly string[]): string[] {
  return ACCEPTORS.filter((id) => !some.includes(id))
}

/** One proposer runs every ballot, to keep the stage small. It crashes after each, and so forgets the value. */
function interruptedBallot(
  ballot: number,
  wanted: number,
  promising: readonly string[],
  accepting: readonly string[],
): kit.Intervention[] {
  const startMs = 10 + (ballot - 1) * BALLOT_MS
  const reachOnly = (phase: string, reached: readonly string[], fromMs: number, toMs: number) => {
    const id = `${phase}-${ballot}`
    const links = kit.between(['p1'], except(reached))
    if (links.length === 0) return []
    return [
      kit.cut(id, startMs + fromMs, { name: 'links down', links }),
      kit.heal(`heal-${id}`, startMs + toMs, id),
    ]
  }
  return [
    kit.write(`write-${ballot}`, startMs, 'Alice', 'x', wanted),
    ...reachOnly('prepare', promising, 5, 25),
    ...reachOnly('accept', accepting, 38, 55),
    kit.crash(`crash-${ballot}`, startMs + 55, 'p1'),
    kit.restart(`restart-${ballot}`, startMs + 100, 'p1'),
  ]
}

function explain({ values, first, second, down }: Variables): string {
  const up = except(down)
  const rule = 'A proposer must adopt the value with the highest ballot among the promises that it receives.'
  const ballot = [first, second].findLastIndex((acceptors) => acceptors.some((id) => up.includes(id))) + 1
  return ballot === 0
    ? `${rule} ${kit.joinWithAnd(up)} are a majority and report none, so no value can have been chosen, and p1 may propose its own.`
    : `${rule} The highest that ${kit.joinWithAnd(up)} report is #${ballot}. p1 cannot rule out that x=${values[ballot - 1]} is already chosen.`
}
