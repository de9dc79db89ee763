// Builds a short scenario from a trap: an implementation bug with a schedule that exposes it. The scenario runs correct
// Raft, and its variant enables the bug. Each caption is tied to an event, and is shown only if the events of all
// earlier captions have happened in order.

import {
  breaks,
  guaranteesHold,
  type Intervention,
  MS,
  type NarratedMoment,
  type NodeId,
  type Row,
  type ScenarioNode,
  type Settings,
} from '../../../../src/kit/index.ts'
import { invariants } from '../../guarantees.ts'
import type { Beat, Measure, NoteCode, RaftSystem, Scenario, Story } from '../../system.ts'
import { traps } from '../../traps.ts'
import { leads, topology } from '../cluster.ts'
import { duplicateWrites, lostWrites, staleReads } from '../measures.ts'
import { at, STEADY_NETWORK, timeout } from './schedule.ts'
import { type About, subjectOfNote } from './subjects.ts'

export interface TrapCaption {
  readonly find: (story: Story, fromRow: Row) => NarratedMoment | null
  readonly say: string
  readonly about: About
  readonly show?: 'log'
}

export interface Trap {
  readonly rule: RaftSystem['rule']
  readonly title: string
  /** The takeaway shown at the end. */
  readonly learnt: string
  /** Defaults to three servers and one client. */
  readonly topology?: readonly ScenarioNode[]
  readonly settings?: Settings
  readonly schedule: readonly (Intervention | readonly Intervention[])[]
  /** Must be long enough for the violation to be detected. Some liveness checks allow several seconds. */
  readonly durationMs: number
  /** Captions for the events that happen with or without the bug. */
  readonly before: readonly TrapCaption[]
  /** The captions shown after `before` in the run without the bug. */
  readonly right: readonly TrapCaption[]
  /** The captions shown after `before` in the run with the bug. */
  readonly wrong: readonly TrapCaption[]
  /** The consequence of the bug, used as the title of the comparison. */
  readonly conclusion: string
  /** The reason for the rule, offered at the first step of `right` and of `wrong`. */
  readonly why: string
  /** Where the stage shows the violation. */
  readonly harm: About
}

/** The comparison rows for each guarantee. Latency is omitted, because lower latency does not justify a bug. */
const HARM_ROWS: Readonly<Record<string, readonly Measure[]>> = {
  noLostWrite: [lostWrites],
  freshReads: [staleReads],
  exactlyOnce: [duplicateWrites],
}

/** Maps each guarantee to a description of how violating it affects the cluster or its clients. */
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
/**
 * Times out n1 so that its vote requests arrive at 150 ms. No other server can have timed out by then, and the period
 * after startup in which servers ignore candidates (leader stickiness) has just ended.
 */
const N1_CAMPAIGNS = at(139, timeout('n1'))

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

/** Builds a caption for the node's next note that matches `code` and the `wanted` field values. */
export function onNote<Code extends NoteCode>(
  node: NodeId,
  code: Code,
  wanted: Partial<RaftSystem['notes'][Code]['fields']>,
  say: string,
  about = subjectOfNote(code),
): TrapCaption {
  const matches = (note: NarratedMoment) =>
    note.node === node && Object.entries(wanted).every(([name, value]) => note.fields?.[name] === value)
  const find: TrapCaption['find'] = (story, fromRow) =>
    story.first(code, (note) => note.row >= fromRow && matches(note))
  return { find, say, about, ...(LOG_NOTES.includes(code) && { show: 'log' }) }
}

/** A caption shown at the intervention with this id. */
export function onIntervention(id: string, say: string, about: About): TrapCaption {
  const find: TrapCaption['find'] = (story, fromRow) => {
    const row = story.intervention(id)
    return row === null || row < fromRow ? null : { row }
  }
  return { find, say, about }
}

export function scenarioOf(trap: Trap): Scenario {
  const rule = traps.find(({ id }) => id === trap.rule)!
  const guarantee = invariants.find(({ id }) => id === rule.breaks)!
  const broken = breaks(guarantee.id, CONSEQUENCES[guarantee.id] ?? `“${guarantee.title}”`)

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
    interventions: [N1_CAMPAIGNS, ...trap.schedule.flat()].sort((a, b) => a.atUs - b.atUs),
    durationUs: trap.durationMs * MS,
    opensAt: (story) => story.at(OPENS_US),
    press: { label: 'Next', does: 'next' },
    beats: [opening(guarantee.title), ...beatsOf(trap, broken.holds)],
    contrast: {
      say: `Now with the bug “${rule.title}”`,
      change: { rules: [rule.id] },
      claims: [{ ...broken, about: trap.harm }],
      tradeoff: {
        title: trap.conclusion,
        sides: [{ name: 'Correct Raft' }, { name: `Bug: ${rule.title}` }],
        rows: HARM_ROWS[guarantee.id] ?? [],
      },
    },
  }
}

function opening(guarantee: string): Beat {
  return {
    at: (story) => (leads(story.node('n1', story.at(OPENS_US))) ? story.at(OPENS_US) : null),
    say: `n1 is the leader. The guarantee at stake is “${guarantee}”.`,
    about: 'n1: leader',
  }
}

function beatsOf({ rule, before, right, wrong, why }: Trap, isBroken: (story: Story) => boolean): Beat[] {
  const without = chain(before, wrong, (story) => !story.follows(rule) && isBroken(story), why)
  return [
    ...chain([], before, () => true),
    ...chain(before, right, (story) => story.follows(rule) && guaranteesHold.holds(story), why),
    ...without.map((beat): Beat => ({ ...beat, isForChangedRuns: true })),
  ]
}

function chain(
  earlier: readonly TrapCaption[],
  sentences: readonly TrapCaption[],
  isTold: (story: Story) => boolean,
  why?: string,
): Beat[] {
  return sentences.map(({ say, about, show }, i) => ({
    ...(why && i === 0 && { why }),
    about,
    ...(show && { show }),
    at: (story) => (isTold(story) ? lastOf([...earlier, ...sentences.slice(0, i + 1)], story) : null),
    say,
  }))
}

/**
 * Finds each caption's event in order, and returns the moment of the last one. Returns null if any event is missing or
 * out of order.
 */
function lastOf(sentences: readonly TrapCaption[], story: Story): NarratedMoment | null {
  let moment: NarratedMoment | null = { row: story.at(OPENS_US) }
  for (const { find } of sentences) moment = moment && find(story, moment.row)
  return moment
}
