// The ending of the gossip lesson: vary the protocol period, then partition the cluster.

import * as kit from '../../../src/kit/index.ts'
import { MS } from '../../../src/kit/index.ts'
import type { Scenario, Story } from '../system.ts'
import { crashDelayRow } from './common.ts'

const CRASH_MS = 200
/** Every option is pictured this long after the crash. */
const SNAPSHOT_MS = 265
const LEFT = ['n1', 'n2', 'n3']
const RIGHT = ['n4', 'n5', 'n6']

function describeSpread(story: Story) {
  const row = story.at((CRASH_MS + SNAPSHOT_MS) * MS)
  const informed = [...LEFT, ...RIGHT].filter(
    (id) => story.node(id, row, 'member').memory?.members.n6?.status === 'dead',
  )
  const pingsPerSecond = Number(((1_000 * MS) / story.settings.periodUs).toFixed(1))
  return {
    row,
    say: `${SNAPSHOT_MS} ms after the crash, the news has reached ${informed.length} of 5 members. Each sends ${pingsPerSecond} pings per second.`,
    about: informed.length === 0 ? 'n1/peers' : informed.map((id) => `${id}/peers: n6 dead`),
  }
}

export const introEnding: NonNullable<Scenario['ending']> = {
  control: {
    label: 'Protocol period',
    prompt: 'Change how often members ping, and watch how many already list n6 as dead.',
    options: [50, 100, 200, 250, 400].map((ms) => ({
      label: `${ms} ms`,
      value: ms,
      change: { settings: { periodUs: ms * MS } },
    })),
    initial: 2,
    measure: crashDelayRow('Time until all know', 'spreadAfterUs'),
    result: describeSpread,
  },
  question: 'How would a thousand servers keep track of which ones are alive?',
  answer: [
    'All-to-all heartbeats grow quadratically, so I would use a gossip protocol such as SWIM, in which each member pings one peer per period.',
    'Changes ride on those pings and reach everyone in a logarithmic number of periods, at a constant load per member.',
    'The lists are only eventually consistent, so I would use them for routing, and use consensus wherever members must agree.',
  ],
  followUp: {
    question: 'What do the lists say if the network splits in two?',
    change: {
      without: ['crash'],
      add: [kit.cut('split', CRASH_MS, { name: 'Network partition', links: kit.between(LEFT, RIGHT) })],
    },
    steps: [
      {
        at: (story) => story.intervention('split'),
        say: 'This time nobody crashes. A partition separates n1, n2 and n3 from the other three.',
        about: 'partition',
        hidesOtherMessages: true,
        why: 'No member is told about a partition. Each one learns only whether its own pings are answered.',
      },
      {
        at: (story) => kit.findNote(story, 'declaresDead', { node: 'n1', member: 'n6' }),
        say: 'n1 gets no ack and declares n6 dead, although n6 is running. This is a false positive.',
        about: ['n1/peers: n6 dead', 'n6'],
        hidesOtherMessages: true,
        why: 'An unreachable member is just as silent as a crashed one. Gossip will spread this mistake as efficiently as it spread the real crash.',
      },
      {
        at: (story) => story.at(story.endUs),
        say: 'Soon each half lists the whole other half as dead, and carries on as if it were the cluster.',
        about: ['n1/peers: n4 dead', 'n4/peers: n1 dead'],
        hidesOtherMessages: true,
        why: 'Unlike Raft, gossip never asks for a majority. If each half picked a leader from its own list, there would be two leaders.',
      },
    ],
    answer:
      'Each side declares the other dead and keeps running. Gossip stays available but gives no agreement, so leaders and locks need consensus.',
  },
}
