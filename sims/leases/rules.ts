// The protocol rules that can be disabled. Each entry names the guarantee that is violated when the rule is off.

import { defineRules } from '../../src/kit/index.ts'

const KLEPPMANN = 'Kleppmann 2016, How to do distributed locking'
const CHUBBY = 'Burrows 2006, §2.4'
const LEASES = 'Gray and Cheriton 1989, §2'

export const rules = defineRules([
  {
    id: 'noFencing',
    title: 'No fencing: accepts writes with any token',
    help: 'The storage does not check tokens, so a worker that has lost the lock can still write.',
    breaks: 'noStaleWrite',
    paper: KLEPPMANN,
  },
  {
    id: 'readsUnfenced',
    title: 'Ignores the tokens of reads',
    help: 'After the new holder has read the file, the old one can still write, and that update is then lost.',
    breaks: 'noLostUpdate',
    paper: KLEPPMANN,
  },
  {
    id: 'forgetsToken',
    title: 'The storage forgets the newest token',
    help: 'It is only in memory. After a restart, the storage accepts every token.',
    breaks: 'noStaleWrite',
    paper: KLEPPMANN,
  },
  {
    id: 'answersBeforeSync',
    title: 'Acknowledges before syncing to disk',
    help: 'The storage answers before the disk sync. If it crashes then, the write is gone.',
    breaks: 'noLostWrite',
    paper: 'Gray and Reuter, ch. 1',
  },
  {
    id: 'noDedup',
    title: 'Ignores idempotency keys',
    help: 'A delayed copy of a write is executed again, over newer writes.',
    breaks: 'noLostUpdate',
    paper: 'Helland 2007',
  },
  {
    id: 'tokenNotForced',
    title: 'Grants before the token is on disk',
    help: 'If the lock server crashes before the disk sync, it grants the same token again.',
    breaks: 'tokensGrow',
    paper: CHUBBY,
  },
  {
    id: 'forgetsLeases',
    title: 'Grants the lock right after a restart',
    help: 'A crash deletes the leases from memory, and the lock server does not wait until they must have expired.',
    breaks: 'oneLease',
    paper: LEASES,
  },
  {
    id: 'releasesAnothers',
    title: 'Releases the lock of another worker',
    help: 'The server does not compare the token of a release, like a plain DEL in Redis. A late release frees the lock of the next holder.',
    breaks: 'oneLease',
    paper: 'Redis, distributed locks: the safe release',
  },
  {
    id: 'renewsAnothers',
    title: 'Renews without checking the token',
    help: 'A worker that has lost the lock is told that its lease is renewed.',
    breaks: 'oneLease',
    paper: LEASES,
  },
  {
    id: 'countsFromAnswer',
    title: 'Starts its lease too late',
    help: 'A worker counts its lease from the lock server’s response, but the lease began before.',
    breaks: 'countsShort',
    paper: LEASES,
  },
  {
    id: 'noTtl',
    title: 'The lock never expires',
    help: 'Only its holder can release it. If that one crashes, no other worker ever gets the lock.',
    breaks: 'freed',
    paper: LEASES,
  },
])
