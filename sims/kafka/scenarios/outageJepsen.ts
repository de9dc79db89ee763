// Jepsen's test of Kafka 0.8, 2013: the ISR shrinks to the leader, and a stale replica then replaces that leader.

import * as kit from '../../../src/kit/index.ts'
import type { Scenario, Story, System } from '../system.ts'
import { TIMING, topology } from './common.ts'

const { MS } = kit

const lostCount = ({ truth }: Story) => truth.wrong.length

const lesson = kit.outageLesson<System>({
  id: 'kafka/outage-jepsen-2013',
  title: 'Jepsen, 2013: why did Kafka lose writes?',
  blurb: 'Producers wait for every in-sync replica, and Kafka still loses acknowledged records.',
  learnt:
    'Waiting for all in-sync replicas means little if that set can shrink to one. Set a minimum, and refuse writes below it.',
  report: 'aphyr.com/posts/293-jepsen-kafka',
  limits:
    'The model is today’s Kafka with the old safety settings and short timeouts. A controller replaces ZooKeeper, and three records stand for 1,000.',
  settings: { ...TIMING, minInsyncReplicas: 1, uncleanElection: true, replicaLagUs: 400 * MS },
  rules: [],
  interventions: [
    kit.write('x1', 300, 'c1', 'x', 1),
    kit.cut('followers', 500, { name: 'b1 loses its followers', links: kit.between(['b1'], ['b2', 'b3']) }),
    kit.write('x2', 1_300, 'c1', 'x', 2),
    kit.write('x3', 1_400, 'c1', 'x', 3),
    kit.cut('controller', 1_600, { name: 'b1 loses the controller', links: kit.between(['b1'], ['k1']) }),
  ],
  durationUs: 3_600 * MS,
  opensUs: 499 * MS,
  symptoms: {
    say: '2013: Jepsen partitions a prerelease of Kafka 0.8, which loses 520 of 987 acknowledged writes. We start just before.',
    about: 'k1/in sync: b1 b2 b3',
    why: 'Jepsen tests databases by injecting faults and checking what their clients were told. This was a test, not a production outage.',
  },
  question: 'The producer already waits for all in-sync replicas (ISR). What would you change?',
  fails: (story) => story.count('electsUnclean') > 0 && story.count('lags') > 0 && lostCount(story) === 2,
  steps: [
    {
      at: (story) => story.last('leavesIsr', ({ fields }) => fields.broker !== 'b1'),
      say: 'A partition separates b1 from its followers. They fall behind, and the ISR shrinks to b1 alone.',
      about: ['k1/in sync: b1', 'b1~b2'],
      why: 'Dropping slow followers keeps the partition writable. Unlike a majority quorum, this ISR has no lower limit.',
    },
    {
      at: (story) => kit.findNote(story, 'acknowledged', { record: 'x=3' }),
      say: 'b1 acknowledges x=2 and x=3. Every in-sync replica has them, but that is one copy.',
      about: ['b1>c1: OK x=3', 'b2/P0: x=1'],
      why: 'The producer gets the same OK as before. It cannot see that its records are no longer replicated.',
    },
    {
      at: (story) => story.first('electsUnclean'),
      say: 'b1 loses the controller too. No in-sync replica is left, so the controller elects the stale {broker}.',
      about: ['k1/in sync: {broker}', 'b1~k1'],
      why: 'This is an unclean leader election. It favors availability over the records that the new leader lacks.',
    },
    {
      at: (story) => story.last('lost'),
      say: '{broker} leads without x=2 and x=3. Both were acknowledged, and both are lost.',
      about: ['{broker}/P0: x=1', 'c1: lost'],
      why: 'The new leader’s log is authoritative. When b1 returns, it truncates its own log to match.',
    },
  ],
  fix: {
    label: 'Require two in-sync replicas',
    change: { settings: { minInsyncReplicas: 2 } },
    feedback: 'Jepsen recommended a minimum, and Kafka later added it as min.insync.replicas.',
    intro: {
      say: 'Kafka’s later fix: min.insync.replicas, here set to 2',
      about: 'b1',
      why: 'The report recommended a lower limit on the ISR. Kafka added one, but you have to set it: the default is 1.',
    },
    step: {
      at: (story) => story.first('backsOff'),
      say: 'b1 is the only in-sync replica, so it answers with an error instead of an OK. Alice will retry.',
      about: 'b1>c1: the ISR shrank',
      why: 'An error leaves the record with the producer. A false OK would make her forget it.',
    },
    result: {
      say: 'The retries reach the new leader, and no acknowledged record is lost',
      about: 'b2/P0: x=3',
      why: 'Nothing was committed while b1 was alone. The followers therefore had every acknowledged record.',
    },
    works: (story) => lostCount(story) === 0 && story.count('backsOff') > 0 && kit.isOk(story, 'c1', 2),
  },
  alternatives: [
    {
      label: 'Let the producer retry longer',
      change: { settings: { deliveryTimeoutUs: 10_000 * MS } },
      feedback: 'The producer got an OK, so it has no reason to retry.',
    },
    {
      label: 'Replace a lost leader sooner',
      change: { settings: { brokerSessionUs: 500 * MS } },
      feedback: 'The new leader lacks the same records, however soon it is elected.',
    },
  ],
  conclusion: 'A minimum ISR turns silent data loss into a visible delay.',
  rows: [
    (story) => kit.harm('Acknowledged records lost', lostCount(story)),
    kit.requestLatencyRow('Latency of x=3', 'c1', 2),
  ],
  summary: {
    say: (story) => `Alice got ${story.count('acknowledged')} OKs. Records lost: ${lostCount(story)}.`,
    about: 'b2/P0',
  },
  interview: {
    question: 'Is acks=all enough to make a Kafka write durable?',
    answer: [
      'No: it waits for the replicas that are in sync right now, which can be the leader alone.',
      'I would use three replicas with min.insync.replicas=2, and keep unclean leader election off.',
      'Writes then fail when two replicas are unreachable, which I prefer to losing them silently.',
    ],
    followUp: {
      question: 'Kafka also turned unclean elections off by default. Is that enough on its own?',
      change: { settings: { uncleanElection: false } },
      steps: [
        {
          at: (story) => story.first('offline'),
          say: 'Only b1 has x=2 and x=3, so the controller elects nobody. The partition goes offline.',
          about: ['k1', 'b1/P0: x=3'],
          why: 'Two healthy brokers now wait for b1. If its disk fails, the records are gone anyway.',
          source: 'KIP-106',
        },
      ],
      answer:
        'It avoids this loss, but the records have one copy, and the partition is down until b1 returns.',
    },
  },
})

export const outageJepsen: Scenario = { ...lesson, topology: topology(3, 0) }
