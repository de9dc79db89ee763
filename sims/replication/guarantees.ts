// The replication guarantees: what clients can rely on, and the underlying replica invariants. The observer checks them
// after every event. Some apply only under certain settings.

import { defineGuarantees } from '../../src/kit/index.ts'
import {
  whyLogsMayDiverge,
  whyNoSession,
  whyNotDurable,
  whyNotExactlyOnce,
  whyNotFresh,
} from './guaranteeLimits.ts'

export const invariants = defineGuarantees([
  {
    id: 'noLostWrite',
    title: 'No acknowledged write is lost',
    formal: 'Durability',
    statement: 'a write acknowledged to its client is in the log of every later primary.',
    paper: 'Alsberg and Day 1976; Lamport, Malkhi and Zhou 2009',
    fields: ['operation', 'write', 'primary', 'index?'],
    broken: 'The acknowledged write {write} is lost: {primary} does not have it',
    unless: whyNotDurable,
    prevents: ['lostWrites'],
  },
  {
    id: 'freshReads',
    title: 'No stale reads',
    formal: 'Linearizable reads',
    statement: 'a read returns nothing older than any answer that a client got before the read began.',
    paper: 'Budhiraja et al. 1993, Pb4; van Renesse and Schneider 2004, §2',
    fields: ['operation', 'key', 'value', 'seenValue'],
    broken: 'A read of {key} returned {value}, although {seenValue} had already been acknowledged or read',
    unless: whyNotFresh,
  },
  {
    id: 'onePrimary',
    title: 'One primary at a time',
    formal: 'Pb1',
    statement: 'at any time at most one replica acts as primary, and none acts in an epoch that is over.',
    paper: 'Budhiraja et al. 1993, Pb1',
    fields: ['replica', 'epoch', 'primary', 'latestEpoch'],
    broken:
      '{replica} still acts as primary in epoch {epoch}, although {primary} has been the primary since epoch {latestEpoch}',
  },
  {
    id: 'updatePropagation',
    title: 'No replica is ahead of the node it copies from',
    formal: 'Update Propagation',
    statement: 'the log of a replica is a prefix of the log that it copies from.',
    paper: 'van Renesse and Schneider 2004, §3',
    fields: ['replica', 'index', 'from'],
    broken:
      '{replica} copies the log of {from}, but has an entry that {from} does not have at position {index}',
  },
  {
    id: 'replicasAgree',
    title: 'All replicas commit the same log',
    formal: 'Agreement',
    statement: 'no two replicas commit different entries at the same index.',
    paper: 'Lamport, Malkhi and Zhou 2009',
    fields: ['replica', 'index', 'write', 'otherWrite'],
    broken:
      '{replica} committed a write at log position {index}, where a different write had already been committed',
    unless: whyLogsMayDiverge,
    prevents: ['lostWrites'],
  },
  {
    id: 'exactlyOnce',
    title: 'Each request takes effect once',
    formal: 'Exactly once',
    statement: 'no replica executes two log entries with the same client and idempotency key.',
    paper: 'Budhiraja et al. 1993, Pb4',
    fields: ['replica', 'client', 'sequenceNum', 'index'],
    broken: '{replica} executed a request from {client} a second time',
    unless: whyNotExactlyOnce,
  },
  {
    id: 'readYourWrites',
    title: 'Clients read their own writes',
    formal: 'Read your writes',
    statement: 'a read shows the reader’s own acknowledged writes, or something newer.',
    paper: 'Terry et al. 1994, “Session Guarantees for Weakly Consistent Replicated Data”',
    fields: ['client', 'key', 'value', 'seenValue'],
    broken: '{client} read {key} and got {value}, although it had written {seenValue} itself',
    unless: whyNoSession,
  },
  {
    id: 'monotonicReads',
    title: 'Reads do not go back in time',
    formal: 'Monotonic reads',
    statement: 'a later read of a client never returns an older value.',
    paper: 'Terry et al. 1994, “Session Guarantees for Weakly Consistent Replicated Data”',
    fields: ['client', 'key', 'value', 'seenValue'],
    broken: '{client} read {key} and got {value}, although it had seen {seenValue} before',
    unless: whyNoSession,
  },
])
