// The protocol rules that can be disabled. Each entry names the guarantee that is violated when the rule is off.

import { defineRules } from '../../src/kit/index.ts'

const YOUNG = 'Young, CQRS Documents, 2010'
const KAFKA = 'Kafka documentation, §4.6, message delivery semantics'

export const rules = defineRules([
  {
    id: 'offsetFirst',
    title: 'Commits the offset first',
    help: 'A read model commits its offset before it has applied the events. If it crashes between the two, it never applies them.',
    breaks: 'nothingLost',
    paper: KAFKA,
  },
  {
    id: 'takesAnyBatch',
    title: 'Does not check for missing events',
    help: 'A read model applies the events that arrive, even if it lacks the ones before them.',
    breaks: 'nothingLost',
    paper: KAFKA,
  },
  {
    id: 'ignoresNumber',
    title: 'No deduplication of events',
    help: 'A read model applies an event twice if it is delivered again after a crash.',
    breaks: 'nothingTwice',
    paper: 'Helland, ACM Queue 2012',
  },
  {
    id: 'shipsUnsynced',
    title: 'Publishes events before syncing to disk',
    help: 'If the writer crashes before the disk sync, read models show events that are not in the log.',
    breaks: 'isFold',
    paper: 'Gray and Reuter, ch. 1',
  },
  {
    id: 'rebuildsOnTop',
    title: 'Rebuilds on top of the old balances',
    help: 'A replay applies all events again, but does not reset the balances first.',
    breaks: 'rebuildsSame',
    paper: YOUNG,
  },
  {
    id: 'neverAsksAgain',
    title: 'Never retries a fetch',
    help: 'If a request for events or its response is lost, the read model waits forever.',
    breaks: 'catchesUp',
    paper: KAFKA,
  },
  {
    id: 'ignoresToken',
    title: 'Does not wait for the client’s own write',
    help: 'A read that asks for the client’s own writes is answered immediately, even without them.',
    breaks: 'readYourWrites',
    paper: 'Terry et al., PDIS 1994',
  },
  {
    id: 'answersBeforeSync',
    title: 'Acknowledges before syncing to disk',
    help: 'The writer answers while the event is only in memory. If it crashes then, the event is lost.',
    breaks: 'noLostWrite',
    paper: 'Gray and Reuter, ch. 1',
  },
  {
    id: 'noRequestKey',
    title: 'Ignores idempotency keys',
    help: 'A request that arrives twice makes two events.',
    breaks: 'onceOnly',
    paper: 'Helland, CIDR 2007',
  },
  {
    id: 'trustsReadModel',
    title: 'Validates against the client’s stale read',
    help: 'The writer checks the balance from a read model, which may be stale, instead of its own state.',
    breaks: 'noOverdraft',
    paper: YOUNG,
  },
  {
    id: 'snapshotOnly',
    title: 'Starts from the snapshot only',
    help: 'After a restart, the writer ignores the events after its last snapshot.',
    breaks: 'stateIsFold',
    paper: YOUNG,
  },
])
