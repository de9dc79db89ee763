// The first lesson. Uses twelve named keys to introduce hash mod N, the hash ring, clockwise lookup, adding a node, and
// virtual nodes.

import { count, MS, type NarratedMoment, percent, read, share, withFields } from '../../../src/kit/index.ts'
import { NAMED_KEYS_PLAN } from '../protocol/keys.ts'
import { hashOf, type Layout, movesOfLayouts, placementOf } from '../protocol/layout.ts'
import { isRing, ringShares } from '../protocol/placement/ring.ts'
import type { Scenario, Story } from '../system.ts'
import { join, layoutAt, leave, set, viewOf, WITHOUT_DIRECTORY } from './cluster.ts'
import { introEnding, LEAVE_MS } from './introEnding.ts'
import { MOD_N, RING, routingEntries } from './tradeoffs.ts'

const NODES = ['A', 'B', 'C', 'D']
const { keys } = NAMED_KEYS_PLAN
/** Gives shares of 19% to 31%. The medians over random rings are 17% and 33%. */
const VNODES = 8
const SAMPLE_KEYS = 10_000
/** Long enough for every node to receive a new cluster map and delete the keys that it gave up. */
const CLEANUP_US = 20 * MS

/** The parts of the lesson: when each starts, and the layout that its captions describe. */
const PHASES = {
  mod3: { fromMs: 0, scheme: 'modulo', members: 'ABC', tokens: 1 },
  mod4: { fromMs: 100, scheme: 'modulo', members: 'ABCD', tokens: 1 },
  ring3: { fromMs: 300, scheme: 'ring', members: 'ABC', tokens: 1 },
  ring4: { fromMs: 500, scheme: 'ring', members: 'ABCD', tokens: 1 },
  vnodes: { fromMs: 790, scheme: 'ring', members: 'ABCD', tokens: VNODES },
  ringAfterLeave: { fromMs: LEAVE_MS, scheme: 'ring', members: 'ABD', tokens: VNODES },
  modAgain: { fromMs: 990, scheme: 'modulo', members: 'ABCD', tokens: VNODES },
  modAfterLeave: { fromMs: LEAVE_MS, scheme: 'modulo', members: 'ABD', tokens: VNODES },
} as const

type Phase = keyof typeof PHASES

/**
 * The moment at which keys have finished moving in this phase. Null if the run does not have the expected layout at
 * that point.
 */
function settled(story: Story, phase: Phase): (NarratedMoment & { readonly layout: Layout }) | null {
  const { fromMs, scheme, members, tokens } = PHASES[phase]
  const note = story.first('settles', undefined, fromMs * MS)
  const row =
    note === null || story.endUs < note.atUs + CLEANUP_US ? undefined : story.at(note.atUs + CLEANUP_US)
  const layout = row === undefined ? undefined : layoutAt(story, row)
  if (row === undefined || layout?.scheme !== scheme || layout.tokens !== tokens) return null
  return layout.members.map(({ id }) => id).join('') === members ? { row, layout } : null
}

/** Returns `moment` if the key placement of this lesson phase is in effect at that point, otherwise null. */
function during(story: Story, phase: Phase, moment: NarratedMoment | null): NarratedMoment | null {
  const start = settled(story, phase)
  if (start === null || moment === null || moment.row < start.row) return null
  return story.first('announces', ({ row }) => row > start.row && row <= moment.row) ? null : moment
}

function lookup(story: Story, phase: Phase): NarratedMoment | null {
  return during(
    story,
    phase,
    story.first('hasIt', ({ fields }) => fields.key === 'mango', PHASES[phase].fromMs * MS),
  )
}

export function movesBetween(story: Story, from: Phase, to: Phase) {
  const [before, after] = [settled(story, from), settled(story, to)]
  return before && after && movesOfLayouts(before.layout, after.layout)
}

function withMoves(story: Story, from: Phase, to: Phase, momentOf = lookup): NarratedMoment | null {
  const [moment, moves] = [momentOf(story, to), movesBetween(story, from, to)]
  return moment && moves && withFields(moment, { moved: moves.moved })
}

function withShares(story: Story, phase: Phase, moment: NarratedMoment | null): NarratedMoment | null {
  const start = settled(story, phase)
  const placement = start && placementOf(start.layout)
  if (moment === null || placement === null || !isRing(placement)) return null
  const shares = ringShares(placement)
  return withFields(moment, { max: percent(Math.max(...shares)), min: percent(Math.min(...shares)) })
}

function joinRequest(story: Story): NarratedMoment | null {
  return during(
    story,
    'ring3',
    story.first('wishes', ({ node }) => node === 'D', PHASES.ring4.fromMs * MS),
  )
}

function movedByLeave(story: Story): number | null {
  return story.first('changesHands', undefined, LEAVE_MS * MS)?.fields.moved ?? null
}

