// The shopping cart of the Dynamo paper, §4.4: merging siblings by union brings a removed item back.

import { by, count, guaranteesHold, heal, MS, read, tell } from '../../../src/kit/index.ts'
import { CART } from '../protocol/writes.ts'
import type { Story } from '../system.ts'
import { ending } from './cartEnding.ts'
import {
  atIntervention,
  defineLesson,
  firstChangeNote,
  firstReplyNote,
  forVariant,
  ifRegionsHold,
  laterMoment,
  onlyWithResolution,
  partition,
  usesResolution,
} from './shared.ts'

const added = (story: Story) => ifRegionsHold(story, story.first('applies', by('US')), CART, 'tea')
const removed = (story: Story) =>
  added(story) && ifRegionsHold(story, firstReplyNote(story, 'Alice', 'remove tea'), CART, 'empty', 'tea')
const diverged = (story: Story) =>
  removed(story) && ifRegionsHold(story, firstReplyNote(story, 'Bob', 'add jam'), CART, 'empty', 'jam+tea')
export const readAs = (story: Story, items: string) =>
  diverged(story) && firstReplyNote(story, 'Alice', 'read cart', items)

const united = (story: Story) =>
  diverged(story) &&
  ifRegionsHold(
    story,
    laterMoment(story.first('unites', by('EU')), story.first('unites', by('US'))),
    CART,
    'jam+tea',
  )

const merged = (story: Story) =>
  diverged(story) &&
  ifRegionsHold(
    story,
    laterMoment(
      firstChangeNote(story, 'EU', 'merges', 'add jam'),
      firstChangeNote(story, 'US', 'merges', 'remove tea'),
    ),
    CART,
    'jam',
  )

