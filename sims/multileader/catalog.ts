// This system's entries on the Learn page and in the glossary.

import type { Catalog } from '../../src/kit/catalog/index.ts'

export const catalog: Catalog = {
  chapter: 'Replication and quorums',
  topic: {
    title: 'Multi-leader and CRDTs',
    order: 35,
  },
  termStories: {
    conflict: ['multileader/concurrent', 'multileader/cart'],
    'last-write-wins': ['multileader/intro', 'multileader/concurrent'],
    'clock-skew': ['multileader/intro'],
    'causal-order': ['multileader/concurrent'],
  },
  glossary: [
    {
      title: 'Multi-leader replication and logical clocks',
      order: 55,
      terms: [
        {
          names: 'multi-leader replication',
          says: 'Several nodes, often one per region, accept writes and replicate them asynchronously. Writes are fast and survive partitions, but they can conflict.',
          also: 'multi-leader, multi-master, multi-primary, active-active, home region',
          stories: 'multileader: intro, concurrent, cart, balance',
        },
        {
          names: 'multi-region',
          says: 'Replicas in several geographic regions. The system can survive the loss of a region, but every round trip between regions is slow.',
          also: 'geo-replication, cross-region, multi-datacenter',
          stories: 'multileader: intro, balance; replication: latency',
        },
        {
          names: 'Lamport clock',
          says: 'A counter that moves past every timestamp that its node sees. Causes get lower timestamps than their effects, but concurrency is not detectable.',
          also: 'Lamport timestamp, logical clock, logical time',
          stories: 'multileader: intro, concurrent',
        },
        {
          names: 'vector clock',
          says: 'One counter per node. Comparing two vectors shows whether one event happened before the other, or whether they are concurrent.',
          also: 'vector timestamp, vclock',
          stories: 'multileader: concurrent',
        },
        {
          names: 'version vector',
          says: 'A vector clock that counts only updates. Stored with a value, it shows whether another version replaces that value or conflicts with it.',
          also: 'dotted version vector, causal context',
          stories: 'multileader: concurrent, cart',
        },
        {
          names: 'CRDT',
          says: 'A conflict-free replicated data type: replicas accept updates independently and always merge to the same value. It cannot enforce limits such as a minimum balance.',
          also: 'conflict-free replicated data type, PN-counter, G-counter, strong eventual consistency',
          stories: 'multileader: cart, balance',
        },
        {
          names: 'observed-remove set, OR-set',
          says: 'A set CRDT that tags each add. A remove deletes only the tags that it has seen, so a concurrent add wins.',
          also: 'add-wins set, resurrected item',
          stories: 'multileader: cart',
        },
      ],
    },
  ],
  families: [
    {
      id: 'multileader/merge',
      title: 'Conflict resolution',
      lessons: ['multileader/intro', 'multileader/cart'],
    },
  ],
}
