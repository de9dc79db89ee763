// Practice tasks based on the distributed lock lessons.

import { violationGoal } from '../../src/kit/index.ts'
import { invariants } from './guarantees.ts'
import { believesItHoldsLock, MS, noteAbout } from './scenarios/cluster.ts'
import type { Practice } from './system.ts'

const updateLost = violationGoal(invariants, 'noLostUpdate', 'No update is lost yet.')

export const practice: readonly Practice[] = [
  {
    id: 'lose-an-update',
    scenario: 'leases/two-holders',
    task: 'Cause a lost update with one fault, and repair the fault in time.',
    allowed: { faults: 1 },
    start: { without: ['pause', 'resume'] },
    fromMs: 110,
    goal: [updateLost],
    hints: [
      'w1 has read the file. Its lease must expire, and w2 must write, without w1 noticing.',
      'Pause w1. Its lease expires after 400 ms. Resume it once w2 has finished.',
    ],
  },
  {
    id: 'stopped-by-token',
    scenario: 'leases/fencing-token',
    task: 'Get the storage to reject a write because of its fencing token, with one fault that you repair in time.',
    allowed: { faults: 1 },
    start: { without: ['pause', 'resume'] },
    fromMs: 110,
    goal: [
      {
        missing: 'No write has been rejected yet.',
        at: (story) => story.first('refusesToken'),
        say: '{worker} writes with token {token}, and {node} has seen token {newest}: it rejects the write.',
      },
    ],
    hints: [
      'The storage rejects a token that is lower than one it has seen, so a newer holder must come first.',
      'Pause w1 while it holds the lock, and resume it after w2 has written.',
    ],
  },
  {
    id: 'shorter-wait',
    scenario: 'leases/holder-dies',
    task: 'w1 crashes while it holds the lock. Change one setting so that w2 has the lock before 600 ms.',
    allowed: { settings: 1 },
    fromMs: 40,
    goal: [
      {
        missing: 'w2 does not have the lock yet, or had to wait too long.',
        at: (story) => {
          const note = noteAbout(story, 'holds', 'w2')
          return note !== null && note.atUs < 600 * MS ? note : null
        },
        say: '{node} acquires the lock with token {token}.',
      },
    ],
    hints: [
      'A crashed holder cannot release the lock. Everyone waits until it expires.',
      'The lock expires after 1,000 ms here. What does a shorter time cost when the network is slow?',
    ],
  },
  {
    id: 'two-believe-it',
    scenario: 'leases/clock-is-set',
    task: 'Make two workers believe at the same time that they hold the lock, with one fault.',
    allowed: { faults: 1 },
    start: { without: ['set'] },
    fromMs: 100,
    goal: [
      {
        missing: 'At most one worker believes that it holds the lock.',
        at: (story) =>
          story.first('holds', ({ node, row }) => node === 'w2' && believesItHoldsLock(story, 'w1', row)),
        say: '{node} acquires the lock with token {token}, and w1 still believes that it has it.',
      },
    ],
    hints: [
      'The lock server and w1 each time the lease on their own wall clock, which can jump.',
      'Set the lock server’s clock ahead while w1 holds the lock.',
    ],
  },
  {
    id: 'forgotten-lease',
    scenario: 'leases/server-restarts',
    task: 'Make the lock server grant the lock twice: disable one rule, and cause one fault.',
    allowed: { faults: 1, rules: 1 },
    start: { without: ['crash', 'back'] },
    fromMs: 100,
    goal: [violationGoal(invariants, 'oneLease', 'The lock has not been granted twice yet.')],
    hints: [
      'The lock server keeps leases in memory. After a restart it waits, because someone may still hold the lock.',
      'Disable the rule that makes it wait. Then crash and restart it while w1 holds the lock.',
    ],
  },
  {
    id: 'old-token-accepted',
    scenario: 'leases/storage-restarts',
    task: 'Make the storage accept w1’s late write: disable one rule, and cause one fault.',
    allowed: { faults: 1, rules: 1 },
    start: { without: ['crash', 'back'] },
    fromMs: 500,
    goal: [violationGoal(invariants, 'noStaleWrite', 'No older holder has written after a newer one yet.')],
    hints: [
      'The storage rejects w1 because it remembers w2’s token. When could it forget that?',
      'Let it keep the newest token in memory only. Then restart it before w1 resumes at 900 ms.',
    ],
  },
  {
    id: 'after-the-look',
    scenario: 'leases/look-at-the-clock',
    task: 'The workers check their lease before each write. Cause a lost update anyway, with one fault.',
    allowed: { faults: 1 },
    start: { without: ['pause', 'resume'] },
    fromMs: 120,
    goal: [updateLost],
    hints: [
      'The check and the write are separate events. Step through the run to find the check.',
      'Pause w1 right after it checks its lease, and resume it once w2 has finished.',
    ],
  },
]
