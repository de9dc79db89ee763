// The options of an event log that runs on Kafka brokers.

import { MS, S } from '../../kit/util/time.ts'
import type { Options } from '../design.ts'
import { choiceOption, forKinds, numberOption, switchOption } from './spec.ts'

export const MAX_BROKERS = 12
const MAX_REPLICATION_FACTOR = 3
const ON_BROKERS = { needs: [{ brokers: true }], isShownWithNeeds: true } as const

export function replicationFactorOf({ brokers }: Options): number {
  return Math.min(MAX_REPLICATION_FACTOR, Number(brokers) || MAX_REPLICATION_FACTOR)
}

export const BROKER_OPTIONS = forKinds(
  ['log'],
  [
    numberOption(
      'brokers',
      'Brokers',
      'count',
      'Runs Kafka’s protocol, with up to three replicas per partition. Without brokers, the log is one node',
      {
        default: 0,
        min: 1,
        max: MAX_BROKERS,
        zero: 'none',
        basicFor: ['log'],
        phrases: ['# brokers', 'no brokers'],
      },
    ),
    choiceOption(
      'acks',
      'Producer acks',
      [
        ['all', 'acks=all', 'The leader replies once every in-sync replica has the record'],
        ['1', 'acks=1', 'The leader replies before replicating, so its crash can lose the record'],
      ],
      ON_BROKERS,
    ),
    numberOption(
      'minInsyncReplicas',
      'Min in-sync replicas',
      'count',
      'With fewer in-sync replicas, acks=all is refused and consumers get no new records',
      {
        ...ON_BROKERS,
        default: (options) => Math.min(2, replicationFactorOf(options)),
        min: 1,
        max: 3,
        phrases: ['min in-sync replicas #|min isr #'],
      },
    ),
    switchOption(
      'uncleanElection',
      'Unclean election',
      'If no in-sync replica is up, another replica leads, and the records that it lacks are lost',
      ON_BROKERS,
    ),
    switchOption(
      'idempotence',
      'Idempotent producer',
      'Records that the Kafka client resends are stored once and in order. A retry of the call is a new record',
      { ...ON_BROKERS, default: ({ acks }) => acks !== '1' },
    ),
    numberOption(
      'brokerSessionUs',
      'Broker session timeout',
      'time',
      'Silence after which a broker’s partitions fail over. Kafka’s default is 9 s',
      {
        ...ON_BROKERS,
        name: 'broker-session-timeout',
        // Like the failover of a database, this is shortened to fit within the default call timeout.
        default: 500 * MS,
        min: 100 * MS,
        max: 60 * S,
      },
    ),
  ],
)

/** Reads what a label such as "Kafka (5 brokers, acks=1)" states. The frozen phrase matcher skips these options. */
export function readBrokerOptions(label: string): Options {
  const brokers = /\b([1-9]\d*) brokers?\b/i.exec(label)?.[1]
  const acks = /\backs[\s=:]*(1|all)\b/i.exec(label)?.[1]
  return {
    ...(Number(brokers) <= MAX_BROKERS && { brokers: Number(brokers) }),
    ...(acks && { acks: acks.toLowerCase() }),
  }
}
