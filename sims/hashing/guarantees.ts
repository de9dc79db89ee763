// The store's guarantees and their descriptions. The observer checks them after every event.

import { defineGuarantees } from '../../src/kit/index.ts'
import { whyNoLoadLimit, whyNotApart, whyNotFair, whyNotFresh, whyNotLeast } from './guaranteeLimits.ts'

export const invariants = defineGuarantees([
  {
    id: 'noLostWrite',
    title: 'No acknowledged write is lost',
    formal: 'Durability',
    statement:
      'an acknowledged write, or a newer one, is on some disk, unless every disk that had it was lost.',
    paper: 'Dynamo, SOSP 2007, §4.3',
    fields: ['write', 'holders'],
    broken: 'The acknowledged write {write} was on {holders:nodes}, and now no node has it',
  },
  {
    id: 'freshReads',
    title: 'No stale reads',
    formal: 'Regular reads',
    statement:
      'where reads and writes overlap (r + w > n), a read returns nothing older than any answer that a client got before the read began.',
    paper: 'Dynamo, SOSP 2007, §4.5; Lamport 1986, regular registers',
    fields: ['key', 'value', 'seen'],
    broken: 'A read of {key} returned {value:reason}, although {seen} had already been acknowledged or read',
    unless: whyNotFresh,
  },
  {
    id: 'oneOwner',
    title: 'Every key has one owner',
    formal: 'One cluster map per number',
    statement: 'nodes with the same map number agree on the owner of every key.',
    paper: 'Vertical Paxos, PODC 2009, §3',
    fields: ['epoch', 'member'],
    broken: 'Cluster map {epoch} of {member} differs from the map {epoch} that was published first',
  },
  {
    id: 'leastMoved',
    title: 'No key moves between unchanged nodes',
    formal: 'Minimal movement',
    statement: 'when nodes join, leave or change their weight, no key moves between two unchanged nodes.',
    paper: 'Karger et al., STOC 1997, monotonicity',
    fields: ['key', 'from', 'to'],
    broken: '{key} moves from {from} to {to}, although both are unchanged',
    unless: whyNotLeast,
    prevents: [],
  },
  {
    id: 'fairShares',
    title: 'No node owns twice its fair share',
    formal: 'Balance',
    statement: 'with at least 64 virtual nodes each, no node owns more than twice its share of the ring.',
    paper: 'Karger et al., STOC 1997, balance',
    fields: ['member', 'percent', 'fairPercent'],
    broken: '{member} owns {percent} % of the ring, and its fair share is {fairPercent} %',
    unless: whyNotFair,
    prevents: [],
  },
  {
    id: 'loadBound',
    title: 'No node exceeds its load limit',
    formal: 'Bounded loads',
    statement: 'no node holds more than (1 + ε) times its share, rounded up to a whole partition.',
    paper: 'Mirrokni et al., SODA 2018',
    fields: ['member', 'count', 'limit'],
    broken: '{member} has {count} partitions, and its limit is {limit}',
    unless: whyNoLoadLimit,
    prevents: [],
  },
  {
    id: 'apart',
    title: 'Replicas are in different failure domains',
    formal: 'Spread',
    statement:
      'the replicas of a key are on different hosts or in different zones, as long as there are enough.',
    paper: 'Dynamo, SOSP 2007, §4.6',
    fields: ['key', 'domains'],
    broken: 'Replicas of {key} that should be in different failure domains are on {domains}',
    unless: whyNotApart,
    prevents: [],
  },
])
