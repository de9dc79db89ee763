// The only file that imports the Kafka system. Its notes are prefixed, so that they cannot collide with this system's.

import * as kafka from '../../../kafka/hosted.ts'

export { kafka }

/** Notes about every single record or fetch are left out, because the request's own messages show them. */
const SHOWN_NOTES = [
  'refusesRegistration(broker)',
  'fences(broker, limitUs)',
  'elects(partition, broker, epoch)',
  'electsEligible(partition, broker, epoch)',
  'electsLastLeader(partition, broker, epoch)',
  'electsUnclean(partition, broker, epoch)',
  'offline(partition)',
  'lags(partition, brokers, limitUs)',
  'joinsIsr(partition, broker)',
  'leavesIsr(partition, broker)',
  'leavesElr(partition, broker)',
  'truncates(partition, offset, record)',
  'deduplicates(record, partition, offset)',
] as const

export const SHOWN_CODES = new Set(SHOWN_NOTES.map((key) => key.split('(')[0]))

export const kafkaNotes = Object.fromEntries(
  SHOWN_NOTES.map((key) => [`kafka ${key}`, kafka.notes[key]]),
) as Record<`kafka ${(typeof SHOWN_NOTES)[number]}`, string>
