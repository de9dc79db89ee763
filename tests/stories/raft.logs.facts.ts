// What each sentence of the stories about diverged logs and a stuck leader asserts.

import { isServer, termsOf } from '../../sims/raft/scenarios/cluster.ts'
import * as divergedLogs from '../../sims/raft/scenarios/divergedLogs.ts'
import { nodeNamed } from '../../src/kit/index.ts'
import { always, type Facts, guaranteesHold, required } from './facts.ts'
import {
  actor,
  copies,
  deliveries,
  type Entry,
  hasWon,
  indexOf,
  isNewer,
  isNothingCommittedAfter,
  isOnlyHubReached,
  isWaiting,
  leaders,
  leads,
  servers,
  upServers,
} from './raftMoments.ts'

export const facts: Facts = {
  'raft/diverged-logs': {
    press: (m) => m.story.first('candidate')?.node === 'n1' || m.story.first('preCandidate')?.node === 'n1',
    steps: [
      (m) =>
        m.story.notes.every(({ code, row }) => code !== 'elected' || row > m.row) &&
        (new Set(servers(m).map(({ disk }) => JSON.stringify(disk.log))).size === 7 || m.atUs < 10_000),
      (m) =>
        actor(m).disk.votedFor !== m.told.params![0] && isNewer(actor(m), m.node(String(m.told.params![0]))),
      (m) =>
        hasWon(m) &&
        servers(m).every(
          (one) =>
            one.id === m.told.node ||
            actor(m).memory.votes[one.id] !== true ||
            !isNewer(one, m.story.node(m.told.node!, m.row - 1)),
        ),
      (m) => m.notes.some(({ code }) => code === 'appendRefused') && leads(m.node(String(m.told.params![0]))),
      (m) =>
        actor(m).memory.commitIndex < Number(m.told.params![0]) &&
        m.story.node(m.told.node!, m.row - 1).disk.log.length >= Number(m.told.params![0]),
      (m) =>
        leads(actor(m)) && actor(m).memory.nextIndex[String(m.told.params![0])] >= Number(m.told.params![1]),
      (m) => {
        const { disk, memory } = actor(m)
        const index: number = disk.log.findIndex(({ term }: Entry) => term === m.told.params![1]) + 1
        return (
          memory.commitIndex >= index &&
          copies(m, index) >= Number(m.told.params![2]) &&
          servers(m).length === m.told.params![3]
        )
      },
      (m) =>
        servers(m).every(({ disk }) => JSON.stringify(disk.log) === JSON.stringify(m.node('n1').disk.log)),
      (m) => actor(m).disk.log[Number(m.told.fields!.index) - 1].term === m.told.fields!.ownTerm,
    ],
    question: (m) =>
      servers(m).every(
        ({ id, disk }) => disk.log.filter(({ term }: Entry) => term === 7).length === (id === 'n5' ? 2 : 0),
      ),
    feedback: [
      always,
      (m) => m.story.nodes.every(({ disk }) => disk.log.every(({ term }: Entry) => term !== 7)),
      always,
    ],
    atEnd: {
      guaranteesHold,
      'n1 wins with the votes of the older logs': ({ story }) =>
        story.first('elected')?.node === divergedLogs.NEW_LEADER,
      'n4 and n5 refuse their votes': ({ story }) =>
        ['n4', 'n5'].every((id) => story.first('voteGranted', ({ node }) => node === id) === null),
      'All seven logs equal the leader’s in the end': ({ story }) => {
        const log = JSON.stringify(nodeNamed(story, divergedLogs.NEW_LEADER, 'server').disk.log)
        return story.nodes.every(({ disk }) => JSON.stringify(disk.log) === log)
      },
      'The leader never removed an entry of its own': ({ story }) =>
        divergedLogs.LOGS[divergedLogs.NEW_LEADER]!.every(
          (term, i) => termsOf(nodeNamed(story, divergedLogs.NEW_LEADER, 'server'))[i] === term,
        ),
    },
  },
  'raft/figure-8': {
    press: (m) => m.story.intervention('n1-stands') !== null,
    steps: [
      (m) => m.node('n1').disk.log[1].term === 2 && m.node('n5').disk.log[1].term === 3,
      hasWon,
      (m) => copies(m, 2, 2) >= Number(m.told.params![2]) && m.node('n1').memory.commitIndex < 2,
      (m) => copies(m, 2, 2) >= Number(m.told.params![2]) && m.node('n1').memory.commitIndex >= 2,
      required((m) => !m.node('n1').up && m.story.node('n1', m.row - 1).memory.commitIndex === 0),
      (m) =>
        hasWon(m) &&
        servers(m).every(
          ({ id, disk }) =>
            id === 'n5' || m.node('n5').memory.votes[id] !== true || (disk.log.at(-1)?.term ?? 0) < 3,
        ),
      required(
        (m) =>
          m.story.node('n3', m.row - 1).disk.log[1].term === 2 && (m.node('n3').disk.log[1]?.term ?? 0) !== 2,
      ),
      (m) =>
        m.node('n5').disk.currentTerm === m.told.params![1] &&
        m.node('n5').disk.log[m.node('n5').memory.commitIndex - 1].term === m.told.params![1],
    ],
    question: (m) => copies(m, 2, 2) === 3,
    feedback: [
      (m) => m.node('n5').disk.log.at(-1).term === 3 && m.node('n3').disk.log[1].term === 2,
      (m) => ['n3', 'n4'].every((id) => !isNewer(m.node(id), m.node('n5'))),
      (m) => m.story.nodes.every(({ id, disk }) => id === 'n1' || disk.log[1]?.term !== 2),
    ],
    atEnd: {
      guaranteesHold,
      'The uncommitted entry is gone from every log in the end': ({ story: { nodes } }) =>
        nodes.filter(isServer).every((node) => termsOf(node)[1] === 3),
    },
  },
  'raft/stuck-leader': {
    steps: [
      (m) => leads(m.node('n1')) && leaders(m).length === 1,
      isOnlyHubReached,
      required((m) => {
        const [, key, value, client] = m.told.params!
        const holders = m.story.nodes.filter(
          (one) => one.process === 'server' && indexOf(one, String(key), value!) > 0,
        )
        return (
          isWaiting(m, String(client)) &&
          holders.every(({ id }) => id === 'n1' || id === 'n3') &&
          isNothingCommittedAfter(m)
        )
      }),
      (m) =>
        m.node(String(m.told.params![0])).memory.role === 'preCandidate' &&
        m.told.node === 'n3' &&
        actor(m).memory.leader === 'n1',
      (m) => {
        const answers = deliveries(m).filter(
          ({ to, message }) => to === 'n1' && message.type === 'AppendEntriesReply',
        )
        return (
          answers.length > 0 &&
          answers.every(({ from }) => from === 'n3') &&
          m.story.settings.checkQuorum === false &&
          leads(m.story.node('n1', m.story.at(m.story.endUs)))
        )
      },
      (m) =>
        m.operations.some(({ client, outcome }) => client === m.told.node && outcome === 'unknown') &&
        upServers(m) === 5 &&
        isNothingCommittedAfter(m),
      (m) => !leads(actor(m)) && m.story.settings.checkQuorum === true,
    ],
    question: (m) => leads(m.node('n1')) && isOnlyHubReached(m),
    feedback: [
      (m) =>
        m.story.notes.every(
          ({ node, code, row }) => node !== 'n3' || row < m.row || !/^(preC|c)andidate$/.test(code),
        ),
      (m) => deliveries(m).every(({ from, message }) => message.type !== 'AppendEntries' || from === 'n1'),
      (m) => isNothingCommittedAfter(m) && leads(m.story.node('n1', m.story.at(m.story.endUs))),
    ],
    atEnd: {
      guaranteesHold,
      'The write is not answered': ({ story: { history } }) => history[0]?.outcome !== 'ok',
    },
  },
}
