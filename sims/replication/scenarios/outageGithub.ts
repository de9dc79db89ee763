// GitHub, October 2018: a short partition triggers a failover to the other coast. Time is scaled by 1/100.

import * as kit from '../../../src/kit/index.ts'
import type { ReplicationSystem, Scenario, Story } from '../system.ts'
import { completionWithValue, tookUs } from './cluster.ts'

const { MS } = kit
const CUT_MS = 600
const EAST = { region: 'east', distancesUs: { west: 30 * MS } }
const WEST = { region: 'west', distancesUs: { east: 30 * MS } }
const MANUAL = { failover: 'byHand' }

const lastWrite = (story: Story) => completionWithValue(story, 'c1', 3)
const lastWriteUs = (story: Story) => tookUs(kit.operation(story, 'c1', 2))

const lesson = kit.outageLesson<ReplicationSystem>({
  id: 'replication/outage-github-2018',
  title: 'GitHub, 2018: how did 43 seconds cost a day?',
  blurb: 'A short partition moves the database primary to the other coast, away from the application.',
  learnt:
    'A failover can cost more than the fault. Across regions, it strands unreplicated writes and adds latency that the application may not tolerate.',
  report: 'github.blog/2018-10-30-oct21-post-incident-analysis',
  limits:
    'The partition is 100 times shorter, and two servers stand for many clusters. The day of recovery, in which GitHub lost no user data, is omitted.',
  settings: { acks: 'none', leaseUs: 200 * MS, latencyMinUs: MS, latencyMaxUs: 2 * MS },
  rules: [],
  interventions: [
    kit.write('x1', 400, 'c1', 'x', 1),
    kit.cut('cut', CUT_MS, { name: 'Network partition', links: kit.between(['n1', 'c1'], ['n2', 'm']) }),
    kit.write('x2', CUT_MS + 10, 'c1', 'x', 2),
    kit.heal('heal', CUT_MS + 430),
    kit.write('x3', 1_500, 'c1', 'x', 3),
  ],
  durationUs: 2_000 * MS,
  opensUs: (CUT_MS - 1) * MS,
  symptoms: {
    say: 'October 2018: a network link fails for 43 seconds, and GitHub is slow and inconsistent for 24 hours. We start just before.',
    about: ['n1: primary', 'n2'],
    why: 'The application and the MySQL primaries run on the US East Coast, with replicas on the West Coast. Orchestrator fails over automatically.',
  },
  question: 'The primary will end up on the wrong coast, with writes missing. What would you change?',
  fails: (story) => story.count('writeLost') > 0 && lastWrite(story)?.fields.server === 'n2',
  steps: [
    {
      at: (story) => story.intervention('cut'),
      say: 'A partition cuts off the East data center, with the primary and the application.',
      about: 'partition',
      why: 'The real cause was maintenance on optical equipment. Orchestrator kept a quorum outside that data center.',
    },
    {
      at: (story) => story.first('completed', ({ fields }) => fields.value === 2 && fields.server === 'n1'),
      say: 'East acknowledges x=2, which cannot reach West.',
      about: ['n1>c1: OK', 'n1/log: x=2'],
      why: 'The primary does not wait for the other coast. One of GitHub’s busiest clusters took 954 such writes.',
    },
    {
      at: (story) => kit.findNote(story, 'promotes', { primary: 'n2' }),
      say: 'Orchestrator gets no heartbeats from East, so it decides to promote West, which lacks x=2.',
      about: ['m/primary: West', 'n2/log: x=1'],
      why: 'It cannot tell a short partition from a lost data center. Nothing in its configuration forbids a promotion in another region.',
    },
    {
      at: (story) => kit.findNote(story, 'dropped', { node: 'n1' }),
      say: 'The partition has healed, but the logs disagree. To follow West, East has to discard x=2.',
      about: ['n1/log', 'n2: primary'],
      why: 'The model truncates the log at once. GitHub saved the stranded writes for reconciliation, and spent hours rebuilding East from backups.',
    },
    {
      at: lastWrite,
      say: 'The application’s writes now cross the country. At GitHub, that latency made the site unusable for many.',
      about: 'n2>c1: OK',
      why: 'The application was built for a database in the same data center. Switching straight back would have discarded over 30 minutes of writes that only West had.',
    },
  ],
  fix: {
    label: 'Never promote across regions',
    change: { settings: MANUAL },
    feedback: 'GitHub chose this. A short partition then costs only a short outage.',
    intro: {
      say: 'GitHub’s fix: Orchestrator may no longer promote a primary in another region',
      about: 'm/primary',
      why: 'Failover within a region stays automatic. The model’s only replica is in the West, so it switches to manual failover.',
    },
    step: {
      at: (story) => kit.findNote(story, 'waits', { why: 'hand' }),
      say: 'Orchestrator has lost contact with East, but does not promote West.',
      about: ['m/primary: East', 'partition'],
      why: 'East’s lease has expired, so no server takes writes for now. That pause is the price of the fix.',
    },
    result: {
      say: 'East is still the primary after the partition, and x=2 has reached West',
      about: ['n1: primary', 'n2/log: x=2'],
      why: 'Only one server ever took writes, so the logs cannot disagree. The replica simply catches up.',
    },
    works: (story) => story.count('writeLost') === 0 && (lastWriteUs(story) ?? 30 * MS) < 30 * MS,
  },
  alternatives: [
    {
      label: 'Fail over faster',
      change: { settings: { leaseUs: 150 * MS } },
      feedback: 'The failover did the damage. A faster one reacts to even shorter partitions.',
    },
    {
      label: 'Wait for West on every write',
      change: { settings: { acks: 'all' } },
      feedback: 'That protects the data, but every write crosses the country, even on a good day.',
    },
  ],
  conclusion: 'Waiting out a short partition is cheaper than failing over across regions.',
  rows: [kit.requestLatencyRow('Write latency afterwards', 'c1', 2), kit.clientRows.lostWrites],
  summary: {
    say: (story) =>
      `${lastWrite(story)?.fields.server === 'n1' ? 'East' : 'West'} is the primary. Acknowledged writes lost: ${story.count('writeLost')}.`,
    about: 'm/primary',
  },
  interview: {
    question: 'Would you fail over to another region automatically?',
    answer: [
      'Within a region I would, because the replicas are close and the application sees the same latency afterwards.',
      'Across regions, asynchronous replication strands the latest writes, and failing back is slow.',
      'So I would let a person decide, move the application together with its database, and rehearse it.',
    ],
    followUp: {
      question: 'With that fix, what if the East database is really gone?',
      change: { settings: MANUAL, without: ['cut', 'heal', 'x2'], add: [kit.crash('crash', CUT_MS, 'n1')] },
      steps: [
        {
          at: (story) => story.at(story.endUs),
          say: 'East has crashed. West is healthy, but nobody promotes it, so x=3 is never written.',
          about: ['n1: crashed', 'n2/log: x=1'],
          why: 'The same rule that ignores a short partition also ignores a long one. Someone has to be paged.',
        },
      ],
      answer: 'Writes stop until an operator promotes West. You accept a longer outage in the rare case.',
    },
  },
})

export const outageGithub: Scenario = {
  ...lesson,
  topology: [
    { id: 'n1', process: 'replica', label: 'East', ...EAST },
    { id: 'n2', process: 'replica', label: 'West', ...WEST },
    { id: 'm', process: 'master', label: 'Orchestrator', ...WEST },
    { id: 'c1', process: 'client', label: 'App', ...EAST },
  ],
  unusedParts: ['applied', 'members', 'timeout', 'n1 timeout', 'n2 timeout'],
}
