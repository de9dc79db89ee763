// The protocol rules that can be disabled. Each entry names the guarantee that is violated when the rule is off.

import { defineRules } from '../../src/kit/index.ts'

export const rules = defineRules([
  {
    id: 'quorumsMiss',
    title: 'Reads wait for too few answers',
    help: 'R + W is no more than N, so a read may miss every replica that has the latest write.',
    breaks: 'freshReads',
    paper: '§4.5',
  },
  {
    id: 'countsStandIns',
    title: 'Counts fallback nodes as home replicas',
    help: 'A node that only holds a hint counts towards R and W.',
    breaks: 'freshReads',
    paper: '§4.6',
  },
  {
    id: 'trustsClock',
    title: 'Orders writes by clock time',
    help: 'Under last write wins, the timestamp of a write is the time on its coordinator’s clock, which may be wrong.',
    breaks: 'noLostWrite',
    paper: '§4.4',
  },
  {
    id: 'unawaitedWriteBack',
    title: 'Answers before the write-back is done',
    help: 'A read returns its value before the other replicas have stored it.',
    breaks: 'noInversion',
    paper: 'Attiya, Bar-Noy and Dolev',
  },
  {
    id: 'answersBeforeSync',
    title: 'Acknowledges a write before its disk has it',
    help: 'A replica acknowledges before the disk sync. If it crashes then, the write is gone.',
    breaks: 'freshReads',
    paper: '§4.5, §5',
  },
  {
    id: 'hintsUnconfirmed',
    title: 'Deletes a hint when it is sent',
    help: 'A fallback node deletes a hint without waiting until its owner has it.',
    breaks: 'noLostWrite',
    paper: '§4.6',
  },
  {
    id: 'lastArrivalWins',
    title: 'Keeps the value that arrived last',
    help: 'A replica does not compare versions, so an old value can replace a newer one.',
    breaks: 'forwardOnly',
    paper: '§4.4',
  },
  {
    id: 'forgetsContext',
    title: 'Writes without version history',
    help: 'A version does not record what its writer had seen, so every two writes look like a conflict.',
    breaks: 'trueSiblings',
    paper: '§4.4',
  },
  {
    id: 'noReadRepair',
    title: 'No read repair',
    help: 'A read that finds a stale replica does not update it.',
    breaks: 'repairs',
    paper: '§5',
  },
  {
    id: 'digestsCountKeys',
    title: 'Hashes keys, not versions',
    help: 'The Merkle trees contain only keys, so replicas with different values look equal.',
    breaks: 'converges',
    paper: '§4.7',
  },
])
