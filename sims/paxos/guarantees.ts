// The guarantees of Paxos, and the rules that can be disabled. Section numbers refer to Lamport 2001, "Paxos Made
// Simple".

import { defineGuarantees, defineRules } from '../../src/kit/index.ts'

export const invariants = defineGuarantees([
  {
    id: 'agreement',
    title: 'Only one value is chosen',
    formal: 'Agreement',
    paper: 'Lamport 2001, §2.1',
    fields: ['key', 'first', 'second'],
    broken: '{key}={second} was chosen although {key}={first} had already been chosen',
  },
  {
    id: 'validity',
    title: 'Only a proposed value is chosen',
    formal: 'Validity',
    paper: 'Lamport 2001, §2.1',
    fields: ['key', 'value'],
    broken: '{key}={value} was chosen although no client proposed it',
  },
  {
    id: 'freshReads',
    title: 'Reads see acknowledged values',
    formal: 'Linearizable reads',
    paper: 'Lamport 2001, §2.3',
    fields: ['client', 'key', 'value'],
    broken: '{client} found {key} empty after a client had been told {key}={value}',
  },
])

export const rules = defineRules([
  {
    id: 'ignoresAccepted',
    title: 'Proposes its own value regardless',
    help: 'A proposer ignores the values that promises report, so it can overwrite a chosen value.',
    breaks: 'agreement',
    paper: 'Lamport 2001, P2c',
  },
  {
    id: 'adoptsFirstReported',
    title: 'Adopts the first reported value',
    help: 'A proposer adopts the first value it hears of instead of the one with the highest ballot. That value may have lost.',
    breaks: 'agreement',
    paper: 'Lamport 2001, P2c',
  },
  {
    id: 'ignoresPromise',
    title: 'Accepts a ballot below its promise',
    help: 'An acceptor accepts a late proposal, although a higher ballot relies on it not doing so.',
    breaks: 'agreement',
    paper: 'Lamport 2001, P1a',
  },
  {
    id: 'sharesBallots',
    title: 'Ballot numbers are not unique',
    help: 'Proposers count up from the highest ballot they have seen, so two can propose different values in one ballot.',
    breaks: 'agreement',
    paper: 'Lamport 2001, §2.5',
  },
  {
    id: 'quorumTooSmall',
    title: 'Waits for less than a majority',
    help: 'A proposer waits for one reply too few, so two quorums may have no acceptor in common.',
    breaks: 'agreement',
    paper: 'Lamport 2001, §2.2',
  },
  {
    id: 'skipsFsync',
    title: 'Acceptors reply without fsync',
    help: 'An acceptor never syncs its log, so a crash erases what it promised and accepted.',
    breaks: 'agreement',
    paper: 'Lamport 2001, §2.5',
  },
])
