// The guarantees and their descriptions. The observer checks them after every event.

import { defineGuarantees } from '../../src/kit/index.ts'
import { whyMayDouble, whyMayLose, whyMayStall } from './guaranteeLimits.ts'

const YOUNG = 'Young, CQRS Documents, 2010'

export const invariants = defineGuarantees([
  {
    id: 'nothingLost',
    title: 'No read model misses an event',
    formal: 'At least once: every event up to the offset is in the read model, or being applied.',
    paper: 'Kafka documentation, §4.6',
    fields: ['model', 'lost', 'offset'],
    broken: '{model} has committed offset {offset}, but event {lost} is not in its read model',
    unless: whyMayLose,
  },
  {
    id: 'nothingTwice',
    title: 'No read model applies an event twice',
    formal: 'At most once: no event takes effect in the read model more than once.',
    paper: 'Helland, ACM Queue 2012',
    fields: ['model', 'offset', 'count'],
    broken: '{model} has applied event {offset} twice. Events applied too often so far: {count}',
    unless: whyMayDouble,
  },
  {
    id: 'isFold',
    title: 'A read model matches its events',
    formal: 'Every event in a read model is in the log, and its balances are the fold of those events.',
    paper: YOUNG,
    fields: ['model', 'upTo'],
    broken: '{model}, which has reached event {upTo}, does not match the log',
  },
  {
    id: 'rebuildsSame',
    title: 'A rebuilt read model matches the log',
    formal: 'Replay: a read model rebuilt from the first event equals the fold of the log.',
    paper: YOUNG,
    fields: ['model', 'upTo'],
    broken: '{model}’s rebuilt balances do not match the log at offset {upTo}',
  },
  {
    id: 'catchesUp',
    title: 'Read models catch up',
    formal: 'Eventual consistency: without faults, a read model that is missing events keeps applying them.',
    paper: 'Vogels, CACM 2009',
    fields: ['model', 'offset', 'end'],
    broken: '{model} is stuck at event {offset} of {end}, long after the last fault',
    unless: whyMayStall,
  },
  {
    id: 'readYourWrites',
    title: 'Read-your-writes holds when requested',
    formal: 'Read your writes: such a read includes all events that were acknowledged to its client.',
    paper: 'Terry et al., PDIS 1994',
    fields: ['client', 'offset', 'key', 'upTo'],
    broken: '{client} wrote event {offset}, and then read {key} only up to event {upTo}',
  },
  {
    id: 'noLostWrite',
    title: 'No acknowledged event is lost',
    formal: 'Durability: an acknowledged event is in the log.',
    paper: 'Gray and Reuter, ch. 1',
    fields: ['offset'],
    broken: 'Event {offset} was acknowledged, and is no longer in the log',
  },
  {
    id: 'shownStays',
    title: 'Readers see only durable events',
    formal: 'Durability: a read model shows no event that a crash can still delete.',
    paper: 'Gray and Reuter, ch. 1',
    fields: ['server', 'shownUpTo', 'upTo'],
    broken: '{server} has shown a reader {shownUpTo} events, and has only {upTo} of them now',
  },
  {
    id: 'onceOnly',
    prevents: ['duplicateWrites'],
    title: 'Each request appends one event',
    formal: 'Idempotence: at most one event in the log has a given idempotency key.',
    paper: 'Helland, CIDR 2007',
    fields: ['client', 'first', 'second'],
    broken: 'A request from {client} was appended twice, as events {first} and {second}',
  },
  {
    id: 'noOverdraft',
    title: 'No account is overdrawn',
    formal: 'The writer validates against the state after all earlier events, so no balance falls below 0.',
    paper: YOUNG,
    fields: ['offset', 'key', 'balance'],
    broken: 'After event {offset}, account {key} has {balance}',
  },
  {
    id: 'stateIsFold',
    title: 'The writer’s state matches its log',
    formal: 'Event sourcing: the write model is the fold of all events in the log.',
    paper: 'Fowler, Event Sourcing, 2005',
    fields: ['server', 'upTo', 'end'],
    broken: '{server} validates against a state that includes only {upTo} of {end} events',
  },
])
