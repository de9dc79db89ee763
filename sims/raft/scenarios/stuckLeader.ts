// Links fail so that only one server can still reach all the others. That server could win an election, but it still
// hears from the leader, so it neither campaigns nor grants pre-votes. The leader cannot reach a majority, and without
// CheckQuorum it does not step down. All servers are up, but nothing is committed.

import { between, guaranteesHold, type Intervention, MS, write } from '../../../src/kit/index.ts'
import type { Scenario, Story, StoryNote } from '../system.ts'
import { leads, n1Campaigns, topology } from './cluster.ts'
import { acknowledgedWrites, timeUntil } from './measures.ts'

const CUT_US = 300 * MS
const OPENS_US = 290 * MS

const gaveUp = (story: Story) => story.first('gaveUp', undefined, CUT_US)

/** True if PreVote is on and n1 remains the leader until the end, but commits nothing after the partition. */
function isStuck(story: Story): boolean {
  return (
    story.count('elected') === 1 &&
    leads(story.node('n1', story.at(story.endUs))) &&
    story.first('committed', undefined, CUT_US) === null &&
    story.settings.preVote === true
  )
}

/** The note at which n3 refuses a pre-vote because it still hears from n1. */
function refusal(story: Story): StoryNote<'preVoteRefused'> | null {
  return story.first(
    'preVoteRefused',
    ({ node, fields }) => node === 'n3' && fields.why === 'heardLeader',
    CUT_US,
  )
}

function ifStuck<Note>(moment: (story: Story) => Note | null): (story: Story) => Note | null {
  return (story) => (isStuck(story) ? moment(story) : null)
}

export const stuckLeader: Scenario = {
  id: 'raft/stuck-leader',
  sim: 'raft',
  title: 'Why would five running servers stop committing writes?',
  blurb: 'Some links fail. One server still reaches all the others, but it does not become the leader.',
  question: 'What keeps a healthy majority from replacing a leader that cannot commit?',
  learnt:
    'PreVote alone can protect a leader that has lost its majority. With CheckQuorum it steps down, and another server can win.',
  minutes: 5,
  after: 'raft/deaf-follower',
  seed: '11',
  topology: topology(5, 1),
  settings: {},
  rules: [],
  interventions: [
    n1Campaigns,
    switchOn('preVote', 280),
    {
      id: 'cut',
      atUs: CUT_US,
      do: {
        kind: 'cut',
        name: 'all reach only n3',
        links: [
          ...between(['n1'], ['n2', 'n4', 'n5']),
          ...between(['n2'], ['n4', 'n5']),
          ...between(['n4'], ['n5']),
        ],
      },
    },
    write('x1', 310, 'c1', 'x', 1),
  ],
  durationUs: 5_000 * MS,
  opensAt: (story) => story.at(OPENS_US),
  press: { label: 'Cut the links', does: 'next' },
  beats: [
    {
      at: (story) => (leads(story.node('n1', story.at(OPENS_US))) ? story.at(OPENS_US) : null),
      say: 'n1 leads a healthy cluster.',
      about: 'n1: leader',
    },
    {
      at: (story) => story.intervention('cut'),
      say: 'n1, n2, n4 and n5 can no longer reach each other. All of them still reach n3, and n3 reaches them.',
      about: ['n3', 'n1~n2', 'n1~n4', 'n1~n5'],
    },
    {
      at: ifStuck((story) => story.first('proposed', ({ node }) => node === 'n1', CUT_US)),
      say: 'n1 appends {key}={value} to its log. Only n3 can store it as well, and two of five servers are not a majority: {client} gets no reply.',
      about: ['n1/log: {key}={value}', 'n1/status: needs 3'],
    },
    {
      at: ifStuck(refusal),
      say: '{candidate} times out and requests a pre-vote. n3 refuses, because it still gets heartbeats from n1.',
      about: 'n3>{candidate}: would refuse',
    },
    {
      at: ifStuck((story) =>
        story.first('quorumMissed', ({ node }) => node === 'n1', refusal(story)?.atUs ?? CUT_US),
      ),
      say: 'Only n3 responds to n1. CheckQuorum is off, so n1 does not step down.',
      about: ['n1: leader', 'n1/status: 2 of 5'],
      why: 'Only n3 can reach a majority. But n1’s heartbeats keep resetting its timer, so it never runs for leader.',
    },
    {
      at: ifStuck(gaveUp),
      say: '{node} gives up. All five servers are up, and nothing has been committed since the links failed.',
      about: ['{node}/status: unknown', 'n1/status: 2 of 5'],
    },
    {
      at: (story) => story.first('steppedDown', ({ fields }) => fields.why === 'quorumLost', CUT_US),
      say: '{node} has not heard from a majority, so CheckQuorum makes it step down.',
      about: '{node}: follower',
      why: 'Stepping down stops the heartbeats. n3 can then time out and win an election.',
      isForChangedRuns: true,
    },
  ],
  predict: {
    at: ifStuck((story) => story.first('proposed', ({ node }) => node === 'n1', CUT_US)),
    question: 'The leader n1 can only reach n3, which can reach every server. Who commits the write?',
    options: [
      {
        text: 'n3, as soon as it is elected',
        feedback: 'n3 could win. But it gets heartbeats from n1, so its election timeout never expires.',
      },
      {
        text: 'n1, because n3 forwards the entry',
        feedback: 'Followers do not forward entries. Each server gets them directly from the leader.',
      },
      {
        text: 'Nobody',
        feedback: 'n1 reaches too few servers to commit anything, and enough of them to stay the leader.',
      },
    ],
    answer: (story) => (isStuck(story) ? 2 : null),
  },
  contrast: {
    say: 'Now CheckQuorum is enabled as well',
    change: { add: [switchOn('checkQuorum', 290)] },
    claims: [
      guaranteesHold,
      {
        text: 'n3, which can reach every server, replaces n1 as the leader',
        about: 'n3: leader',
        holds: (story) =>
          story.first('steppedDown', ({ node }) => node === 'n1') !== null &&
          story.last('elected')?.node === 'n3',
      },
      {
        text: 'The blocked write succeeds',
        about: 'c1/status: OK',
        holds: ({ history }) => history[0]?.outcome === 'ok',
      },
    ],
    tradeoff: {
      title: 'PreVote needs CheckQuorum, or an isolated leader can block all writes.',
      sides: [{ name: 'PreVote only' }, { name: 'PreVote and CheckQuorum' }],
      rows: [
        acknowledgedWrites,
        timeUntil('Time without a commit', CUT_US, (story) => story.first('committed', undefined, CUT_US)),
      ],
    },
  },
}

function switchOn(key: string, atMs: number): Intervention {
  return { id: key, atUs: atMs * MS, do: { kind: 'set', key, value: true } }
}
