// The guarantees of multi-leader replication, and the rules that can be disabled to break them.

import { defineGuarantees, defineRules } from '../../src/kit/index.ts'
import { isLastWriteWins } from './protocol/resolution.ts'
import type { MultiLeaderSettings } from './settings.ts'

const CRDTS = 'Shapiro et al. 2011'
const CLOCKS = 'Lamport 1978'
const CAUSAL = 'Birman, Schiper and Stephenson 1991'
const EPIDEMICS = 'Demers et al. 1987'
const DYNAMO = 'DeCandia et al. 2007'
const DURABILITY = 'Gray and Reuter, ch. 1'

export const invariants = defineGuarantees([
  {
    id: 'convergence',
    title: 'Regions with the same writes hold the same data',
    formal: 'Strong eventual consistency',
    paper: CRDTS,
    fields: ['region', 'value', 'peer', 'other'],
    broken: '{region} holds {value} and {peer} holds {other}, although their version vectors are equal',
  },
  {
    id: 'eventualDelivery',
    title: 'Once faults end, every region catches up',
    formal: 'Eventual delivery',
    paper: EPIDEMICS,
    fields: ['region', 'count', 'waitedUs'],
    broken:
      '{region} is still missing at least {count:entries} from other logs after {waitedUs:ms} or more without a fault',
  },
  {
    id: 'causalOrder',
    title: 'Writes are applied in causal order',
    formal: 'Causal delivery',
    paper: CAUSAL,
    fields: ['region', 'change'],
    broken: '{region} applies “{change}” without an earlier write that it depends on',
  },
  {
    id: 'clockCondition',
    title: 'A write has a higher Lamport time than its causes',
    formal: 'Clock condition',
    paper: CLOCKS,
    fields: ['region', 'change', 'lamport', 'highest'],
    broken:
      '{region} gives “{change}” Lamport time {lamport}, although it has seen a write with time {highest}',
  },
  {
    id: 'durability',
    title: 'A restart keeps acknowledged writes',
    formal: 'Local durability',
    paper: DURABILITY,
    fields: ['region'],
    broken: 'The log of {region} is missing a write that it acknowledged',
  },
  {
    id: 'keepsSiblings',
    title: 'Concurrent versions are kept until a write replaces them',
    formal: 'Conflict detection',
    paper: DYNAMO,
    fields: ['change'],
    broken: '“{change}” was dropped in favor of a write that had not seen it',
    unless: (settings: MultiLeaderSettings) =>
      isLastWriteWins(settings.resolution) ? 'last write wins keeps only one version' : null,
  },
  {
    id: 'noOverdraft',
    title: 'The account is never overdrawn',
    formal: 'Non-negative balance',
    paper: 'Bailis et al. 2014',
    fields: ['value'],
    broken: 'The approved withdrawals take the account to {value}',
    unless(settings: MultiLeaderSettings) {
      const { withdrawals, resolution } = settings
      if (withdrawals === 'local') return 'each region approves withdrawals on its own'
      return resolution === 'crdt' ? null : 'a concurrent deposit can overwrite a withdrawal'
    },
  },
])

export const rules = defineRules([
  {
    id: 'noTieBreak',
    title: 'Keeps its own version when timestamps tie',
    help: 'Concurrent writes often have the same Lamport time. Without a tie-break, each region keeps the one that it saw first.',
    breaks: 'convergence',
    paper: CLOCKS,
  },
  {
    id: 'appliesDuplicates',
    title: 'Applies a replicated write twice',
    help: 'The operations of a counter commute, but they are not idempotent. A retransmitted deposit counts twice.',
    breaks: 'convergence',
    paper: CRDTS,
  },
  {
    id: 'noAntiEntropy',
    title: 'Never repairs missed writes',
    help: 'Each write is sent once. A region that misses one cannot apply any write that depends on it.',
    breaks: 'eventualDelivery',
    paper: EPIDEMICS,
  },
  {
    id: 'ignoresCausalOrder',
    title: 'Applies writes in the order of arrival',
    help: 'A remove can then overtake the add that it was meant to undo.',
    breaks: 'causalOrder',
    paper: CAUSAL,
  },
  {
    id: 'lamportIgnoresPeers',
    title: 'Does not advance its Lamport clock on receipt',
    help: 'The clock counts only local writes, so a quiet region stamps new writes lower than those that it has seen.',
    breaks: 'clockCondition',
    paper: CLOCKS,
  },
  {
    id: 'acksBeforeSync',
    title: 'Acknowledges a write before the disk sync',
    help: 'No other region has the write yet, so a crash at that moment loses it.',
    breaks: 'durability',
    paper: DURABILITY,
  },
  {
    id: 'dropsSiblings',
    title: 'Replaces versions without comparing vectors',
    help: 'The latest write to arrive replaces every version, including those that it has not seen.',
    breaks: 'keepsSiblings',
    paper: DYNAMO,
  },
])
