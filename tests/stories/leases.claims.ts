// What holds on every seed in the lessons of leases.facts.ts.

import * as anothersLock from '../../sims/leases/scenarios/anothersLock.ts'
import {
  bothCounted,
  breaks,
  finalFileValue,
  isOk,
  MS,
  noteAbout,
  waitUs,
} from '../../sims/leases/scenarios/cluster.ts'
import * as pause from '../../sims/leases/scenarios/pause.ts'
import * as serverRestarts from '../../sims/leases/scenarios/serverRestarts.ts'
import type { Story } from '../../sims/leases/system.ts'
import { guaranteesHold } from '../../src/kit/index.ts'
import { type Claims, showsSteps } from './claims.ts'

const leaseLeftAtCheckUs = (story: Story) => Number(noteAbout(story, 'looks', 'w1')?.fields.leftUs)

const w2WaitUs = (story: Story) => waitUs(story, 'w2') ?? 0

const releaseTimeUs = (story: Story) => noteAbout(story, 'isLetGo', 'w1')?.atUs ?? 0

const refused = (story: Story) => story.first('refusesToken')

export const claims: Claims = {
  'leases/two-holders': [
    breaks('noStaleWrite', 'the holder of 33 writes after the holder of 34'),
    breaks('noLostUpdate', 'Worker B’s update is lost'),
    pause.doubleHolderClaim,
    {
      text: 'Both clients are told that it is done, and the file counts one',
      holds: (story) => isOk(story, 'c1') && isOk(story, 'c2') && finalFileValue(story) === 1,
    },
  ],
  'leases/fencing-token': [
    guaranteesHold,
    pause.doubleHolderClaim,
    bothCounted,
    {
      text: 'Token 33 is rejected because of token 34',
      holds: (story) =>
        story.first('refusesToken')?.fields.token === 33 && story.first('refusesToken')?.fields.newest === 34,
    },
  ],
  'leases/anothers-lock': [
    breaks('oneLease', 'w1 acquires the lock while w2’s lease is valid'),
    { text: 'w2 is rejected although it was never paused', holds: showsSteps('leases/anothers-lock', 6) },
    {
      text: 'They take the lock from each other more than once',
      holds: (story) => anothersLock.countWrongReleases(story) > 1,
    },
    {
      text: 'Thanks to the tokens nothing is lost all the same',
      holds: (story) => story.violations.every(({ invariant }) => invariant === 'oneLease'),
    },
  ],
  'leases/look-at-the-clock': [
    breaks('noLostUpdate', 'w2’s update is lost'),
    {
      text: 'w1 had looked, and its lock was good for more than 200 ms',
      holds: (story) => Number(noteAbout(story, 'looks', 'w1')?.fields.leftUs) > 200 * MS,
    },
    {
      text: 'w2 looked as well, and the file counts one',
      holds: (story) => noteAbout(story, 'looks', 'w2') !== null && finalFileValue(story) === 1,
    },
  ],
  'leases/clock-is-set': [
    guaranteesHold,
    bothCounted,
    {
      text: 'w1 found its lock good for more than 100 ms',
      holds: (story) => leaseLeftAtCheckUs(story) > 100 * MS,
    },
    { text: 'and was rejected', holds: (story) => noteAbout(story, 'isFenced', 'w1')?.fields.token === 33 },
  ],
  'leases/holder-dies': [
    guaranteesHold,
    { text: 'w2 waits for the dead for more than 800 ms', holds: (story) => w2WaitUs(story) > 800 * MS },
    { text: 'In the slow network nobody loses the lock', holds: showsSteps('leases/holder-dies', 6) },
    { text: 'c1 is answered too, once it has asked again', holds: (story) => isOk(story, 'c1') },
  ],
  'leases/server-restarts': [
    guaranteesHold,
    bothCounted,
    {
      text: 'w1 is not disturbed',
      holds: (story) =>
        noteAbout(story, 'isFenced', 'w1') === null && noteAbout(story, 'hearsLost', 'w1') === null,
    },
    {
      text: 'w2 acquires the lock only after w1 has released it',
      holds: (story) =>
        releaseTimeUs(story) > 0 && (noteAbout(story, 'holds', 'w2')?.atUs ?? 0) > releaseTimeUs(story),
    },
    {
      text: 'That is sooner than a whole TTL after the restart',
      holds: (story) => (noteAbout(story, 'holds', 'w2')?.atUs ?? 0) < (serverRestarts.BACK_MS + 400) * MS,
    },
  ],
  'leases/storage-restarts': [
    guaranteesHold,
    bothCounted,
    {
      text: 'w1 is rejected by a storage that has seen nobody since its crash',
      holds: (story) =>
        refused(story) !== null &&
        story.count('reads', ({ atUs }) => atUs > 800 * MS && atUs < refused(story)!.atUs) === 0,
    },
  ],
}