export const cart = defineLesson('cart', {
  title: 'Why is the deleted item back in the cart?',
  blurb:
    'Alice removes an item while Bob adds another. Merging their carts loses no write, but it undoes the removal.',
  question: 'How do you merge two carts without undoing a removal?',
  learnt:
    'Merging concurrent versions by union keeps every add but forgets removals, so deleted items can come back.',
  after: 'multileader/concurrent',

  settings: { resolution: 'siblings', workload: 'cart' },
  interventions: [
    tell('add-tea', 20, 'Alice', { name: 'add', value: 'tea' }),
    partition(200),
    tell('remove-tea', 300, 'Alice', { name: 'remove', value: 'tea' }),
    tell('add-jam', 500, 'Bob', { name: 'add', value: 'jam' }),
    heal('heal', 900, 'partition'),
    read('read', 1_250, 'Alice', CART),
  ],
  durationUs: 1_400 * MS,
  beats: [
    ...onlyWithResolution('siblings', [
      {
        at: (story) => story.at(0),
        say: 'Alice and Bob share a cart. If two versions of it conflict, the store takes their union.',
        about: ['EU/cart', 'US/cart'],
        why: 'Last write wins would drop one shopper’s changes, and a dropped item is a lost sale. A union keeps the items of both versions.',
        source: 'Dynamo paper, §4.4',
      },
      {
        at: added,
        say: 'Alice adds tea, and EU replicates the whole cart. Its version vector counts the writes seen from [EU, US].',
        about: ['EU>US: cart=tea', 'US/latest writes: [1,0]'],
        why: 'One counter per region shows what a version has seen. A version replaces another only if it is at least as high in every position.',
      },
      {
        at: (story) => atIntervention(story, 'partition'),
        say: 'A partition separates the regions. Both keep accepting writes.',
        about: 'partition',
        why: 'Each region has its own leader, and needs no other to confirm a write. The shop stays open, but the carts can diverge.',
      },
      {
        at: removed,
        say: 'Alice removes the tea, but US does not hear about it.',
        about: ['EU/cart: empty', 'US/cart: tea'],
        why: 'EU stores a new version of the whole cart. The partition drops the message that carries it.',
      },
      {
        at: diverged,
        say: 'Bob adds jam to the cart in US, which still contains the tea.',
        about: ['US/cart: jam+tea', 'EU/cart: empty'],
        why: 'US builds the new version from the cart that it has. Its vector, [1,1], shows that it has not seen EU’s second write.',
      },
      {
        at: united,
        showsAnswer: true,
        say: 'The partition heals. Neither cart has seen the other: they are concurrent. Each region takes their union, which includes the tea.',
        about: ['EU/latest writes: empty', 'EU/cart: jam+tea', 'US/cart: jam+tea'],
        why: '[2,0] and [1,1] are each ahead in one position, so neither replaces the other. Such versions are called siblings, and must be merged.',
      },
      {
        at: (story) => united(story) && readAs(story, 'jam+tea'),
        say: 'Alice opens the cart and finds the item that she removed.',
        about: 'EU>Alice: jam+tea',
        why: 'The merge saw tea in one cart and not in the other. It cannot tell whether Bob added it or Alice removed it.',
      },
    ]),
    ...forVariant(
      onlyWithResolution('crdt', [
        {
          at: added,
          say: 'An observed-remove set (OR-set) replicates operations, and gives each add a unique tag.',
          about: ['EU>US: add tea', 'US/latest writes: EU #1'],
          why: 'The tag, EU #1, identifies this particular add. A later removal can then say exactly what it undoes.',
        },
        {
          at: removed,
          say: 'During the partition, Alice’s removal covers the tags that EU has observed: here, her own add of tea.',
          about: 'EU/latest writes: remove tea (EU #1)',
          why: 'The removal is now recorded as an operation. Before, it was only an absence from the cart.',
        },
        {
          at: diverged,
          say: 'Bob’s write says only “add jam”. It does not add the tea again.',
          about: 'US/latest writes: add jam',
          why: 'An operation carries only what the user changed. The tea in US still has its original tag.',
        },
        {
          at: merged,
          say: 'After the partition, each region applies the other’s operation, and both reach the same cart.',
          about: ['EU/cart: jam', 'US/cart: jam'],
          why: 'Concurrent operations on a CRDT give the same result in either order. The regions therefore agree without coordinating.',
        },
        {
          at: (story) => merged(story) && readAs(story, 'jam'),
          say: 'Alice finds only the jam.',
          about: 'EU>Alice: jam',
          why: 'The only add of tea has been removed, and the add of jam has not. The price is the tags, which the store must keep alongside the items.',
        },
      ]),
    ),
  ],
  predict: {
    at: diverged,
    question: 'What will the cart contain after the partition heals?',
    options: [
      {
        text: 'Only jam',
        feedback: 'That is what both intended, but an empty cart does not record that tea was removed.',
      },
      {
        text: 'Jam and tea',
        feedback: 'Bob’s version still contains the tea, and a union keeps everything in either version.',
      },
      { text: 'Nothing', feedback: 'Neither version replaces the other, so Bob’s jam is kept.' },
    ],
    answer: (story) => (usesResolution(story, 'siblings') && united(story) ? 1 : null),
  },
  contrast: {
    say: 'Now the cart is a conflict-free replicated data type (CRDT)',
    about: ['EU/cart', 'US/cart'],
    why: 'The union failed because a cart’s contents do not say what changed. A CRDT is a data structure that keeps enough history to merge concurrent changes automatically.',
    change: { settings: { resolution: 'crdt' } },
    claims: [
      guaranteesHold,
      {
        text: 'The tea stays removed',
        about: 'EU/cart: jam',
        why: 'The only add of tea has been removed, and the add of jam has not. The price is the tags, which the store must keep alongside the items.',
        holds: (story) => readAs(story, 'jam') !== null,
      },
    ],
    tradeoff: {
      title: 'A union forgets removals. A CRDT merges them too.',
      sides: [
        {
          name: 'Union of carts',
          chooseWhen: 'The store treats values as opaque, and a returning item does little harm.',
          systems: 'Amazon’s Dynamo (2007)',
        },
        {
          name: 'Observed-remove set',
          chooseWhen: 'Removals matter, your data fits a CRDT, and you can store a tag per item.',
          systems: 'Riak sets',
        },
      ],
      pictureAt: (story) => (united(story) ?? merged(story))?.row ?? null,
      rows: [(_, { details }) => count('Removed items that returned', details.resurrectedItems ?? null)],
    },
  },
  ending,
})
