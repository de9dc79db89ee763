// The metrics platform challenge. It needs a buffer between ingestion and storage, and has two consumers that each need
// every sample.

import { designText } from '../../compile/builtIn.ts'
import type { Challenge } from '../challenge.ts'
import { LARGE_TIER } from './drills.ts'

const HOSTS = 'hosts: users [rate=50000/s, writes=100%, new-keys]'
const SAMPLE = 800

/** `buffer` declares what lies between ingest and the two consumers, and connects it. */
const design = (buffer: string) =>
  designText(`
    sample 1:${SAMPLE}
    ${HOSTS}
    lb: balancer
    ingest: service * 180
    ${buffer}
    writer: service * 100
    series: database [shards=12]
    alerts: service * 100
    hosts -> lb -> ingest
    writer -> series`)

const throughLog = (options: string) =>
  design(`
    kafka: log [${options}]
    ingest -> kafka -> writer
    kafka -> alerts`)

export const challenge: Challenge = {
  task: '500,000 hosts each report a batch of samples every 10 s, which is 50,000 req/s. Store the samples, and check each one against the alert rules. Hosts must not wait when traffic peaks or the database is down, and processing must resume soon after a consumer crashes.',
  workload: HOSTS,
  sample: SAMPLE,
  givens: [
    { declaration: 'alerts: service [workers=8, service-time=4ms]', text: 'Evaluates the alert rules' },
  ],
  job: {
    text: 'A service stores every sample in a database, and every sample reaches alerts.',
    anyOf: [
      [
        { through: ['service', 'database'], mayQueue: true },
        { through: [{ name: 'alerts' }], mayQueue: true },
      ],
    ],
  },
  requirements: [
    {
      id: 'burst',
      title: 'Incident traffic',
      goal: 'Accept five times the usual traffic',
      drill: {
        text: 'Traffic rises fivefold for 2 s.',
        warmupS: 0.5,
        seconds: 2,
        faults: [{ kind: 'traffic', factor: 5 }],
      },
      limits: [
        { metric: 'p99Ms', max: 50 },
        { metric: 'errorRate', max: 0.01 },
      ],
    },
    {
      id: 'lag',
      title: 'Consumer lag',
      goal: 'Catch up after a 2 s burst',
      drill: {
        text: 'Traffic rises fivefold for 2 s, then returns to normal.',
        warmupS: 0.5,
        seconds: 9,
        faults: [{ kind: 'traffic', factor: 5, forS: 2 }],
      },
      limits: [{ metric: 'jobDelayS', max: 2, afterS: 8 }],
    },
    {
      id: 'storage',
      title: 'Storage outage',
      goal: 'Keep accepting samples quickly while the database is down for 2 s, and catch up',
      drill: {
        text: 'Every server of a database crashes, and restarts 2 s later.',
        warmupS: 0.5,
        seconds: 9,
        faults: [{ kind: 'crash', target: 'database', isWhole: true, forS: 2 }],
      },
      limits: [
        { metric: 'errorRate', max: 0.01 },
        { metric: 'lostWrites', max: 0 },
        { metric: 'jobDelayS', max: 2, afterS: 8 },
        { metric: 'p99Ms', max: 50 },
      ],
    },
    {
      id: 'consumer',
      title: 'Consumer crash',
      goal: 'Resume storing and alerting when a consumer crashes',
      drill: {
        text: `The busiest server of a consumer crashes and stays down. ${LARGE_TIER}`,
        warmupS: 0.5,
        seconds: 13,
        faults: [{ kind: 'crash', target: 'consumer' }],
      },
      limits: [
        { metric: 'jobDelayS', max: 10 },
        { metric: 'lostWrites', max: 0 },
      ],
    },
  ],
  budget: 5000,
  hints: [
    'An incident brings 250,000 req/s, which keeps 125 ingest servers fully busy. Behind a buffer, four times the usual 50,000 req/s is plenty to catch up.',
    'A queue or an event log accepts samples while the database is slow or down.',
    'The consumers of a queue compete for its jobs. Each consumer of a log gets every record.',
    'A partition is processed in order, one record at a time, at about 150 records per second. The partition count therefore limits how fast a backlog drains.',
    'The partitions of a crashed consumer stall until its session times out. The default is 45 s.',
  ],
  notSimulated: [
    'Dashboard queries, downsampling and retention',
    'Loss of an application server that is not a consumer',
    'Batching by consumers: each report is one record and one write',
    'Duplicates: storing a sample twice is taken to be harmless',
  ],
  answers: [
    {
      title: 'One log with two consumer groups',
      line: throughLog('partitions=2000, session-timeout=3s'),
      why: 'Storage and alerting read the same log at their own pace, and each series stays in order. A crash stalls some partitions until the session times out.',
    },
    {
      title: 'A queue for each consumer',
      line: design(`
        to-store: queue [visibility-timeout=2s]
        to-alert: queue [visibility-timeout=2s]
        ingest -> (to-store + to-alert)
        to-store -> writer
        to-alert -> alerts`),
      why: 'A crash delays only the samples in progress. Samples can be reordered, and each new consumer needs another queue.',
    },
  ],
  mistakes: [
    {
      title: 'One queue for both consumers',
      line: design(`
        queue: queue [visibility-timeout=2s]
        ingest -> queue -> writer
        queue -> alerts`),
      why: 'Each sample goes to storage or to alerting, never to both.',
      fails: ['job'],
    },
    {
      title: 'The default session timeout',
      line: throughLog('partitions=2000'),
      why: 'The log waits 45 s before it reassigns the partitions of a crashed consumer.',
      fails: ['consumer'],
      metric: 'jobDelayS',
    },
    {
      title: 'Too few partitions',
      line: throughLog('partitions=100, session-timeout=3s'),
      why: 'A hundred partitions allow a hundred writes at a time, however many servers there are.',
      fails: ['lag', 'storage', 'consumer'],
      metric: 'jobDelayS',
    },
  ],
}