/**
 * The largest share of keys that one node owns in the final layout. It is measured on a larger sample, because twelve
 * keys are too few to judge balance.
 */
function largestShare(story: Story): number {
  const { now } = viewOf(story)
  const counts = now.members.map(() => 0)
  for (let i = 0; i < SAMPLE_KEYS; i++) counts[placementOf(now).owner(hashOf(now, `key:${i}`), `key:${i}`)]!++
  return Math.max(...counts) / SAMPLE_KEYS
}

export const intro: Scenario = {
  id: 'hashing/intro-2',
  sim: 'hashing',
  title: 'Consistent hashing: how does a key find its node?',
  blurb: 'Twelve keys on three nodes. Add a fourth with hash mod N, then with a hash ring.',
  question: 'How can you add a node without moving most of the keys?',
  learnt:
    'A key belongs to the first node clockwise from its hash, so adding or removing a node moves only that node’s keys.',
  minutes: 3,
  seed: '1',
  topology: [
    ...NODES.map((id) => ({ id, process: 'store', written: { options: id === 'D' ? ['spare'] : [] } })),
    {
      id: 'dir',
      process: 'directory',
      written: { options: ['named'] },
      plan: NAMED_KEYS_PLAN,
      disk: { seats: NODES.map((id) => ({ id, weight: 1, domain: id, isSpare: id === 'D' })), view: null },
    },
    { id: 'c1', process: 'client', label: 'Alice', plan: { keys } },
  ],
  ...WITHOUT_DIRECTORY,
  settings: { scheme: 'modulo', tokens: 1, bytesPerSecond: 100_000_000 },
  rules: [],
  interventions: [
    read('read-mod-3', 50, 'c1', 'mango'),
    join('join-mod-n', PHASES.mod4.fromMs, 'D'),
    read('read-mod-4', 250, 'c1', 'mango'),
    set('ring', PHASES.ring3.fromMs, 'scheme', 'ring'),
    leave('start-over', PHASES.ring3.fromMs + 1, 'D'),
    read('read-ring-3', 450, 'c1', 'mango'),
    join('join-ring', PHASES.ring4.fromMs, 'D'),
    read('read-ring-4', 650, 'c1', 'mango'),
    set('vnodes', PHASES.vnodes.fromMs, 'tokens', VNODES),
    leave('leave', LEAVE_MS, 'C'),
  ],
  durationUs: 1_400 * MS,
  opensAt: (story) => lookup(story, 'mod3')?.row ?? story.at(50 * MS),
  press: { label: 'Add node D', does: 'next' },
  hidesOtherMessages: true,
  beats: [
    {
      at: (story) => lookup(story, 'mod3'),
      say: 'Your data outgrew one machine, so three nodes split it. Hash mod N: hash a key, divide by 3, and the remainder picks its node.',
      about: ['ring/rule: mod 3', 'ring/mango', 'c1>{node}'],
      why: 'Splitting data across nodes is called sharding, and each node’s part is a shard. A hash turns a key into a number that looks random but never changes, so every client finds the same node without asking anyone.',
    },
    {
      at: (story) => withMoves(story, 'mod3', 'mod4'),
      say: 'Add node D and most remainders change, so {moved} of 12 keys have to move.',
      about: ['ring/title: {moved} of 12', 'ring/rule: mod 4'],
      why: 'A key stays only if its hash has the same remainder for 3 and for 4, which is true of one hash in four. Every other key is copied over the network, just when the cluster is short of capacity.',
    },
    {
      at: (story) => settled(story, 'ring3'),
      say: 'Start over with consistent hashing: hash both the keys and the three nodes to positions on a ring.',
      about: 'ring',
      why: 'The trouble was that the number of nodes was part of the formula. The ring is the range of all hash values, bent into a circle. A node gets its position by hashing its name.',
      source: 'Karger et al., “Consistent Hashing and Random Trees” (1997)',
    },
    {
      at: (story) => lookup(story, 'ring3'),
      say: 'A key belongs to the first node clockwise from its hash. For mango, that is {node}.',
      about: ['ring/mango', 'ring/{node}', 'c1>{node}'],
      why: 'Each node owns the arc between the previous node and itself, drawn in its color. A client needs only the sorted list of positions, its routing table, to find any key.',
    },
    {
      at: joinRequest,
      say: 'Now add D again, this time to the ring.',
      about: 'D',
      why: 'D starts empty, and helps only once it owns keys. Like the others, it hashes its name to get a position.',
    },
    {
      at: (story) => withMoves(story, 'ring3', 'ring4'),
      say: 'D takes over only the arc just before it, so {moved} of 12 keys move, including mango.',
      about: ['ring/D', 'ring/title: {moved} of 12'],
      why: 'Only keys between A and D now meet a different node first when they go clockwise. They all came from B, so A and C copy nothing. On average, the Nth node takes 1/N of the keys.',
      source: 'DeCandia et al., “Dynamo” (2007), §4.2',
    },
    {
      at: (story) => withShares(story, 'ring4', during(story, 'ring4', { row: story.at(750 * MS) })),
      say: 'But hashed positions are uneven: one node owns {max}% of the ring and another only {min}%.',
      about: ['ring/C', 'C: {max}%', 'B: {min}%'],
      why: 'Four random points rarely cut a circle into equal parts. C has the longest arc, so it will fill up first. Adding D did nothing for it.',
    },
    {
      at: (story) => withShares(story, 'vnodes', settled(story, 'vnodes')),
      say: 'So give each node eight positions, called virtual nodes. Shares now range from {min}% to {max}%.',
      about: ['ring/positions: 8 positions', 'A: {min}%', 'D: {max}%'],
      why: 'A node’s share is now the sum of eight arcs, so long and short ones partly cancel out. The shares are still not equal, and more positions would bring them closer.',
      source: 'DeCandia et al., “Dynamo” (2007), §4.2',
    },
    {
      at: (story) => withMoves(story, 'vnodes', 'ringAfterLeave', settled),
      say: 'When C leaves, only its {moved} keys move, and they go to more than one node.',
      about: ['ring/title: {moved} of 12', 'ring/cherry', 'ring/banana'],
      why: 'Each of C’s arcs merges into the next one clockwise, and those belong to different nodes. No other position changed, so no other key has a reason to move.',
    },
    {
      at: (story) => settled(story, 'modAgain'),
      say: 'Hash mod N needs no ring or virtual nodes: each node gets a quarter of all possible hashes.',
      about: 'ring/rule: mod 4',
      why: 'All four remainders are equally likely, so a large set of keys splits almost perfectly. The routing table is just the list of nodes.',
      isForChangedRuns: true,
    },
    {
      at: (story) => withMoves(story, 'modAgain', 'modAfterLeave', settled),
      say: 'But when C leaves, {moved} of 12 keys move.',
      about: 'ring/title: {moved} of 12',
      why: 'The divisor drops from 4 to 3, which changes the calculation for every key. It gets worse with size: removing one of 100 nodes moves about 99% of the keys.',
      isForChangedRuns: true,
    },
  ],
  predict: {
    at: joinRequest,
    question: 'D joins the ring. How many of the 12 keys will move?',
    options: [
      { text: 'About a quarter', feedback: 'Only the keys between D and the previous node change owner.' },
      {
        text: 'Most of them again',
        feedback: 'Ring positions do not depend on the number of nodes, so most keys stay put.',
      },
      { text: 'None', feedback: 'D has to take over some keys, or it would carry no load.' },
    ],
    answer: (story) => (movesBetween(story, 'ring3', 'ring4')?.moved === keys.length / 4 ? 0 : null),
  },
  contrast: {
    say: 'Rewind, and switch back to hash mod N before C leaves',
    about: 'C',
    hidesOtherMessages: false,
    why: 'The same node leaves, and the keys are the same. Any difference comes from the rule that places them.',
    change: { add: [set('mod-n-again', PHASES.modAgain.fromMs, 'scheme', 'modulo')] },
    claims: [
      {
        text: 'Even keys that were never on C change owner',
        about: ['ring/cherry: B→A', 'ring/clove: A→B'],
        why: 'A and B both stay in the cluster, yet they swap keys. That copying uses disk and network capacity without improving anything.',
        holds: (story) =>
          movesBetween(story, 'modAgain', 'modAfterLeave')?.flows.some(({ from }) => from !== 'C') ?? false,
      },
    ],
    tradeoff: {
      title: 'A ring moves fewer keys. Hash mod N is simpler and more even.',
      sides: [RING, MOD_N],
      rows: [
        (story) => count('Keys moved when C leaves', movedByLeave(story), keys.length),
        (story) => share('Share of 10,000 keys on the fullest node', largestShare(story)),
        routingEntries,
      ],
    },
  },
  ending: introEnding,
}

const { predict: _predict, contrast: _contrast, ending: _ending, ...run } = intro

/** Kept for existing links. Its six virtual nodes happen to be far more even than is typical. */
export const retiredIntro: Scenario = {
  ...run,
  id: 'hashing/intro',
  isRetired: true,
  title: 'Consistent hashing with six virtual nodes: which keys move?',
  interventions: run.interventions.map((each) =>
    each.id === 'vnodes' ? set('vnodes', PHASES.vnodes.fromMs, 'tokens', 6) : each,
  ),
  durationUs: 1_250 * MS,
  beats: run.beats.slice(0, 7),
}
