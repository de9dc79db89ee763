// Cloudflare, November 2020: one etcd server loses its link to the leader, and its elections interrupt writes.

import * as kit from '../../../src/kit/index.ts'
import type { RaftSystem, Scenario, Story } from '../system.ts'
import { leads, timeout, topology } from './cluster.ts'
import { leadersDeposed, tally } from './measures.ts'

const { MS } = kit
const CUT_MS = 300
const PRE_VOTE: kit.Intervention = {
  id: 'preVote',
  atUs: (CUT_MS - 20) * MS,
  do: { kind: 'set', key: 'preVote', value: true },
}

const candidacy = (story: Story) => story.first('candidate', kit.by('n1'), CUT_MS * MS)
const deposition = (story: Story) =>
  story.first('steppedDown', ({ node, fields }) => node === 'n3' && fields.from === 'n2', CUT_MS * MS)
const elections = (story: Story) => story.count('candidate', ({ atUs }) => atUs > CUT_MS * MS)

const lesson = kit.outageLesson<RaftSystem>({
  id: 'raft/outage-cloudflare-2020',
  title: 'Cloudflare, 2020: can one bad link stop etcd?',
  blurb: 'A faulty switch separates one server from the leader. Both still reach the third.',
  learnt:
    'In a partial partition, a server that cannot hear the leader can still depose it. PreVote makes it ask the others first.',
  report: 'blog.cloudflare.com/a-byzantine-failure-in-the-real-world',
  limits:
    'This is textbook Raft, which settles once n2 wins; etcd was disrupted for six minutes. The database failovers that followed are omitted.',
  settings: {},
  rules: [],
  interventions: [
    timeout('n3-stands', 20, 'n3'),
    kit.cut('cut', CUT_MS, { name: 'Faulty switch', links: kit.between(['n1'], ['n3']) }),
    kit.write('x1', CUT_MS + 10, 'c1', 'x', 1, { to: 'n3' }),
  ],
  durationUs: 3_000 * MS,
  opensUs: (CUT_MS - 1) * MS,
  symptoms: {
    say: 'November 2020: a switch half fails, etcd stops taking writes, and Cloudflare’s API is degraded for over six hours. We start just before.',
    about: 'n3: leader',
    why: 'etcd is a key-value store built on Raft. Cloudflare’s database clusters use it to record which primary is healthy.',
  },
  question:
    'All three etcd servers will stay up, yet elections will interrupt writes. What would you change?',
  fails: (story) =>
    (candidacy(story)?.row ?? Number.NaN) < (deposition(story)?.row ?? -1) &&
    story.count('elected', kit.by('n1')) === 0,
  steps: [
    {
      at: (story) => story.intervention('cut'),
      say: 'The switch drops traffic between n1 and n3. Both still reach n2: a partial partition.',
      about: 'n1~n3',
      why: 'n3 and n2 are a majority, so they can keep committing. Had the switch failed completely, its twin would have carried the traffic.',
    },
    {
      at: candidacy,
      say: 'n1 gets no heartbeats, so it starts an election in term {term}.',
      about: ['n1: candidate', 'n1/term: {term}'],
      why: 'To n1, a broken link looks like a crashed leader. Its vote request reaches only n2.',
    },
    {
      at: deposition,
      say: 'n2 passes on the higher term, and n3 steps down. Without a leader, nobody can write.',
      about: ['n2>n3', 'n3/term: {term}'],
      why: 'Every server must adopt a higher term, even from a candidate that cannot win. n1 cannot win, because it has missed a write.',
    },
    {
      at: (story) => story.first('elected', undefined, deposition(story)!.atUs),
      say: 'Writes can resume when {node} wins term {term}. At Cloudflare, elections went on for six minutes.',
      about: '{node}: leader',
      why: 'Database clusters that could not write to etcd promoted new primaries, and rebuilt their replicas. That overloaded the authentication database for hours.',
    },
  ],
  fix: {
    label: 'Turn on PreVote',
    change: { add: [PRE_VOTE] },
    feedback: 'A server must then find a majority that also misses the leader before it raises its term.',
    intro: {
      say: 'The fix that researchers proposed afterwards: turn on PreVote',
      about: 'n1',
      why: 'Cloudflare itself revisited the settings of its database failover, which this model omits. A later study found that PreVote might have prevented the outage.',
      source: '“Examining Raft’s behaviour during partial network failures”, 2021',
    },
    step: {
      at: (story) => story.first('preCandidate', kit.by('n1'), CUT_MS * MS),
      say: 'n1 times out, but first asks whether it could win. Its term stays the same.',
      about: ['n1: pre-candidate', 'n1/term'],
      why: 'A pre-vote changes nobody’s term. n2 still hears the leader, so it refuses.',
    },
    result: {
      say: 'No election starts, and n3 leads throughout',
      about: 'n3: leader',
      why: 'n1 falls behind until the switch recovers. The majority does not need it.',
    },
    works: (story) => elections(story) === 0 && leads(kit.nodeNamed(story, 'n3')),
  },
  alternatives: [
    {
      label: 'Send heartbeats more often',
      change: { settings: { heartbeatUs: 20 * MS } },
      feedback: 'More heartbeats do not help a server that receives none of them.',
    },
    {
      label: 'Raise the election timeout',
      change: { settings: { electionMinUs: 400 * MS, electionMaxUs: 800 * MS } },
      feedback: 'That only delays each election, and makes the pause after it longer.',
    },
  ],
  conclusion: 'With PreVote, one broken link no longer deposes a healthy leader.',
  rows: [leadersDeposed, tally('Elections started', elections)],
  summary: { say: (story) => `Elections since the switch failed: ${elections(story)}.`, about: 'n1/term' },
  interview: {
    question: 'Your consensus cluster has a healthy majority. Can it still be unavailable?',
    answer: [
      'Yes: Raft stays safe on any network, but it makes progress only under a stable leader.',
      'In a partial partition, one server can keep forcing elections, so I would turn on PreVote and CheckQuorum.',
      'I would also make sure that a short loss of the coordination service cannot trigger an expensive failover.',
    ],
    followUp: {
      question: 'Does PreVote also block the election after a real crash?',
      change: { add: [PRE_VOTE, kit.crash('crash', 1_000, 'n3')] },
      steps: [
        {
          at: (story) => story.first('elected', undefined, 1_000 * MS),
          say: 'n3 has crashed. Now both survivors miss the leader, and {node} wins.',
          about: ['n3: crashed', '{node}: leader'],
          why: 'A server grants a pre-vote once it no longer hears a leader. The real election follows.',
        },
      ],
      answer: 'No. It adds one round trip to an election that a majority wants.',
    },
  },
})

export const outageCloudflare: Scenario = { ...lesson, topology: topology(3, 1) }
