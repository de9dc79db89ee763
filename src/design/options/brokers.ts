// The options of an event log that runs on Kafka brokers.

import { MS, S } from '../../kit/util/time.ts'
import type { Options } from '../design.ts'
import { choiceOption, forKinds, numberOption, switchOption } from './spec.ts'

export const MAX_BROKERS = 12

export const BROKER_OPTIONS = forKinds(
  ['log'],
  [
    numberOption(
      'brokers',
      'Brokers',
      'count',
      '# brokers',
      'Runs Kafka’s protocol, with up to three replicas per partition. Without brokers, the log is one node',
      { since: 3, min: 1, max: MAX_BROKERS, zero: ['none', 'no brokers'], basicFor: ['log'] },
    ),
    choiceOption(
      'acks',
      'Producer acks',
      [
        ['all', 'acks=all', 'acks=all', 'The leader replies once every in-sync replica has the record'],
        ['1', 'acks=1', 'acks=1', 'The leader replies before replicating, so its crash can lose the record'],
      ],
      { since: 3 },
    ),
    numberOption(
      'minInsyncReplicas',
      'Min in-sync replicas',
      'count',
      'min in-sync replicas #|min isr #',
      'With fewer in-sync replicas, acks=all is refused and consumers get no new records',
      { since: 3, min: 1, max: 3 },
    ),
    switchOption(
      'uncleanElection',
      'Unclean election',
      ['unclean election'],
      'If no in-sync replica is up, another replica leads, and the records that it lacks are lost',
      { since: 3 },
    ),
    switchOption(
      'idempotence',
      'Idempotent producer',
      ['idempotent producer'],
      'Records that the Kafka client resends are stored once and in order. A retry of the call is a new record',
      { since: 3 },
    ),
    numberOption(
      'brokerSessionUs',
      'Broker session timeout',
      'time',
      'broker session timeout #',
      'Silence after which a broker’s partitions fail over. Kafka’s default is 9 s',
      { since: 3, min: 100 * MS, max: 60 * S },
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
