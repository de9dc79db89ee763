// A conflict after a partition heals. Two shoppers update the same cart on opposite sides, and both writes succeed.
// With siblings, the next reader gets both carts and writes back their union. With last-write-wins (LWW), one update is
// silently lost.

import { between, clientRows, count, cut, heal, MS, operation, read, write } from '../../../src/kit/index.ts'
import type { Scenario, Story, StoryNote } from '../system.ts'
import { countCopies, finalValueAt, firstNoteAt, preloadedTopology } from './store.ts'

const MINORITY_SIDE = ['n1', 'n2', 'c1']
const MAJORITY_SIDE = ['n3', 'n4', 'n5', 'c2', 'c3']
export const HEAL_US = 1_000 * MS
/** The cart's home replicas. */
export const COPIES = ['n2', 'n3', 'n4']

const cartRead = (story: Story) => story.history.findLast(({ client, f }) => client === 'c3' && f === 'read')
export const isUnion = (value: unknown) => JSON.stringify(value) === '["bread","eggs","milk"]'

const isBeforeHeal = ({ atUs }: StoryNote) => atUs < HEAL_US

/** Whether each version of the cart is on some replica when the partition heals. */
function hasDivergedAtHeal(story: Story): boolean {
  const row = story.intervention('heal') ?? -1
  return ['eggs', 'bread'].every((item) => countCopies(story, row, 'y', [item, 'milk']) > 0)
}

function areBothWritesAcked(story: Story): boolean {
  return (
    ['c1', 'c2'].every(
      (client) => firstNoteAt(story, 'writeDone', client, 200 * MS, isBeforeHeal) !== null,
    ) && story.intervention('cut') !== null
  )
}

const contrast: NonNullable<Scenario['contrast']> = {
  say: 'The same two carts with last write wins',
  change: { settings: { conflicts: 'lww' } },
  claims: [
    {
      text: 'Both shoppers got an OK, so neither knows that an item was lost',
      about: ['c1/status: OK', 'c2/status: OK'],
      holds: (story) => operation(story, 'c1')?.outcome === 'ok' && operation(story, 'c2')?.outcome === 'ok',
    },
    {
      text: 'The replicas keep the cart with the higher timestamp and discard the other',
      about: ['n2/data', 'n3/data'],
      holds: (story) => {
        const carts = COPIES.map((id) => JSON.stringify(finalValueAt(story, id, 'y')))
        return new Set(carts).size === 1 && !carts[0]!.includes('eggs') === carts[0]!.includes('bread')
      },
    },
  ],
  tradeoff: {
    title: 'Siblings need merging. Last write wins drops an item.',
    sides: [
      { name: 'Siblings', chooseWhen: 'No update may be lost, and the application can merge versions.' },
      { name: 'Last write wins', chooseWhen: 'Concurrent writes are rare, or losing one is acceptable.' },
    ],
    rows: [
      (story) => count('Items in the final cart', [cartRead(story)?.result ?? []].flat().length, 3),
      clientRows.conflictingReads,
    ],
  },
}

export const conflictAtHeal: Scenario = {
  id: 'quorum/conflict-at-heal',
  sim: 'quorum',
  title: 'Conflict: two versions of a shopping cart. Which is right?',
  blurb: 'Both sides of a partition accepted a write. When it heals, somebody has to resolve the conflict.',
  question: 'Eggs on one side, bread on the other. What is in the cart when the partition heals?',
  learnt:
    'Concurrent writes are kept as siblings, until a client that understands the data merges them. No acknowledged write is lost.',
  minutes: 5,
  after: 'quorum/sloppy-quorum',
  seed: '6',
  topology: preloadedTopology(5, 3, { y: ['milk'] }),
  settings: { whenCutOff: 'answer', conflicts: 'client' },
  rules: [],
  interventions: [
    cut('cut', 200, { name: 'n1, n2 cut off', links: between(MINORITY_SIDE, MAJORITY_SIDE) }),
    write('eggs', 300, 'c1', 'y', ['eggs', 'milk'], { to: 'n1' }),
    write('bread', 340, 'c2', 'y', ['bread', 'milk'], { to: 'n4' }),
    heal('heal', 1_000),
    read('cart', 1_700, 'c3', 'y', { to: 'n5' }),
    read('again', 2_300, 'c3', 'y', { to: 'n5' }),
  ],
  durationUs: 3_000 * MS,
  opensAt: (story) => story.at(190 * MS),
  press: { label: 'Cut n1 and n2 off', does: 'next' },
  beats: [
    {
      at: (story) => (countCopies(story, story.at(190 * MS), 'y', ['milk']) >= 1 ? story.at(190 * MS) : null),
      say: 'y is a shopping cart with milk in it.',
      about: 'n2/data: milk',
    },
    {
      at: (story) => story.intervention('cut'),
      say: 'A network partition: c1 on one side, c2 and c3 on the other.',
      about: 'partition',
    },
    {
      at: (story) => firstNoteAt(story, 'writeDone', 'c2', 0, isBeforeHeal),
      say: '{node} adds bread to the cart and gets an OK.',
      about: '{node}/status: bread',
    },
    {
      at: (story) =>
        areBothWritesAcked(story) ? firstNoteAt(story, 'writeDone', 'c1', 0, isBeforeHeal) : null,
      say: 'On the other side, {node} adds eggs and also gets an OK. Neither client has seen the other’s change.',
      about: '{node}/status: eggs',
    },
    {
      at: (story) => story.intervention('heal'),
      say: 'The partition heals.',
      about: ['n2/data: eggs', 'n3/data: bread'],
    },
    {
      at: (story) => story.first('siblings', undefined, HEAL_US),
      say: '{node} now has {count} versions of the cart. The writes were concurrent, so it keeps both as siblings.',
      about: '{node}/data',
      why: 'Each version records which writes it has seen. Neither has seen the other, so dropping one would lose an acknowledged write.',
      show: 'log',
    },
    {
      at: (story) => firstNoteAt(story, 'merges', 'c3'),
      say: '{node} reads the cart and gets {count} versions. It writes back their union: {value}.',
      about: '{node}/status',
      why: 'Only the application knows how to combine two carts. Its new version has seen both siblings, so it replaces them.',
    },
    {
      at: (story) =>
        isUnion(cartRead(story)?.result) ? firstNoteAt(story, 'readDone', 'c3', 2_300 * MS) : null,
      say: '{node} reads {value}. No acknowledged write is lost.',
      about: '{node}/status: {value}',
    },
  ],
  predict: {
    at: (story) =>
      areBothWritesAcked(story) && hasDivergedAtHeal(story) && story.settings.conflicts === 'client'
        ? story.intervention('heal')
        : null,
    question: 'One side has a cart with eggs, the other one with bread. What will be in the cart in the end?',
    options: [
      {
        text: 'Bread: more replicas have it',
        feedback: 'Replicas do not vote. Neither version supersedes the other, however many copies it has.',
      },
      {
        text: 'Eggs, bread and milk',
        feedback: 'Both versions were kept until a client saw both, and carts can be merged.',
      },
      {
        text: 'Whichever was written last',
        feedback: 'That is “last write wins”, another setting. It would lose the eggs or the bread.',
      },
    ],
    answer: (story) => (isUnion(cartRead(story)?.result) ? 1 : null),
  },
  contrast,
}
