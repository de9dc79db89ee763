// The guarantees of distributed transactions. AC1 to AC5 are the atomic commitment properties, as defined and named by
// Bernstein, Hadzilacos and Goodman.

import { defineGuarantees } from '../../src/kit/index.ts'
import { isSagaIn } from './protocol/state.ts'
import type { TransactionSettings } from './settings.ts'

const AC = 'Bernstein, Hadzilacos and Goodman, §7.3'

const isSaga = (settings: TransactionSettings) => isSagaIn(settings)
const onlyTwoPhase = (settings: TransactionSettings) =>
  isSaga(settings) ? 'a saga commits each step separately' : null
const onlySaga = (settings: TransactionSettings) => (isSaga(settings) ? null : 'this protocol is not a saga')
const onlyPaxos = (settings: TransactionSettings) =>
  settings.protocol === 'paxosCommit' ? null : 'only Paxos Commit has acceptors'
const unlessThreePhase = (settings: TransactionSettings) =>
  settings.protocol === 'threePhase' ? 'three-phase commit needs bounded delays and no partitions' : null
const unlessLossy = (settings: TransactionSettings) =>
  settings.lossProbability > 0 ? 'messages get lost' : null

export const invariants = defineGuarantees([
  {
    id: 'ac1',
    title: 'All participants agree',
    formal: 'AC1',
    statement: 'All processes that reach a decision reach the same one.',
    paper: AC,
    fields: ['tx', 'site', 'outcome', 'other'],
    broken: '{tx} has two outcomes, commit and abort: {site} decided to {outcome} it, but {other} did not',
    unless: (settings: TransactionSettings) => onlyTwoPhase(settings) ?? unlessThreePhase(settings),
  },
  {
    id: 'ac2',
    title: 'No decision is reversed',
    formal: 'AC2',
    statement: 'A process cannot reverse its decision after it has reached one.',
    paper: AC,
    fields: ['site', 'tx', 'before', 'outcome'],
    broken: '{site} decided {before} for {tx}, and later {outcome}',
    unless: onlyTwoPhase,
  },
  {
    id: 'ac3',
    title: 'Commit only if all voted yes',
    formal: 'AC3',
    statement: 'The commit decision can only be reached if all processes voted yes.',
    paper: AC,
    fields: ['tx', 'site', 'missing'],
    broken: '{site} committed {tx}, although {missing} never voted yes',
    unless: onlyTwoPhase,
  },
  {
    id: 'ac4',
    title: 'Without failures, it commits',
    formal: 'AC4',
    statement: 'If there are no failures and all processes voted yes, then the decision is to commit.',
    paper: AC,
    fields: ['tx'],
    broken: '{tx} was aborted, although there was no failure and all voted yes',
    unless: (settings: TransactionSettings) => onlyTwoPhase(settings) ?? unlessLossy(settings),
  },
  {
    id: 'ac5',
    title: 'Every participant learns the outcome',
    formal: 'AC5',
    statement:
      'If all failures are repaired and no new ones occur for long enough, all processes reach a decision.',
    paper: AC,
    fields: ['site', 'tx'],
    broken: '{site} still does not know the outcome of {tx}, long after the last fault',
    unless: (settings: TransactionSettings) => onlyTwoPhase(settings) ?? unlessLossy(settings),
  },
  {
    id: 'oneValue',
    title: 'One vote is chosen for each participant',
    formal: 'Consistency of Paxos',
    statement: 'in one instance no two different values are ever chosen.',
    paper: 'Gray and Lamport 2006, §4',
    fields: ['tx', 'site', 'before', 'vote'],
    broken: 'In {tx}, a majority chose “{before}” for {site}, and another majority later chose “{vote}”',
    unless: onlyPaxos,
  },
  {
    id: 'promiseKept',
    title: 'An acceptor keeps its promise',
    formal: 'Phase 1b',
    statement: 'an acceptor that has promised a ballot takes part in no lower one, even after a crash.',
    paper: 'Gray and Lamport 2006, §4',
    fields: ['site', 'tx', 'ballot', 'kept'],
    broken: '{site} had promised ballot {ballot} of {tx}, and now has the lower ballot {kept}',
    unless: onlyPaxos,
  },
  {
    id: 'onlyChosen',
    title: 'Commit only chosen votes',
    formal:
      'A leader decides to commit only if in every instance a majority of acceptors has Prepared on disk, in one ballot.',
    paper: 'Gray and Lamport 2006, §4',
    fields: ['tx', 'site', 'missing'],
    broken: '{site} committed {tx} before a yes was chosen for {missing}',
    unless: onlyPaxos,
  },
  {
    id: 'serializable',
    title: 'Transactions are serializable',
    formal: 'Serializability',
    statement:
      'what committed transactions read and wrote equals the result of running them one after the other (no G0, G1, G-single, G2).',
    paper: 'Papadimitriou 1979; Adya 1999',
    fields: ['anomaly', 'tx', 'other', 'key'],
    broken: '{tx} and {other} are not serializable: no serial order explains what they read and wrote',
    unless: (settings: TransactionSettings) =>
      isSaga(settings) ? 'others can read and write between two steps of a saga' : null,
  },
  {
    id: 'oneTotal',
    title: 'Every audit finds the same total',
    formal: 'Serializability, seen by an audit',
    statement: 'a transaction that reads all accounts adds up to the same total every time.',
    paper: 'Papadimitriou 1979',
    fields: ['client', 'total', 'expected'],
    broken: '{client}’s audit found a total of {total} instead of {expected}',
    unless: (settings: TransactionSettings) =>
      isSaga(settings) ? 'a saga guarantees it only at its end' : unlessThreePhase(settings),
  },
  {
    id: 'onceOnly',
    title: 'Each request takes effect once',
    formal: 'Idempotence',
    statement: 'of the transactions that carry one request at most one commits.',
    paper: 'Helland 2007',
    fields: ['request', 'site', 'other', 'tx'],
    broken: '{request} took effect twice at {site}',
  },
  {
    id: 'notOversold',
    title: 'Nothing is oversold',
    formal: 'With n items in stock, at most n orders are confirmed.',
    paper: 'Helland 2007',
    fields: ['client', 'items'],
    broken: '{client}’s order was confirmed, but all {items} items were already sold',
  },
  {
    id: 'wholeOrUndone',
    title: 'A saga completes, or is fully undone',
    formal: 'A saga runs as T1 … Tn, or as T1 … Tj Cj … C1',
    statement: 'when it ends, either every step is in effect or none.',
    paper: 'Garcia-Molina and Salem 1987',
    fields: ['tx', 'name'],
    broken: 'Saga {tx} ended with a step that was applied or compensated the wrong number of times',
    unless: onlySaga,
  },
  {
    id: 'inReverse',
    title: 'Later steps are fully undone first',
    formal: 'Compensations run in the reverse order of their steps',
    statement: 'Cj before Cj-1.',
    paper: 'Garcia-Molina and Salem 1987',
    fields: ['tx', 'name', 'later'],
    broken: 'Saga {tx} compensated an earlier step although step {later} was not fully undone',
    unless: onlySaga,
  },
  {
    id: 'totalAtEnd',
    title: 'No money is lost or created',
    formal: 'Conservation',
    statement: 'when no transaction is running, the sum of all accounts, cards and the shop is unchanged.',
    paper: 'Helland 2007',
    fields: ['total', 'expected'],
    broken:
      'After the system has settled, all balances, including those that no audit reads, add up to {total} instead of {expected}',
  },
  {
    id: 'chargedOnce',
    title: 'Charged at most once',
    formal: 'Idempotence',
    statement: 'of the charges that a provider makes for one order, at most one remains.',
    paper: 'Helland 2007',
    fields: ['card', 'request', 'before', 'key'],
    broken: '{card} was charged twice for {request}: as {before}, and as {key}',
  },
  {
    id: 'chargesMatch',
    title: 'Charges match the ledger',
    formal: 'Reconciliation',
    statement:
      'when no transaction is running, the ledger agrees with what the payment provider has charged or reserved.',
    paper: 'Helland 2007',
    fields: ['card', 'amount', 'booked'],
    broken: '{card} was charged {amount}, but the ledger shows {booked}, and no reconciliation is pending',
  },
])
