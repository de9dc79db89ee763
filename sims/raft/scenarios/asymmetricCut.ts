// An asymmetric partition: one follower can send but not receive. The follower times out repeatedly, and each time its
// higher term deposes the leader. With PreVote and CheckQuorum, the follower must win a pre-vote first, and servers
// that still hear from a leader refuse that pre-vote.

import { oneWay } from '../../../src/kit/chaos/partitions.ts'
import { by, guaranteesHold, type Intervention, MS, write } from '../../../src/kit/index.ts'
import type { Scenario, Story } from '../system.ts'
import { leads, n1Campaigns, topology } from './cluster.ts'
import { leadersDeposed, slowestWrite } from './measures.ts'

const CUT_US = 300 * MS
const OPENS_US = 290 * MS
const OTHERS = ['n1', 'n2', 'n3', 'n4']

const electionsAfterCut = (story: Story) => story.count('elected', ({ atUs }) => atUs > CUT_US)
/** Finds each time that a leader steps down because of a higher term that originated at n5. */
export const depositions = (story: Story) =>
  story.notes
    .filter((note) => note.code === 'steppedDown')
    .filter(
      ({ atUs, fields }) => atUs > CUT_US && fields.why === 'higherTerm' && isFromN5(story, fields.term),
    )

function isFromN5(story: Story, term: number): boolean {
  return story.first('candidate', ({ fields }) => fields.term === term)?.node === 'n5'
}

function isBeforeFirstDeposition(story: Story) {
  const first = depositions(story)[0]?.row ?? Number.POSITIVE_INFINITY
  return ({ row }: { readonly row: number }) => row < first
}

export const asymmetricCut: Scenario = {
  id: 'raft/deaf-follower',
  sim: 'raft',
  title: 'Why would a healthy cluster keep losing its leader?',
  blurb:
    'One follower can send messages but not receive them. The other four are healthy, yet they keep losing their leader.',
  question: 'Four of five servers are fully connected. What could depose their leader?',
  learnt:
    'A server that gets no heartbeats starts elections, and its higher term deposes every leader. PreVote and CheckQuorum prevent that.',
  minutes: 6,
  after: 'raft/two-leaders',
  seed: '11',
  topology: topology(5, 1),
  settings: {},
  rules: [],
  interventions: [
    n1Campaigns,
    {
      id: 'deaf',
      atUs: CUT_US,
      do: { kind: 'cut', name: 'n5 hears nobody', links: oneWay([...OTHERS, 'c1'], ['n5']) },
    },
    write('x1', 310, 'c1', 'x', 1),
    write('x2', 1_500, 'c1', 'x', 2),
    write('x3', 3_000, 'c1', 'x', 3),
  ],
  durationUs: 5_000 * MS,
  opensAt: (story) => story.at(OPENS_US),
  press: { label: 'Drop messages to n5', does: 'next' },
  beats: [
    {
      at: (story) => (leads(story.node('n1', story.at(OPENS_US))) ? story.at(OPENS_US) : null),
      say: 'n1 leads a healthy cluster.',
      about: 'n1: leader',
    },
    {
      at: (story) => story.intervention('deaf'),
      say: 'An asymmetric partition begins: n5 can send messages but not receive them.',
      about: ['n5', 'n1~n5'],
    },
    {
      at: (story) => story.first('completed', isBeforeFirstDeposition(story), CUT_US),
      say: 'The other four still commit writes: {server} acknowledges {key}={value} to {node}.',
      about: '{node}/status: {key}={value}: OK',
    },
    {
      at: (story) =>
        story.first('candidate', ({ node, fields }) => node === 'n5' && fields.why === 'silence', CUT_US),
      say: 'n5 gets no heartbeats, so its election timeout expires. It becomes a candidate in term {term}.',
      about: ['n5: candidate', 'n5/term: {term}'],
    },
    {
      at: (story) => depositions(story)[0] ?? null,
      say: '{node} sees the higher term {term} from {from} and must step down, although it was a healthy leader.',
      about: ['{from}>{node}', '{node}/term: {term}'],
      why: 'A higher term may mean that a newer leader exists. The leader cannot tell that this candidate has no chance.',
    },
    {
      at: (story) =>
        story.first('elected', ({ node }) => node !== 'n5' && depositions(story).length > 0, CUT_US),
      say: 'The others elect {node} in term {term}. Its heartbeats cannot reach n5 either.',
      about: ['{node}: leader', 'n5'],
    },
    {
      at: (story) => depositions(story)[1] ?? null,
      say: 'n5 has timed out again, and {node} steps down for term {term}.',
      about: ['{node}/term: {term}', 'n5/term'],
    },
    {
      at: (story) => story.first('preCandidate', by('n5'), CUT_US),
      say: 'n5 times out, but with PreVote it cannot raise its term until a majority agrees.',
      about: ['n5: pre-candidate', 'n5/term'],
      why: 'A pre-vote changes nobody’s term. n5 never hears a yes, so it never starts a real election.',
      isForChangedRuns: true,
    },
  ],
  predict: {
    at: (story) => story.first('candidate', ({ node }) => node === 'n5', CUT_US),
    question: 'n5 cannot receive any messages. Can it harm the cluster?',
    options: [
      {
        text: 'No: it can never win',
        feedback:
          'It never receives its votes, so it cannot win. But its higher term is enough to depose a leader.',
      },
      {
        text: 'Yes: its higher term deposes every leader',
        feedback: 'A server that sees a higher term must adopt it, whoever it comes from.',
      },
      {
        text: 'Only if it has the longest log',
        feedback: 'The log decides who may win. A higher term is enough to make a leader step down.',
      },
    ],
    answer: (story) => (depositions(story).length > 0 ? 1 : null),
  },
  contrast: {
    say: 'Now PreVote and CheckQuorum are enabled before the failure',
    change: { add: [switchOn('preVote'), switchOn('checkQuorum')] },
    claims: [
      guaranteesHold,
      {
        text: 'No leader is deposed',
        about: 'n1: leader',
        holds: (story) => depositions(story).length === 0 && electionsAfterCut(story) === 0,
      },
      {
        text: 'All three writes succeed',
        about: 'c1/status: x=3: OK',
        holds: ({ history }) => history.every(({ outcome }) => outcome === 'ok'),
      },
    ],
    tradeoff: {
      title: 'PreVote stops one faulty follower from deposing healthy leaders.',
      sides: [{ name: 'Basic Raft' }, { name: 'PreVote and CheckQuorum' }],
      rows: [leadersDeposed, slowestWrite],
    },
  },
}

function switchOn(key: string): Intervention {
  return { id: key, atUs: CUT_US - 10 * MS, do: { kind: 'set', key, value: true } }
}
