// The interviewer's guide to the chat system.

import { S } from '../../../../../src/kit/util/time.ts'
import { GRACE_US } from '../../../model/actions/population.ts'
import type { Guide } from './guide.ts'
import { AVAILABILITY, BROKER_DURABILITY, CACHE_DURABILITY, SCOPING } from './shared.ts'
import { DATA_LOSS, DELIVERY, ORDERING, PRESENCE } from './topics.ts'

export const messaging: Guide = {
  prompt: 'Design a chat system that delivers messages and shows who is online.',
  clarifications: {
    order: {
      ...ORDERING,
      question: 'Does the order of messages matter?',
      answer:
        'Within a conversation, a message follows all that were acknowledged before it was sent. Server clocks differ.',
    },
    presence: {
      ...PRESENCE,
      question: 'How accurate must presence be?',
      answer: `Right within ${GRACE_US / S} s. Clients send a heartbeat about once a second.`,
    },
    push: {
      ...DELIVERY,
      question: 'What is the delivery guarantee?',
      answer: `Every acknowledged message arrives within ${GRACE_US / S} s, although push has short outages.`,
    },
    server: AVAILABILITY,
    failover: {
      ...DATA_LOSS,
      question: 'Can history be lost?',
      answer: 'No, even if a database server loses its disk.',
    },
    broker: BROKER_DURABILITY,
    cache: CACHE_DURABILITY,
  },
  followUps: [
    {
      question: 'One server’s clock is behind. Can a reply appear above its question?',
      expected:
        'Yes, if recipients sort by timestamp. A partition or a sequence number per conversation needs no clock.',
      test: 'order',
    },
    {
      question: 'Push fails for a second. In which order do the retries arrive?',
      expected:
        'A queue redelivers old messages after newer ones, so it needs sequence numbers. A log holds up the partition and keeps the order.',
      test: 'push',
    },
    {
      question: 'A phone loses its signal. When does its user go offline?',
      expected: 'Never, with a plain flag. With a TTL, a few heartbeats later.',
      test: 'presence',
    },
    {
      question: 'A Kafka broker dies with its disk. Which messages are gone?',
      expected:
        'With acks=1, those that only the leader had are never delivered. With acks=all, the new leader has them. Listen for min.insync.replicas.',
      test: 'broker',
    },
    {
      question: 'Push becomes ten times slower. What does ordering cost you now?',
      expected:
        'A partition delivers one message at a time, so a busy conversation falls behind: head-of-line blocking. With sequence numbers, deliveries overlap and keep up.',
      lesson: 'kafka/ordering',
      test: {
        id: 'slow',
        title: 'Slow push',
        drill: {
          text: 'Every call to push takes ten times as long.',
          warmupS: 1,
          seconds: 6,
          faults: [{ kind: 'slow', factor: 10, target: { name: 'push' }, isWhole: true }],
        },
        limits: [
          { metric: 'misorderedMessages', max: 0 },
          { metric: 'jobDelayS', max: 2 },
        ],
      },
    },
  ],
  rubric: [
    SCOPING,
    {
      topic: 'Order',
      weak: 'Sorts by timestamp, or orders globally.',
      strong: 'Has one sequencer per conversation, and knows its throughput limit.',
    },
    {
      topic: 'Delivery',
      weak: 'Assumes exactly-once delivery.',
      strong: 'Stores before acknowledging, retries, and deduplicates at the recipient.',
    },
    {
      topic: 'Presence',
      weak: 'Relies on a sign-off.',
      strong: 'Derives a TTL from the heartbeat interval.',
    },
  ],
}
