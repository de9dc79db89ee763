// This system's entries on the Learn page and in the glossary.

import type { Catalog } from '../../src/kit/catalog/index.ts'

export const catalog: Catalog = {
  chapter: 'Events and messaging',
  topic: { title: 'Kafka', order: 72 },
  glossary: [
    {
      title: 'Kafka',
      order: 72,
      terms: [
        {
          names: 'Kafka ISR, in-sync replicas',
          says: 'The replicas that are caught up with a partition’s leader. A record commits once all of them have it, so any of them can lead.',
          also: 'ISR, min.insync.replicas, unclean leader election',
          stories: 'kafka: acks, outage-jepsen-2013',
        },
        {
          names: 'ELR, eligible leader replicas',
          says: 'Replicas that left the ISR as it fell below min.insync.replicas. Nothing has committed since, so they can safely lead.',
          also: 'KIP-966',
          stories: 'kafka: acks',
        },
        {
          names: 'Kafka acks',
          says: 'What a producer waits for: nothing (0), the leader (1), or every in-sync replica (all).',
          also: 'acks=all, acks=1, idempotent producer',
          stories: 'kafka: acks',
        },
        {
          names: 'high watermark',
          says: 'The offset below which every in-sync replica has the log. Consumers read only below it.',
          also: '',
          stories: 'kafka: acks',
        },
        {
          names: 'topic partition',
          says: 'One of the ordered logs that make up a Kafka topic. Records in different partitions have no order.',
          also: 'Kafka partition, record key, message ordering, out of order, Kinesis, Pulsar',
          stories: 'kafka: ordering',
        },
        {
          names: 'consumer rebalance, cooperative rebalancing',
          says: 'Reassigning partitions when a consumer joins or leaves its group. An eager rebalance pauses all partitions, a cooperative one only those that move.',
          also: 'group generation',
          stories: 'kafka: rebalance',
        },
      ],
    },
  ],
  families: [
    {
      id: 'kafka/durability',
      title: 'Kafka durability',
      lessons: ['kafka/acks', 'kafka/outage-jepsen-2013'],
    },
    { id: 'kafka/ordering', title: 'Kafka ordering', lessons: ['kafka/ordering'] },
    { id: 'kafka/rebalance', title: 'Consumer rebalancing', lessons: ['kafka/rebalance'] },
  ],
  keywords: { 'kafka/outage-jepsen-2013': 'Jepsen, Aphyr, 2013, outage, postmortem, incident, data loss' },
  termStories: { 'consumer-group': ['kafka/rebalance'] },
}
