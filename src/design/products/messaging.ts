// The product families that carry messages. Comments give the vendor's figures, and docs/products.md links to their sources.

import { S } from '../../kit/util/time.ts'
import type { ProductFamily } from './family.ts'

const BROKER: ProductFamily = {
  title: 'Message broker',
  kind: 'queue',
  options: {},
  note: 'It is one server with a durable work queue. Clustering is not simulated.',
  products: [
    {
      id: 'rabbitmq',
      title: 'RabbitMQ',
      names: 'rabbitmq rabbit',
      options: {
        leaseRenewal: true,
        requeueOnDisconnect: true,
        visibilityUs: 60 * S, // The heartbeat timeout.
      },
      note: 'The visibility timeout stands for the heartbeat timeout, which detects a paused or partitioned consumer. It is also the delay before a failed job is retried.',
    },
    { id: 'activemq', title: 'ActiveMQ' },
    { id: 'bullmq', title: 'BullMQ', note: 'The real queue is only as durable as its Redis.' },
    { id: 'beanstalkd', title: 'Beanstalkd', note: 'It runs with its binlog.' },
    { id: 'nsq', title: 'NSQ', note: 'The real queue keeps messages in memory by default.' },
    { id: 'nats', title: 'NATS', note: 'It runs with JetStream. Core NATS is pub/sub, and stores nothing.' },
    {
      id: 'mqtt',
      title: 'MQTT',
      names: 'mqtt mosquitto',
      note: 'It runs with QoS 1, persistence and a shared subscription.',
    },
    { id: 'zeromq', title: 'ZeroMQ', note: 'The real library has neither a broker nor a disk.' },
  ],
}

const MANAGED_QUEUE: ProductFamily = {
  title: 'Managed queue',
  kind: 'queue',
  options: { managed: true },
  note: 'One node stands for the replicated service. Crashing it is a provider outage.',
  products: [
    {
      id: 'sqs',
      title: 'SQS',
      names: 'sqs simplequeueservice',
      options: { visibilityUs: 30 * S },
      note: 'FIFO queues and the occasional duplicates of standard queues are not simulated.',
    },
    { id: 'service-bus', title: 'Service Bus', note: 'The visibility timeout stands for the lock duration.' },
    { id: 'cloud-tasks', title: 'Cloud Tasks', note: 'Consumers pull, whereas the real service pushes.' },
  ],
}

const REPLICATED_LOG: ProductFamily = {
  title: 'Replicated log',
  kind: 'log',
  options: { brokers: 3 },
  note: 'The throughput limit of a broker is not simulated.',
  products: [
    {
      id: 'kafka',
      title: 'Kafka',
      names: 'kafka msk',
      options: { brokerSessionUs: 9 * S }, // `broker.session.timeout.ms`.
      note: 'min.insync.replicas is 2 unless you set it, whereas Kafka’s default is 1.',
    },
    { id: 'redpanda', title: 'Redpanda', note: 'Kafka’s replication stands in for Raft.' },
    { id: 'pulsar', title: 'Pulsar', note: 'Kafka’s replication stands in for BookKeeper.' },
  ],
}

const MANAGED_STREAM: ProductFamily = {
  title: 'Managed stream',
  kind: 'log',
  options: { managed: true },
  note: 'One node stands for the replicated service, and consumers form groups as in Kafka. Throughput quotas and retention are not simulated.',
  products: [
    { id: 'kinesis', title: 'Kinesis', note: 'A partition stands for a shard.' },
    { id: 'event-hubs', title: 'Event Hubs', names: 'eventhub' },
  ],
}

/** SNS retries an HTTP endpoint three times, 20 s apart. */
const RETRIED = { managed: true, deliveryAttempts: 4, deliveryTimeoutUs: 20 * S }
const EVEN_RETRIES =
  'It makes the default number of attempts, but 20 s apart, whereas the real service backs off for up to 24 hours.'

const PUB_SUB: ProductFamily = {
  title: 'Pub/sub',
  kind: 'log',
  options: { pubSub: true },
  note: 'It pushes each message to one server of every subscribing component, and cannot replay it.',
  products: [
    {
      id: 'redis-pubsub',
      title: 'Redis Pub/Sub',
      names: 'redispubsub pubsubredis redischannel',
      note: 'Delivery is at most once, so a subscriber that is down misses messages. Real Redis sends them to every subscribed server. A subscriber’s queue size stands for its output buffer.',
    },
    {
      id: 'sns',
      title: 'SNS',
      names: 'sns simplenotificationservice',
      options: { ...RETRIED, keepsRetryingManaged: true }, // SQS and Lambda are retried for 23 days.
      note: 'It keeps retrying a managed subscriber, such as SQS or Lambda. Any other is an HTTP endpoint, which misses messages if it is down for over a minute.',
    },
    {
      id: 'eventbridge',
      title: 'EventBridge',
      options: { ...RETRIED, deliveryAttempts: 186 },
      note: `${EVEN_RETRIES} Archives are not simulated.`,
    },
    {
      id: 'event-grid',
      title: 'Event Grid',
      options: { ...RETRIED, deliveryAttempts: 30 },
      note: EVEN_RETRIES,
    },
    {
      id: 'google-pubsub',
      title: 'Google Pub/Sub',
      names: 'googlepubsub cloudpubsub gcppubsub',
      options: { managed: true, deliveryAttempts: 10_000, deliveryTimeoutUs: 10 * S }, // The ack deadline.
      note: 'The delivery timeout is the ack deadline, and the attempts stand for 7 days of retention. Pull subscriptions, flow control and ordering keys are not simulated.',
    },
    {
      id: 'pubsub',
      title: 'Generic pub/sub',
      note: 'It is one server that delivers at most once. For a service that retries, choose Google Pub/Sub or SNS.',
    },
  ],
}

export const MESSAGING_FAMILIES = [BROKER, MANAGED_QUEUE, REPLICATED_LOG, MANAGED_STREAM, PUB_SUB]
