// What holds on every seed in the lessons of raft.logs.facts.ts.

import { isServer, termsOf } from '../../sims/raft/scenarios/cluster.ts'
import * as divergedLogs from '../../sims/raft/scenarios/divergedLogs.ts'
import { guaranteesHold, nodeNamed } from '../../src/kit/index.ts'
import { type Claims, showsSteps } from './claims.ts'

export const claims: Claims = {
  'raft/diverged-logs': [
    guaranteesHold,
    {
      text: 'n1 wins with the votes of the older logs',
      holds: (story) => story.first('elected')?.node === divergedLogs.NEW_LEADER,
    },
    {
      text: 'n4 and n5 refuse their votes',
      holds: (story) =>
        ['n4', 'n5'].every((id) => story.first('voteGranted', ({ node }) => node === id) === null),
    },
    {
      text: 'All seven logs equal the leader’s in the end',
      holds: (story) => {
        const log = JSON.stringify(nodeNamed(story, divergedLogs.NEW_LEADER, 'server').disk.log)
        return story.nodes.every(({ disk }) => JSON.stringify(disk.log) === log)
      },
    },
    {
      text: 'The leader never removed an entry of its own',
      holds: (story) =>
        divergedLogs.LOGS[divergedLogs.NEW_LEADER]!.every(
          (term, i) => termsOf(nodeNamed(story, divergedLogs.NEW_LEADER, 'server'))[i] === term,
        ),
    },
  ],
  'raft/figure-8': [
    guaranteesHold,
    { text: 'Index 2 is on a majority', holds: showsSteps('raft/figure-8', 6) },
    {
      text: 'n1 never commits it',
      holds: (story) => story.first('committed', ({ node }) => node === 'n1') === null,
    },
    {
      text: 'It is gone from every log in the end',
      holds: ({ nodes }) => nodes.filter(isServer).every((node) => termsOf(node)[1] === 3),
    },
  ],
  'raft/stuck-leader': [
    guaranteesHold,
    { text: 'n1 leads to the end, and commits nothing', holds: showsSteps('raft/stuck-leader', 2) },
    { text: 'The write is not answered', holds: ({ history }) => history[0]?.outcome !== 'ok' },
  ],
}
