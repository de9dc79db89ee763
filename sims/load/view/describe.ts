// Display formats for each message type. Only retries are colored.

import { describeMessages, hueOf, milliseconds, pluralize } from '../../../src/kit/index.ts'
import { withProtocolMessages } from '../model/databases/protocols.ts'
import { REASONS } from '../model/requests/failureWords.ts'
import type { Ask, LoadMessage } from '../model/requests/messages.ts'

const attempt = {
  mark: 'request',
  hue: (m: Pick<Ask, 'try'>) => (m.try > 1 ? hueOf(m.try) : null),
  details: (m: Pick<Ask, 'n' | 'try'>) => `#${m.n}${m.try > 1 ? ` try=${m.try}` : ''}`,
} as const

const KAFKA_LABELS: Readonly<Record<string, string>> = {
  Fetch: 'replica fetch',
  Records: 'fetch response',
  Diverged: 'log mismatch',
  Heartbeat: 'heartbeat',
  Metadata: 'metadata update',
  AlterIsr: 'proposed ISR',
}

const own = describeMessages<LoadMessage>(
  {
    Ask: {
      ...attempt,
      label: 'request',
      arrival: (m, from, to) => `${to} receives request ${m.n} from ${from}`,
    },
    Answer: {
      mark: (m) => (m.why === '' ? 'reply' : 'refusal'),
      label: (m) => (m.why === '' ? 'response' : 'error'),
      details: (m) => `#${m.n} ${m.why}`,
      arrival: (m, from, to) =>
        m.why === ''
          ? `${to} receives the response to request ${m.n} from ${from}`
          : `${from} tells ${to} that request ${m.n} failed: ${REASONS[m.why]}`,
    },
    Check: {
      mark: 'heartbeat',
      label: 'health check',
      details: (m) => `${m.round}`,
      arrival: (_m, from, to) => `${to} receives a health check from ${from}`,
    },
    Alive: {
      mark: 'heartbeat',
      label: 'healthy',
      details: (m) => `${m.round}`,
      arrival: (_m, from, to) => `${from} responds to a health check from ${to}`,
    },
    Probe: {
      mark: 'heartbeat',
      label: 'role check',
      arrival: (_m, from, to) => `${from} asks ${to} whether it is the primary or leader`,
    },
    Role: {
      mark: 'heartbeat',
      details: (m) => (m.term > 0 ? `leader term=${m.term}` : 'not leader'),
      arrival: (m, from, to) =>
        `${from} tells ${to} that it is ${m.term > 0 ? 'the primary or leader' : 'up, but not the primary or leader'}`,
    },
    Invalidate: {
      mark: 'vote',
      label: 'invalidation',
      details: (m) => `key=${m.key} version=${m.version}`,
      arrival: (m, from, to) => `${from} tells ${to} to invalidate key ${m.key}`,
    },
    Fill: {
      mark: 'vote',
      label: 'cache fill',
      details: (m) => `key=${m.key} version=${m.version}`,
      arrival: (m, from, to) => `${from} stores key ${m.key} in ${to}`,
    },

    BackupRequest: {
      mark: 'heartbeat',
      label: 'backup request',
      arrival: (m, from, to) =>
        `${from} asks ${to} for ${m.wantsSnapshot ? 'a snapshot' : 'new log entries'}`,
    },
    BackupUpload: {
      mark: 'reply',
      label: (m) => (m.isSnapshot ? 'snapshot' : 'log segment'),
      details: (m) => `position=${m.position}`,
      arrival: (m, from, to) => `${to} receives a ${m.isSnapshot ? 'snapshot' : 'log segment'} from ${from}`,
    },
    RestoreStep: {
      mark: 'request',
      label: 'restore',
      arrival: (_m, from, to) => `${to} receives the next step of a restore from ${from}`,
    },
    RestoreStatus: {
      mark: 'reply',
      label: 'restore status',
      arrival: (_m, from, to) => `${from} confirms a step of a restore to ${to}`,
    },

    Take: {
      mark: 'heartbeat',
      label: 'poll',
      details: (m) => `+${m.more}`,
      arrival: (m, from, to) => `${from} polls ${to} for ${pluralize(m.more, 'more job')}`,
    },
    Job: { ...attempt, label: 'job', arrival: (m, from, to) => `${to} receives job ${m.n} from ${from}` },
    Extend: {
      mark: 'heartbeat',
      label: 'extend timeout',
      details: (m) => `#${m.n}`,
      arrival: (m, from, to) => `${from} asks ${to} to extend the visibility timeout of job ${m.n}`,
    },
    Close: {
      mark: 'refusal',
      label: 'connection closed',
      arrival: (_m, from, to) => `${to} learns that the connection of ${from} has closed`,
    },
    Done: {
      mark: 'reply',
      label: 'job done',
      details: (m) => `#${m.n}`,
      arrival: (m, from, to) => `${from} tells ${to} that job ${m.n} is complete`,
    },

    Join: {
      mark: 'request',
      label: 'join group',
      arrival: (_m, from, to) => `${from} joins the consumer group of ${to}`,
    },
    Assign: {
      mark: 'reply',
      label: 'partitions',
      details: (m) => `parts=${m.parts.length}`,
      arrival: (_m, from, to) => `${to} receives its partition assignment from ${from}`,
    },
    Rejoin: {
      mark: 'refusal',
      label: 'rebalance',
      arrival: (_m, from, to) => `${from} tells ${to} to rejoin the group for a rebalance`,
    },
    Leave: {
      mark: 'request',
      label: 'leave group',
      details: (m) => `parts=${m.done.length}`,
      arrival: (_m, from, to) => `${from} leaves the consumer group of ${to}`,
    },
    Heartbeat: { mark: 'heartbeat', arrival: (_m, from, to) => `${to} receives a heartbeat from ${from}` },
    Fetch: {
      mark: 'heartbeat',
      label: 'fetch',
      details: (m) => `parts=${m.from.length}`,
      arrival: (_m, from, to) => `${from} fetches records from ${to}`,
    },
    Records: {
      mark: 'request',
      details: (m) => `part=${m.part} from=${m.offset} +${m.jobs.length}`,
      arrival: (m, from, to) => `${to} gets ${pluralize(m.jobs.length, 'record')} from ${from}`,
    },
    Commit: {
      mark: 'reply',
      label: 'offset commit',
      details: (m) => `parts=${m.done.length}`,
      arrival: (_m, from, to) => `${from} commits its offsets to ${to}`,
    },

    Kafka: {
      mark: (m) => (m.batches > 0 ? 'request' : 'heartbeat'),
      label: (m) => KAFKA_LABELS[m.subject]!,
      details: (m) => `${m.subject}${m.batches > 0 ? ` +${m.batches}` : ''}`,
      arrival: (m, from, to) => `${to} receives a ${KAFKA_LABELS[m.subject]} from ${from}`,
    },
    FindLeaders: {
      mark: 'heartbeat',
      label: 'metadata request',
      arrival: (_m, from, to) => `${from} asks ${to} for the partition leaders`,
    },
    Leaders: {
      mark: 'heartbeat',
      label: 'metadata',
      arrival: (_m, from, to) => `${to} receives the partition leaders from ${from}`,
    },
    Truncated: {
      mark: 'refusal',
      details: (m) => `part=${m.part} end=${m.end}`,
      arrival: (m, from, to) => `${from} tells ${to} that P${m.part} was truncated to offset ${m.end}`,
    },
    Measure: { mark: 'heartbeat', arrival: (_m, from, to) => `${from} asks ${to} for its utilization` },
    Measured: {
      mark: 'heartbeat',
      details: (m) => `busy=${milliseconds(m.busyUs)} ms`,
      arrival: (_m, from, to) => `${from} reports its utilization to ${to}`,
    },
    Start: { mark: 'request', arrival: (_m, from, to) => `${from} tells ${to} to run` },
    Resize: {
      mark: 'request',
      arrival: ({ servers }, from, to) => `${from} tells ${to} to scale to ${servers} servers`,
    },
    Stop: { mark: 'request', arrival: (_m, from, to) => `${from} tells ${to} to stop` },
    Ready: {
      mark: 'heartbeat',
      details: (m) => (m.isOn ? 'yes' : 'no'),
      arrival: (m, from, to) =>
        m.isOn
          ? `${from} tells ${to} that it is ready for traffic`
          : `${from} tells ${to} that it is not accepting traffic`,
    },
  },
  { label: (m) => m.type.toLowerCase() },
)

export const { describe, style, arrival } = withProtocolMessages(own)
