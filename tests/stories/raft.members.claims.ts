// What holds on every seed in the lessons of raft.members.facts.ts.

import { violates } from '../../sims/raft/scenarios/cluster.ts'
import { findConfigurationCommit, findWriteAck, valuesOf } from '../../sims/raft/scenarios/moments.ts'
import * as newDisk from '../../sims/raft/scenarios/operations/newDisk.ts'
import * as removedServer from '../../sims/raft/scenarios/operations/removedServer.ts'
import * as threeBecomeFive from '../../sims/raft/scenarios/operations/threeBecomeFive.ts'
import { by, guaranteesHold } from '../../src/kit/index.ts'
import { type Claims, showsSteps } from './claims.ts'

export const claims: Claims = {
  'raft/three-become-five': [
    guaranteesHold,
    {
      text: 'Commits never pause for 250 ms',
      holds: (story) => threeBecomeFive.longestPauseUs(story) < threeBecomeFive.NOTICEABLE_US,
    },
    {
      text: 'A configuration of five voters is committed',
      holds: (story) => findConfigurationCommit(story, (voters) => voters.length === 5) !== null,
    },
  ],
  'raft/replace-server': [
    guaranteesHold,
    { text: 'After the crash nothing is committed', holds: showsSteps('raft/replace-server', 4) },
    { text: 'The write is not answered', holds: (story) => findWriteAck(story, 1) === null },
  ],
  'raft/wrong-address': [
    violates('readyVoters', 'n2 becomes a voter before it has caught up'),
    { text: 'The entry that adds n2 is never committed', holds: showsSteps('raft/wrong-address', 3) },
    { text: 'The removal is refused', holds: showsSteps('raft/wrong-address', 4) },
  ],
  'raft/removed-server': [
    guaranteesHold,
    {
      text: 'n4 starts at least five elections, and is ignored',
      holds: (story) => story.count('candidate', by('n4')) >= 5 && removedServer.ignored(story) !== null,
    },
    { text: 'n1 leads to the end', holds: showsSteps('raft/removed-server', 7) },
  ],
  'raft/published-bug': [
    guaranteesHold,
    { text: 'n2 waits with the removal', holds: showsSteps('raft/published-bug', 5) },
    {
      text: 'x=1 is overwritten before any client got an OK for it',
      holds: showsSteps('raft/published-bug', 11),
    },
  ],
  'raft/new-disk': [
    guaranteesHold,
    { text: 'Nobody is elected until n1 is back', holds: showsSteps('raft/new-disk', 5) },
    {
      text: 'n4 replaces n2, and has x=1',
      holds: (story) => newDisk.replaced(story) !== null && valuesOf(story, 'n4')?.x === 1,
      isUsual: true,
    },
  ],
}
