// What the first consistent hashing lesson says, checked against the keys on each disk and a plain clockwise search.

import { placementOf } from '../../sims/hashing/protocol/layout.ts'
import { murmur3 } from '../../sims/hashing/protocol/placement/hash.ts'
import type { Ring } from '../../sims/hashing/protocol/placement/ring.ts'
import * as introLesson from '../../sims/hashing/scenarios/intro.ts'
import { always, type Facts, guaranteesHold, type LessonFacts, type Moment } from './facts.ts'
import { has, view } from './hashingMoments.ts'

const members = (m: Moment) =>
  view(m)
    .now.members.map(({ id }) => id)
    .join('')
const hashes = (m: Moment) => view(m).now.keys!.map((key) => murmur3(key, view(m).now.salt))
const isRingOf = (ids: string) => (m: Moment) => view(m).now.scheme === 'ring' && members(m) === ids

function clockwise(m: Moment, hash: number): string {
  const { at, of } = (placementOf(view(m).now) as Ring).tokens
  return members(m)[
    of[
      Math.max(
        0,
        at.findIndex((position) => position >= hash),
      )
    ]!
  ]!
}

function hasShares(m: Moment): boolean {
  const { at, of } = (placementOf(view(m).now) as Ring).tokens
  const shares = [0, 0, 0, 0]
  for (const [i, end] of at.entries()) shares[of[i]!]! += (100 * ((end - at.at(i - 1)!) >>> 0)) / 2 ** 32
  return (
    Math.round(Math.max(...shares)) === m.told.fields!.max &&
    Math.round(Math.min(...shares)) === m.told.fields!.min
  )
}

const movesByModulo = (before: string, after: string) => (m: Moment) =>
  members(m) === after &&
  hashes(m).filter((hash) => before[hash % before.length] !== after[hash % after.length]).length ===
    m.told.fields!.moved

const intro: LessonFacts = {
  steps: [
    (m) => hashes(m).filter((hash, i) => has(m, 'ABC'[hash % 3]!, view(m).now.keys![i]!)).length === 12,
    movesByModulo('ABC', 'ABCD'),
    isRingOf('ABC'),
    (m) => clockwise(m, murmur3('mango', view(m).now.salt)) === m.told.node,
    isRingOf('ABC'),
    (m) =>
      has(m, 'D', 'mango') &&
      hashes(m).filter((hash) => clockwise(m, hash) === 'D').length === m.told.fields!.moved,
    hasShares,
    (m) => view(m).now.tokens === 8 && hasShares(m),
    (m) => {
      const before = { ...m, node: (id: string) => m.story.node(id, m.story.intervention('leave')!) }
      const moved = hashes(m).filter((hash) => clockwise(before, hash) !== clockwise(m, hash))
      return (
        moved.length === m.told.fields!.moved &&
        moved.every((hash) => clockwise(before, hash) === 'C') &&
        new Set(moved.map((hash) => clockwise(m, hash))).size > 1
      )
    },
    (m) => view(m).now.scheme === 'modulo' && members(m) === 'ABCD',
    movesByModulo('ABCD', 'ABD'),
  ],
  question: isRingOf('ABC'),
  feedback: [(m) => view(m).now.tokens === 1, isRingOf('ABC'), always],
  followUp: [
    (m) => [...'ABCD'].filter((id) => has(m, id, 'mango')).length === 3,
    (m) => !m.node('D').up && m.operations.at(-1)?.outcome === 'pending',
    (m) =>
      m.operations.at(-1)?.outcome === 'ok' && m.told.fields!.from !== 'D' && m.story.count('retries') === 1,
  ],
  atEnd: {
    guaranteesHold,
    'With hash mod N, a join moves three quarters of the keys': ({ story }) =>
      introLesson.movesBetween(story, 'mod3', 'mod4')?.moved === 9,
    'On the ring, keys move only to the new node': ({ story }) =>
      introLesson.movesBetween(story, 'ring3', 'ring4')?.flows.every(({ to }) => to === 'D') ?? false,
  },
}

export const facts: Facts = {
  'hashing/intro': { steps: intro.steps.slice(0, 7), atEnd: intro.atEnd },
  'hashing/intro-2': intro,
}
