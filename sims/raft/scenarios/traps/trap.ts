// Makes a short run from the data of a trap: a schedule under which one rule matters. The run follows the rule, and its contrast
// throws the switch. Each sentence waits for an event, and is told only if the events of all before it have happened, in order.

import {
  breaks,
  type Intervention,
  MS,
  type NodeId,
  promisesHold,
  type Row,
  type ScenarioNode,
  type Settings,
  type ToldMoment,
} from '../../../../src/kit/index.ts'
import { invariants } from '../../guarantees.ts'
import { traps } from '../../moreRules.ts'
import type { Beat, NoteCode, RaftSystem, Scenario, Story, TradeoffRow } from '../../system.ts'
import { leads, topology } from '../cluster.ts'
import { duplicateWrites, lostWrites, staleReads } from '../measures.ts'
import { at, STEADY_NETWORK, timeout } from './schedule.ts'

export interface Sentence {
  readonly find: (story: Story, fromRow: Row) => ToldMoment | null
  readonly say: string
  readonly show?: 'log'
}

export interface Trap {
  readonly rule: RaftSystem['rule']
  readonly title: string
  /** The rule, said at the end. */
  readonly learnt: string
  /** Three servers and a client when left out. */
  readonly topology?: readonly ScenarioNode[]
  readonly settings?: Settings
  readonly schedule: readonly (Intervention | readonly Intervention[])[]
  /** Long enough for the guarantee to break: some allow seconds. */
  readonly durationMs: number
  /** What happens either way, */
  readonly before: readonly Sentence[]
  /** then with the rule, */
  readonly right: readonly Sentence[]
  /** or without it. */
  readonly wrong: readonly Sentence[]
  /** What the events of `right` prove. */
  readonly outcome: string
  /** What the bug leads to: the title of the comparison. */
  readonly conclusion: string
}

/** By guarantee. Latency is left out: that a bug is faster is no reason to choose it. */
const HARM_ROWS: Readonly<Record<string, readonly TradeoffRow[]>> = {
  noLostWrite: [lostWrites],
  freshReads: [staleReads],
  exactlyOnce: [duplicateWrites],
}

/** What a violation means for the cluster or its clients, by guarantee. */
const CONSEQUENCES: Readonly<Record<string, string>> = {
  catchesUp: 'a follower is up and reachable, but does not catch up',
  exactlyOnce: 'one client request has been executed twice',
  freshReads: 'a read has missed a write that was already acknowledged',
  handsOver: 'the chosen successor did not become leader',
  leadsAgain: 'a majority is up but has no leader, so no write can commit',
  leavesJoint: 'the cluster is stuck in the joint configuration and still needs both majorities',
  noLostWrite: 'an acknowledged write has been lost',
  onMajority: 'a committed entry is not on a majority of disks, so a failover could lose it',
  sameState: 'two servers have applied the same entries but hold different state',
  stateMachineSafety: 'two servers have applied different entries at the same index',
}

const OPENS_US = 240 * MS
/** Its requests arrive at 150 ms: no timeout has expired before, and nobody waits any longer for an earlier leader. */
const N1_STANDS = at(139, timeout('n1'))

const LOG_NOTES: readonly NoteCode[] = [
  'appended',
  'appendRefused',
  'committed',
  'compacted',
  'discardedFirst',
  'noop',
  'rivalTailKept',
  'sendsSnapshot',
  'snapshotInstalled',
  'snapshotOld',
]

/** Told at the next note of this node that has this code and these field values. */
export function on<Code extends NoteCode>(
  node: NodeId,
  code: Code,
  wanted: Partial<RaftSystem['notes'][Code]['fields']>,
  say: string,
): Sentence {
  const matches = (note: ToldMoment) =>
    note.node === node && Object.entries(wanted).every(([name, value]) => note.fields?.[name] === value)
  const find: Sentence['find'] = (story, fromRow) =>
    story.first(code, (note) => note.row >= fromRow && matches(note))
  return { find, say, ...(LOG_NOTES.includes(code) && { show: 'log' }) }
}

/** Told at an intervention of the schedule. */
export function upon(id: string, say: string): Sentence {
  const find: Sentence['find'] = (story, fromRow) => {
    const row = story.intervention(id)
    return row === null || row < fromRow ? null : { row }
  }
  return { find, say }
}

export function scenarioOf(trap: Trap): Scenario {
  const rule = traps.find(({ id }) => id === trap.rule)!
  const guarantee = invariants.find(({ id }) => id === rule.breaks)!
  const broken = breaks(guarantee.id, CONSEQUENCES[guarantee.id] ?? `“${guarantee.title}”`)

  const { before, right } = trap
  return {
    id: `raft/trap-${rule.id.replace(/[A-Z]/g, (letter) => `-${letter.toLowerCase()}`)}`,
    sim: 'raft',
    showsRule: rule.id,
    title: trap.title,
    blurb: `${rule.title}. ${rule.help}`,
    question: `What goes wrong with the bug “${rule.title}”?`,
    learnt: trap.learnt,
    minutes: 2,
    seed: '1',
    topology: trap.topology ?? topology(3, 1),
    settings: { ...STEADY_NETWORK, ...trap.settings },
    rules: [],
    interventions: [N1_STANDS, ...trap.schedule.flat()].sort((a, b) => a.atUs - b.atUs),
    durationUs: trap.durationMs * MS,
    opensAt: (story) => story.at(OPENS_US),
    press: { label: 'Next', does: 'next' },
    beats: [opening(guarantee.title), ...beatsOf(trap, broken.holds)],
    contrast: {
      say: `Now with the bug “${rule.title}”`,
      change: { rules: [rule.id] },
      claims: [broken],
      tradeoff: {
        title: trap.conclusion,
        sides: [{ name: 'Correct Raft' }, { name: `Bug: ${rule.title}` }],
        rows: HARM_ROWS[guarantee.id] ?? [],
      },
    },
    claims: [
      promisesHold,
      { text: trap.outcome, holds: (story) => lastOf([...before, ...right], story) !== null },
    ],
  }
}

function opening(guarantee: string): Beat {
  return {
    at: (story) => (leads(story.node('n1', story.at(OPENS_US))) ? story.at(OPENS_US) : null),
    say: `n1 is the leader. The guarantee at stake is “${guarantee}”.`,
  }
}

function beatsOf({ rule, before, right, wrong }: Trap, isBroken: (story: Story) => boolean): Beat[] {
  const without = chain(before, wrong, (story) => !story.follows(rule) && isBroken(story))
  return [
    ...chain([], before, () => true),
    ...chain(before, right, (story) => story.follows(rule) && promisesHold.holds(story)),
    ...without.map((beat): Beat => ({ ...beat, isForChangedRuns: true })),
  ]
}

function chain(
  earlier: readonly Sentence[],
  sentences: readonly Sentence[],
  isTold: (story: Story) => boolean,
): Beat[] {
  return sentences.map(({ say, show }, i) => ({
    ...(show && { show }),
    at: (story) => (isTold(story) ? lastOf([...earlier, ...sentences.slice(0, i + 1)], story) : null),
    say,
  }))
}

/** The moment of the last sentence, if all come true in this order. */
function lastOf(sentences: readonly Sentence[], story: Story): ToldMoment | null {
  let moment: ToldMoment | null = { row: story.at(OPENS_US) }
  for (const { find } of sentences) moment = moment && find(story, moment.row)
  return moment
}
