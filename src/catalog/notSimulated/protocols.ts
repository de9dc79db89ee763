// Interview terms that Netsplit defines but does not simulate: distributed protocols.

import type { Topic } from '../../kit/catalog/catalog.ts'

export const protocols: Topic = {
  title: 'More on distributed protocols',
  order: 1020,
  terms: [
    {
      names: 'TrueTime',
      says: 'Spanner’s clock API, which returns an interval containing the true time. Commits wait out that uncertainty, so timestamps follow real-time order.',
      also: 'commit wait, atomic clock, external consistency',
    },
    {
      names: 'hybrid logical clock',
      says: 'A timestamp that combines physical time with a logical counter. It respects causality while staying close to the wall clock.',
      also: 'HLC',
    },
    {
      names: 'Byzantine fault tolerance, BFT',
      says: 'Reaching agreement although some nodes lie or behave arbitrarily. Protocols such as PBFT need 3f + 1 nodes to tolerate f such nodes.',
      also: 'PBFT, Byzantine generals, Byzantine fault, Byzantine failure, blockchain',
    },
    {
      names: 'FLP impossibility',
      says: 'In a fully asynchronous system, no deterministic consensus protocol can guarantee termination if even one node may crash. Practical protocols rely on timeouts for progress.',
      also: 'FLP',
    },
    {
      names: 'ZAB',
      says: 'ZooKeeper’s atomic broadcast protocol. As in Raft, an elected leader orders all writes and commits each one after a majority acknowledges it.',
      also: 'ZooKeeper atomic broadcast',
    },
    {
      names: 'operational transformation',
      says: 'A technique for collaborative editing that adjusts each edit against concurrent ones, usually in an order chosen by a central server.',
      also: 'OT, collaborative editing, Google Docs',
    },
    {
      names: 'distributed snapshot',
      says: 'A consistent record of all nodes’ states and the messages in flight. The Chandy-Lamport algorithm takes one by sending markers along every channel.',
      also: 'Chandy-Lamport',
    },
    {
      names: 'phi accrual failure detector',
      says: 'A failure detector that derives a level of suspicion from past heartbeat intervals, instead of using a fixed timeout.',
      also: 'phi accrual',
    },
    {
      names: 'distributed hash table, DHT',
      says: 'A peer-to-peer key lookup in which each node knows only a few others, and a request takes a logarithmic number of hops.',
      also: 'Chord, Kademlia, peer-to-peer, P2P',
    },
  ],
}
