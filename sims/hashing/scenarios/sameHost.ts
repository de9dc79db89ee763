// Eight nodes on three hosts, with three replicas per key. One host fails with all its disks. Whether a key survives
// depends on whether replica placement took hosts into account.

import { breaks, count, MS } from '../../../src/kit/index.ts'
import { allKeys } from '../protocol/keys.ts'
import { ownersOf } from '../protocol/layout.ts'
import type { Scenario, Story } from '../system.ts'
import { loseDisk, topology, viewOf } from './cluster.ts'
import { failedRequests } from './tradeoffs.ts'

const OPENS_MS = 150
export const DIE_MS = 250
const HOST_A = ['n1', 'n2', 'n3', 'n4']

export function gone(story: Story): number {
  const { now } = viewOf(story)
  const disks = story.nodes.filter((node) => node.process === 'store').map(({ disk }) => disk.data)
  return allKeys(now.posts).filter((key) => disks.every((data) => !(key in data))).length
}

/** Whether each key has exactly one of its three replicas on host a. */
function isApart(story: Story): boolean {
  const { origin } = viewOf(story)
  return (
    story.settings.copies === 3 &&
    allKeys(origin.posts).every(
      (key) => ownersOf(origin, key).filter((id) => HOST_A.includes(id)).length === 1,
    )
  )
}

export const sameHost: Scenario = {
  id: 'hashing/same-host',
  sim: 'hashing',
  title: 'Failure domains: can one host take out all three replicas?',
  blurb:
    'Eight nodes on three hosts, and three replicas of each key. Then one host fails with all its disks.',
  question: 'Host a fails with all its disks. Which keys are lost?',
  learnt:
    'Replication protects only against independent failures, so put each replica in a separate failure domain.',
  minutes: 3,
  after: 'hashing/node-joins',
  seed: '1',
  topology: topology({
    nodes: 8,
    clients: 3,
    domains: ['host a', 'host a', 'host a', 'host a', 'host b', 'host b', 'host c', 'host c'],
  }),
  unusedNodes: ['dir'],
  settings: { copies: 3, posts: 160, workloadEveryUs: 30 * MS, workloadReads: 0.5, clientTimeoutUs: 60 * MS },
  rules: [],
  interventions: HOST_A.map((node) => loseDisk(`lose-${node}`, DIE_MS, node)),
  durationUs: 700 * MS,
  opensAt: (story) => story.at(OPENS_MS * MS),
  press: { label: 'Let host a fail', does: 'next' },
  beats: [
    {
      at: (story) => (story.settings.copies === 3 ? story.at(OPENS_MS * MS) : null),
      say: 'Each key has three replicas among eight nodes, but n1 to n4 all run on host a.',
      about: ['n1', 'n2', 'n3', 'n4'],
      hidesOtherMessages: true,
    },
    {
      at: (story) =>
        isApart(story) && story.settings.writes === 'majority'
          ? story.first('wrote', undefined, OPENS_MS * MS)
          : null,
      say: '{node} acknowledges a write to {key} once two replicas on different hosts have it.',
      about: '{node}>{client}: OK',
      hidesOtherMessages: true,
    },
    {
      at: (story) => story.intervention('lose-n4'),
      say: 'Host a fails, and its four disks are lost.',
      about: ['n1: crashed', 'n2: crashed', 'n3: crashed', 'n4: crashed'],
      hidesOtherMessages: true,
    },
    {
      at: (story) => (isApart(story) ? story.first('found', undefined, (DIE_MS + 20) * MS) : null),
      say: '{client} reads {key}. Every key still has two replicas on other hosts, so reads and writes continue.',
      about: '{node}>{client}: {key}',
      hidesOtherMessages: true,
      why: 'Placement skipped any node whose host already had a replica. One host can therefore take only one of a key’s three copies with it.',
    },
  ],
  predict: {
    at: (story) => (isApart(story) ? story.intervention('lose-n4') : null),
    question: 'The three replicas of a key are always on three hosts. How many keys are lost with host a?',
    options: [
      { text: 'None', feedback: 'Each key had exactly one replica on host a.' },
      {
        text: 'About one in fourteen',
        feedback: 'That would happen if replica placement ignored hosts.',
      },
      {
        text: 'A third',
        feedback: 'A third of all replicas is lost. But no key had more than one of them there.',
      },
    ],
    answer: (story) => (gone(story) === 0 ? 0 : null),
  },
  contrast: {
    say: 'The same failure, but replica placement ignores hosts',
    change: { rules: ['sameHosts'] },
    claims: [
      { ...breaks('apart', 'replicas of the same key shared a host'), about: 'n1' },
      {
        text: 'Keys with all three replicas on host a are lost',
        about: 'ring/lost',
        why: 'Replicas protect only against failures that they do not share. Three copies on one host are lost together.',
        holds: (story) => story.intervention('lose-n4') !== null && gone(story) > 0,
      },
      {
        text: 'A request fails because too few replicas of its key are left',
        about: 'c2/status: failed',
        hidesOtherMessages: true,
        holds: (story) => story.count('gaveUp') > 0,
        isUsual: true,
      },
    ],
    tradeoff: {
      title: 'Replicas that share a host are lost together.',
      sides: [{ name: 'Host-aware placement' }, { name: 'Hosts ignored' }],
      rows: [(story) => count('Keys lost', gone(story)), failedRequests],
    },
  },
}
