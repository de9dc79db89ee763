// What holds on every seed in the lessons of raft.facts.ts.

import * as asymmetricCut from '../../sims/raft/scenarios/asymmetricCut.ts'
import * as leaderDies from '../../sims/raft/scenarios/leaderDies.ts'
import { CRASH_US } from '../../sims/raft/scenarios/splitVoteEnding.ts'
import * as twoLeaders from '../../sims/raft/scenarios/twoLeaders.ts'
import { guaranteesHold, MS, nodeNamed } from '../../src/kit/index.ts'
import { type Claims, showsSteps } from './claims.ts'

const isX7 = (value: unknown) => value === 7

export const claims: Claims = {
  'raft/leader-dies': [
    guaranteesHold,
    {
      text: 'Another server leads after the crash',
      holds: (story) => story.first('elected', ({ node }) => node !== 'n1', leaderDies.CRASH_US) !== null,
    },
    {
      text: 'c1 gets an OK in the end',
      holds: ({ history }) => history.some(({ client, outcome }) => client === 'c1' && outcome === 'ok'),
    },
    {
      text: 'x is 7 on every living server',
      holds: ({ nodes }) =>
        nodes.every(
          ({ memory, process }) => memory === null || process !== 'server' || isX7(memory.machine.values.x),
        ),
    },
  ],
  'raft/first-failover': [
    guaranteesHold,
    { text: 'The retry is recognized, and the balance is 110', holds: showsSteps('raft/first-failover', 7) },
  ],
  'raft/split-vote': [
    guaranteesHold,
    {
      text: 'Nobody wins the term in which all four are candidates',
      holds: (story) => {
        const term = story.first('candidate', undefined, CRASH_US)?.fields.term
        const candidates = story.count('candidate', ({ fields }) => fields.term === term)
        return candidates === 4 && story.first('elected', ({ fields }) => fields.term === term) === null
      },
    },
    { text: 'A later term has a leader', holds: showsSteps('raft/split-vote', 6) },
  ],
  'raft/deaf-follower': [
    guaranteesHold,
    {
      text: 'The leader is deposed at least five times',
      holds: (story) => asymmetricCut.depositions(story).length >= 5,
    },
    { text: 'n5 never wins', holds: (story) => story.first('elected', ({ node }) => node === 'n5') === null },
  ],
  'raft/two-leaders': [
    guaranteesHold,
    {
      text: 'Both sides have a leader at the same time, in different terms',
      holds: (story) => {
        const elected = twoLeaders.newLeader(story)
        const deposed = story.first('steppedDown', ({ node }) => node === 'n1')
        return elected !== null && deposed !== null && elected.atUs < deposed.atUs
      },
    },
    {
      text: 'What n1 accepts alone is not committed before the heal',
      holds: (story) => story.first('committed', ({ node }) => node === 'n1', 1_400 * MS) === null,
    },
    { text: 'c1 is never told 5 after x=7', holds: (story) => twoLeaders.readOfC1(story)?.result !== 5 },
    {
      text: 'In the end all five logs are the same',
      holds: (story) => {
        const log = JSON.stringify(nodeNamed(story, 'n3', 'server').disk.log)
        return ['n1', 'n2', 'n4', 'n5'].every(
          (id) => JSON.stringify(nodeNamed(story, id, 'server').disk.log) === log,
        )
      },
    },
  ],
}
