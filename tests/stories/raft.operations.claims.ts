// What holds on every seed in the lessons of raft.operations.facts.ts.

import { findWriteAck, firstNoteAt, valuesOf } from '../../sims/raft/scenarios/moments.ts'
import * as handOver from '../../sims/raft/scenarios/operations/handOver.ts'
import * as installSnapshot from '../../sims/raft/scenarios/operations/installSnapshot.ts'
import { guaranteesHold, MS, nodeNamed } from '../../src/kit/index.ts'
import { type Claims, showsSteps } from './claims.ts'

export const claims: Claims = {
  'raft/disk-full': [
    guaranteesHold,
    {
      text: 'With one full disk, x=4 is acknowledged within 100 ms',
      holds: (story) => Number(findWriteAck(story, 4)?.fields.elapsedUs) < 100 * MS,
    },
    { text: 'With two full disks, x=5 waits for the snapshot', holds: showsSteps('raft/disk-full', 5) },
    {
      text: 'n2 ends with x=5 and a log of one entry',
      holds: (story) =>
        valuesOf(story, 'n2')?.x === 5 && nodeNamed(story, 'n2', 'server').disk.log.length === 1,
    },
  ],
  'raft/hand-over': [
    guaranteesHold,
    {
      text: 'The transfer pauses commits for less than 80 ms',
      holds: (story) => Number(handOver.transferPause(story)?.fields.elapsedUs) < 80 * MS,
    },
    { text: 'The crash pauses them more than twice as long', holds: handOver.isCrashTwiceAsLong },
  ],
  'raft/install-snapshot': [
    guaranteesHold,
    {
      text: 'n3 catches up by one message, and stores no entry',
      holds: (story) =>
        story.count('snapshotInstalled') === 1 &&
        story.count('chunkStored') === 0 &&
        firstNoteAt(story, 'n3', 'appended') === null,
    },
    installSnapshot.sameValues,
  ],
  'raft/follower-reads': [
    guaranteesHold,
    {
      text: 'n3 is behind when it is asked, and returns the latest value',
      holds: showsSteps('raft/follower-reads', 2, 5),
    },
    { text: 'The leader answers none of the five reads', holds: showsSteps('raft/follower-reads', 8) },
    {
      text: 'Several reads share one heartbeat round',
      holds: showsSteps('raft/follower-reads', 7),
      isUsual: true,
    },
  ],
}
