// The guarantees of the quorum store. Each applies to operations that were served by a full quorum of the N home
// replicas. `unless` identifies the setting under which a guarantee does not apply, so that the UI does not claim that
// the guarantee holds.

import { defineGuarantees } from '../../src/kit/index.ts'
import type { QuorumSettings } from './settings.ts'

export const invariants = defineGuarantees([
  {
    id: 'freshReads',
    title: 'Reads return the latest acknowledged write',
    formal: 'Regular register',
    statement:
      'with R + W > N, a read that begins after a write was acknowledged returns that write or a newer one.',
    paper: 'Gifford 1979; Dynamo §4.5',
    fields: ['key', 'value', 'write', 'agoUs'],
    broken:
      'A read of {key} returned {value}, although the value {write} had been acknowledged {agoUs:ms} before',
    unless: (settings: QuorumSettings) => (quorumsOverlap(settings) ? null : 'R+W is not more than N'),
  },
  {
    id: 'noInversion',
    title: 'A later read never returns an older value',
    formal: 'Atomic register',
    statement:
      'a read that begins after another has ended returns nothing older, if reads write back and R+W > N.',
    paper: 'Attiya, Bar-Noy and Dolev 1995',
    fields: ['key', 'value', 'other', 'client'],
    broken: 'A read of {key} returned {value}, after {client} had read {other}',
    unless: (settings: QuorumSettings) => {
      if (!settings.writeBack) return 'reads do not write back'
      return quorumsOverlap(settings) ? null : 'R+W is not more than N'
    },
  },
  {
    id: 'strictQuorums',
    title: 'Every response has a quorum',
    formal: 'Strict quorums',
    statement: 'an operation is answered only if as many home replicas took part as it requires.',
    paper: 'Gifford 1979; Dynamo §4.5',
    fields: ['client', 'need', 'copies', 'key'],
    broken: '{client} required {need} of the {copies} replicas of {key}, and was answered with fewer',
    unless: (settings: QuorumSettings) =>
      settings.whenCutOff === 'refuse' ? null : 'fallback nodes may count, except at strict levels',
  },
  {
    id: 'onCopies',
    title: 'An acknowledged write is on enough replicas',
    formal:
      'A write, or a read that writes back, ends when W of the N home replicas have the value. Hints do not count.',
    paper: 'Dynamo §4.5, §4.6; Attiya, Bar-Noy and Dolev 1995',
    fields: ['client', 'write', 'count', 'need'],
    broken: '{write} was confirmed to {client} while it was on only {count} of the {need} required replicas',
  },
  {
    id: 'noLostWrite',
    title: 'No acknowledged write is lost',
    formal: 'Durability',
    statement:
      'only a write that knew of it replaces an acknowledged write. Under last write wins, one of two concurrent writes may be dropped.',
    paper: 'Dynamo §4.4, §4.6',
    fields: ['write', 'other', 'operation'],
    broken: 'The acknowledged write {write} is lost: the replicas now have {other}',
    unless: (settings: QuorumSettings) => {
      const { conflicts, whenCutOff } = settings
      if (conflicts !== 'lww') return null
      if (whenCutOff === 'answer') return 'last write wins also drops writes across a partition'
      return quorumsOverlap(settings) ? null : 'last write wins, and R+W is not more than N'
    },
  },
  {
    id: 'forwardOnly',
    title: 'A replica never returns to an older version',
    formal: 'Monotone copies',
    statement: 'a node replaces a version only with a newer one.',
    paper: 'Dynamo §4.4',
    fields: ['replica', 'key', 'value', 'other'],
    broken: '{replica} replaced {key}={value} with {key}={other}, which is not newer',
  },
  {
    id: 'trueSiblings',
    title: 'Siblings are real conflicts',
    formal: 'Causality',
    statement: 'two writes are siblings only if neither writer could have seen the other write.',
    paper: 'Dynamo §4.4',
    fields: ['replica', 'key', 'value', 'other'],
    broken:
      '{replica} keeps {value} and {other} as siblings of {key}, although the second writer had seen the first value',
    unless: (settings: QuorumSettings) =>
      settings.conflicts === 'lww' ? 'with last write wins there are none' : null,
  },
  {
    id: 'repairs',
    title: 'Reads repair stale replicas',
    formal: 'Read repair',
    statement: 'without faults, every replica soon has the value that a read returned.',
    paper: 'Dynamo §5',
    fields: ['replica', 'key', 'value', 'latest'],
    broken: '{replica} still has {key}={value}, although a read has returned {latest}',
    unless: (settings: QuorumSettings) => (settings.asks === 'all' ? null : 'a read asks only some replicas'),
  },
  {
    id: 'converges',
    title: 'Replicas eventually converge',
    formal: 'Eventual consistency',
    statement: 'some time after the last fault, every acknowledged write is on all N replicas.',
    paper: 'Dynamo §4.7',
    fields: ['replica', 'key', 'value', 'latest'],
    broken:
      '{replica} still has {key}={value}, although {latest} was acknowledged and there was no fault since',
    unless: (settings: QuorumSettings) => (settings.exchangeEveryUs === 0 ? 'anti-entropy is off' : null),
  },
])

function quorumsOverlap(settings: QuorumSettings): boolean {
  const { n, r, w } = settings
  return Math.min(r, n) + Math.min(w, n) > n
}
