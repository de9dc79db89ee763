// A server is removed while it is partitioned, so it never learns of its removal. After the partition heals, the server
// requests votes in ever higher terms.

import {
  by,
  cut,
  heal,
  isolateFromServers,
  MS,
  type NarratedMoment,
  nodeNamed,
  tell,
  withFields,
} from '../../../../src/kit/index.ts'
import type { Scenario, Story, StoryNote } from '../../system.ts'
import { leads, onLeader, servers, violates, withSpares } from '../cluster.ts'
import { leadersDeposed } from '../measures.ts'
import {
  findConfigurationCommit,
  firstNoteAt,
  momentIf,
  n1LeadsAt,
  n1LeadsInitialVoters,
} from '../moments.ts'

const OPENS_MS = 290
const HEAL_MS = 800

function removal(story: Story): StoryNote | null {
  return momentIf(
    findConfigurationCommit(story, (voters) => !voters.includes('n4')),
    ({ atUs }) => atUs < HEAL_MS * MS,
  )
}

/**
 * Returns the moment at which the partition heals, provided that the removed server n4 then has a higher term than the
 * leader n1.
 */
function n4ReturnsWithHigherTerm(story: Story): NarratedMoment | null {
  const row = onLeader(story, 'heal', 'n1')
  if (row === null || removal(story) === null) return null
  const termOf = (id: string) => story.node(id, row, 'server').disk.currentTerm
  const [term, leaderTerm] = [termOf('n4'), termOf('n1')]
  return term > leaderTerm ? withFields({ row }, { term, leaderTerm }) : null
}

export function ignored(story: Story): StoryNote<'voteIgnored'> | null {
  return story.first(
    'voteIgnored',
    ({ fields }) => fields.candidate === 'n4' && fields.why === 'heardLeader',
    HEAL_MS * MS,
  )
}

export function isUndisturbed(story: Story): boolean {
  return story.count('elected') === 1 && leads(nodeNamed(story, 'n1'))
}

export const removedServer: Scenario = {
  id: 'raft/removed-server',
  sim: 'raft',
  title: 'Can a server that was removed still depose the leader?',
  blurb: 'A server is removed during a partition and never finds out. Then the network heals.',
  question: 'What protects a cluster from its former members?',
  learnt:
    'A server that missed its own removal keeps starting elections. Servers therefore ignore candidates while they have an active leader.',
  minutes: 4,
  after: 'raft/deaf-follower',
  seed: '1',
  topology: withSpares(4, 0, 1),
  settings: {},
  rules: [],
  interventions: [
    ...n1LeadsInitialVoters(4),
    cut('cut', 300, isolateFromServers('n4', servers(4))),
    tell('remove', 310, 'c1', { name: 'remove', server: 'n4' }),
    heal('heal', HEAL_MS, 'cut'),
  ],
  durationUs: 2_200 * MS,
  opensAt: (story) => story.at(OPENS_MS * MS),
  press: { label: 'Cut n4 off', does: 'next' },
  beats: [
    { at: (story) => n1LeadsAt(story, OPENS_MS), say: 'n1 leads four servers.', about: 'n1: leader' },
    {
      at: (story) => story.intervention('cut'),
      say: 'n4 is cut off from the other servers.',
      about: ['partition', 'n4'],
    },
    {
      at: removal,
      say: '{node} commits the removal of n4. That entry does not reach n4.',
      about: ['{node}/log: config', 'n4/status: removed'],
    },
    {
      at: (story) =>
        momentIf(firstNoteAt(story, 'n4', 'candidate', 300), ({ row }) => row > (removal(story)?.row ?? row)),
      say: 'n4 still believes that it is a voter. It gets no heartbeats, and becomes a candidate in term {term}.',
      about: ['n4: candidate', 'n4/term: {term}'],
      why: 'A server learns its membership from its own log. To n4, being removed looks like a leader crash.',
    },
    {
      at: n4ReturnsWithHigherTerm,
      say: 'The partition heals. n4 has reached term {term}, and n1 still leads term {leaderTerm}.',
      about: ['n4/term: {term}', 'n1/term: {leaderTerm}'],
    },
    {
      at: ignored,
      say: 'n4 asks for votes in term {term}. {node} has an active leader, so it ignores the request and keeps its own term.',
      about: ['n4>{node}: t{term}', '{node}/term'],
      why: 'A recent heartbeat shows that no election is needed. Adopting the higher term would depose a healthy leader.',
    },
    {
      at: (story) => story.first('steppedDown', ({ fields }) => fields.from === 'n4', HEAL_MS * MS),
      say: 'The leader {node} sees n4’s higher term, and steps down.',
      about: ['n4>{node}', '{node}: follower'],
      isForChangedRuns: true,
    },
    {
      at: (story) =>
        momentIf(
          story.last('candidate', by('n4')),
          ({ row }) => isUndisturbed(story) && row > (ignored(story)?.row ?? row),
        ),
      say: 'n4 tries again, now in term {term}. n1 has remained the leader throughout.',
      about: ['n4/term: {term}', 'n1: leader'],
    },
  ],
  predict: {
    at: n4ReturnsWithHigherTerm,
    question: 'n4 is back, with a higher term than the leader. What happens when it asks for votes?',
    options: [
      {
        text: 'n1 steps down',
        feedback:
          'A higher term deposes a leader, unless servers ignore candidates while they have an active leader.',
      },
      {
        text: 'The others ignore it',
        feedback:
          'This needs an extra rule: a server with an active leader neither votes nor updates its term.',
      },
      {
        text: 'n4 is elected',
        feedback: 'Its log lacks the entry that removed it, so it is behind the others.',
      },
    ],
    answer: (story) =>
      isUndisturbed(story) ? ignored(story) && 1 : firstNoteAt(story, 'n1', 'steppedDown', HEAL_MS) && 0,
  },
  contrast: {
    say: 'Now servers respond to candidates even when they have an active leader',
    change: { rules: ['removedDisturbs'] },
    claims: [
      {
        ...{ ...violates('steadyLeader', 'A removed server has disrupted the cluster'), about: 'n4/term' },
        isUsual: true,
      },
      {
        text: 'n4 keeps starting elections, and forces another step-down',
        about: 'n4: candidate',
        holds: (story) => story.count('steppedDown') >= 2,
        isUsual: true,
      },
    ],
    tradeoff: {
      title: 'Ignoring candidates while a leader is active keeps removed servers harmless.',
      sides: [{ name: 'Ignore disruptive candidates' }, { name: 'Respond to every candidate' }],
      rows: [leadersDeposed],
    },
  },
}
