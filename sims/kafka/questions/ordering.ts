// The order in which a consumer sees two records after a delay or a retry, by partitioning and idempotence.

import * as kit from '../../../src/kit/index.ts'
import type { Story, System } from '../system.ts'
import { QUIET, UNREPLICATED, WATERMARK_PARTS } from './setup.ts'

export interface Variables {
  readonly partitions: number
  readonly isKeyed: boolean
  readonly isIdempotent: boolean
  readonly fault: 'request' | 'ack' | 'slow'
}

const ANSWERS = ['x=1, x=2', 'x=2, x=1', 'x=1, x=2, x=1']

/** Each fault affects only the first record, which goes to P0 on b1 under either partitioner. */
function injectFault(fault: Variables['fault']): kit.Intervention[] {
  if (fault === 'slow') {
    const latency = { kind: 'constant', us: 150 * kit.MS } as const
    return [{ id: 'slow', atUs: 255 * kit.MS, do: { kind: 'latency', links: [['b1', 'w1']], latency } }]
  }
  const link = fault === 'request' ? (['Alice', 'b1'] as const) : (['b1', 'Alice'] as const)
  return [kit.cut('loss', 255, { name: 'Message lost', links: [link] }), kit.heal('heal', 285, 'loss')]
}

function describeEvents({ fault }: Variables): string[] {
  if (fault === 'slow')
    return [
      'Fetches from P0 start to take 150 ms.',
      'Alice sends x=1, which goes to P0.',
      '40 ms later, she sends x=2.',
    ]
  return [
    `Alice sends x=1. ${fault === 'request' ? 'The request is lost' : 'It is stored, but the acknowledgment is lost'}.`,
    'Without waiting for a reply, she sends x=2.',
    'x=1 times out, and the producer retries it.',
  ]
}

function explain({ partitions, isKeyed, isIdempotent, fault }: Variables): string {
  if (fault === 'ack')
    return isIdempotent
      ? 'x=1 was stored first. An idempotent producer numbers its records, so the broker recognizes the retry and drops the duplicate.'
      : 'x=1 was stored first. Without idempotence the broker cannot recognize the retry, so it appends a duplicate.'
  if (partitions > 1 && !isKeyed)
    return 'Round robin puts the records in different partitions, so x=2 overtakes the delayed x=1. Kafka orders records only within a partition, even with idempotence.'
  const shared = partitions === 1 ? 'There is only one partition.' : 'The same key means the same partition.'
  if (fault === 'slow') return `${shared} A partition is read in log order, however slowly.`
  return isIdempotent
    ? `${shared} With idempotence, the broker sees a gap in the sequence numbers, and rejects x=2 until x=1 has arrived.`
    : `${shared} But without idempotence the broker appends in arrival order, so the retry lands behind x=2.`
}

function formatProcessed({ truth }: Story): string {
  return (truth.processed.w1 ?? []).join(', ')
}

export const ordering: kit.Family<Variables, System> = {
  id: 'kafka/ordering',
  version: 1,
  draw: (random) => ({
    partitions: random.pick([1, 2, 2, 3, 3]),
    isKeyed: random.pick([true, false]),
    isIdempotent: random.pick([true, false]),
    fault: random.pick(['request', 'request', 'ack', 'ack', 'slow'] as const),
  }),
  build(variables) {
    const { partitions, isKeyed, isIdempotent, fault } = variables
    return {
      scenario: 'kafka/own',
      topology: `b*${partitions} + k1 + w1 + Alice:client`,
      change: {
        settings: {
          ...QUIET,
          ...UNREPLICATED,
          partitions,
          partitionByKey: isKeyed,
          idempotence: isIdempotent,
          clientTimeoutUs: 200 * kit.MS,
        },
        add: [
          ...injectFault(fault),
          kit.write('first', 260, 'Alice', 'x', 1),
          kit.write('second', 300, 'Alice', 'x', 2),
        ],
      },
      unusedParts: [...WATERMARK_PARTS, 'in sync', 'group', 'reads'],
      askMs: 250,
      endMs: 750,
      given: `The topic has ${kit.pluralize(partitions, 'partition')}. Alice’s producer ${isKeyed ? 'partitions by the key, x' : 'uses round robin'}, and idempotence is ${isIdempotent ? 'on' : 'off'}. The consumer w1 processes records as they arrive.`,
      script: describeEvents(variables),
      question: 'What does w1 process, in order?',
      options: ANSWERS,
      reason: explain(variables),
    }
  },
  premise: (story, { fault }) =>
    story.history.every(({ outcome }) => outcome === 'ok') &&
    (kit.findNote(story, 'retries', { record: 'x=1' }) === null) === (fault === 'slow') &&
    ANSWERS.includes(formatProcessed(story)),
  measure(story) {
    const processed = story.notes.flatMap(({ code, fields }) =>
      code === 'processes' ? [`${fields.record} from ${fields.partition}`] : [],
    )
    const lastReplyUs = Math.max(...story.history.map(({ completedUs }) => completedUs!))
    return {
      answer: formatProcessed(story),
      says: `w1 processed ${processed.join(', then ')}.`,
      atUs: Math.max(lastReplyUs, story.last('processes')!.atUs),
    }
  },
}
