// The protocol rules that can be deliberately broken. Each names the guarantee that depends on it.

import { defineRules } from '../../src/kit/index.ts'

export const rules = defineRules([
  {
    id: 'promotesLaggard',
    title: 'Promotes the replica with the fewest entries',
    help: 'At every failover, the manager promotes the replica that lacks the most.',
    breaks: 'noLostWrite',
    paper: 'Lamport, Malkhi and Zhou 2009',
  },
  {
    id: 'promotesTooFew',
    title: 'Promotes the first replica that answers',
    help: 'At every failover, the manager waits for no other answers, so it may miss a replica with acknowledged writes.',
    breaks: 'noLostWrite',
    paper: 'Lamport, Malkhi and Zhou 2009',
  },
  {
    id: 'noFencing',
    title: 'Does not fence the old primary',
    help: 'An old primary continues although it hears of a new one, and replicas accept its writes.',
    breaks: 'onePrimary',
    paper: 'Budhiraja et al. 1993, Pb1',
  },
  {
    id: 'ignoresLease',
    title: 'Ignores its expired lease',
    help: 'A primary that no longer hears from the failover manager still answers clients.',
    breaks: 'freshReads',
    paper: 'Gray and Cheriton 1989',
  },
  {
    id: 'answersBeforeSync',
    title: 'Acknowledges a write before its disk has it',
    help: 'A replica acknowledges before the disk sync. If it crashes then, the write is gone.',
    breaks: 'noLostWrite',
    paper: 'Alsberg and Day 1976',
  },
  {
    id: 'fallsBackSilently',
    title: 'Silently falls back to asynchronous',
    help: 'After 60 ms without acknowledgements, the primary tells the client OK without them.',
    breaks: 'noLostWrite',
    paper: 'MySQL manual, semisynchronous replication',
  },
  {
    id: 'headAnswers',
    title: 'The head of a chain answers',
    help: 'The head tells the client OK as soon as it has the write, before the tail has it.',
    breaks: 'noLostWrite',
    paper: 'van Renesse and Schneider 2004, §3',
  },
  {
    id: 'skipsGaps',
    title: 'Appends without checking for gaps',
    help: 'A replica does not check the entry before new ones, so its log may have gaps.',
    breaks: 'updatePropagation',
    paper: 'van Renesse and Schneider 2004, §3',
  },
  {
    id: 'noDedup',
    title: 'Ignores idempotency keys',
    help: 'A request that is retried or duplicated takes effect twice.',
    breaks: 'exactlyOnce',
    paper: 'Budhiraja et al. 1993, Pb4',
  },
  {
    id: 'ignoresToken',
    title: 'Ignores session tokens',
    help: 'A replica answers immediately, although the client has already seen newer data.',
    breaks: 'readYourWrites',
    paper: 'Terry et al. 1994',
  },
  {
    id: 'dropsAlone',
    title: 'Drops writes accepted during a partition',
    help: 'A replica that was cut off deletes the writes it accepted while partitioned, instead of handing them over.',
    breaks: 'noLostWrite',
    paper: 'DeCandia et al. 2007, §4.4',
  },
])
