// The "singleton job" challenge: one server is active, a standby takes over, and a write from the former leader arrives
// late.

import { designText } from '../../compile/builtIn.ts'
import type { Challenge } from '../challenge.ts'

const CLOCK = 'clock: users [rate=2.5/s, writes=100%, keys=1, arrivals=evenly-spaced]'
const RUNNER = 'workers=1, service-time=200ms, distribution=constant'

const elected = (options: string) =>
  designText(`
    sample 1:1
    ${CLOCK}
    runner: service * 2 [${RUNNER}, leader-election, ${options}]
    db: database
    clock -> runner -> db`)

/** The warm-up ends when a leader has been elected and is halfway through running the job. */
const WARMUP_S = 2.5

export const challenge: Challenge = {
  task: 'A clock triggers a job every 400 ms, however many users the product has, and each run overwrites the previous result. One server must do all the runs. A standby must take over when it fails, though triggers may be missed meanwhile. A server that only seemed dead must not overwrite newer results.',
  workload: CLOCK,
  sample: 1,
  givens: [{ declaration: `runner: service [${RUNNER}]`, text: 'Runs the job' }],
  job: {
    text: 'Every trigger reaches runner, and its result is stored in a database.',
    anyOf: [[{ through: [{ name: 'runner' }, 'database'], mayQueue: true }]],
  },
  requirements: [
    {
      id: 'single',
      title: 'One runner',
      goal: 'Run the job on one server',
      drill: { text: 'Normal operation for 10 s.', warmupS: WARMUP_S, seconds: 10, faults: [] },
      limits: [
        { metric: 'activeServers', component: 'runner', max: 1 },
        { metric: 'errorRate', max: 0 },
        { metric: 'jobDelayS', max: 1 },
      ],
    },
    {
      id: 'failover',
      title: 'Runner crash',
      goal: 'Take over from a crashed runner',
      drill: {
        text: 'The active runner crashes halfway through a run and stays down.',
        warmupS: WARMUP_S,
        seconds: 14,
        faults: [{ kind: 'crash', target: { name: 'runner' } }],
      },
      limits: [
        { metric: 'errorRate', max: 0, afterS: 4 },
        { metric: 'jobDelayS', max: 1, afterS: 10 },
        { metric: 'activeServers', component: 'runner', max: 1, afterS: 4 },
      ],
    },
    {
      id: 'zombie',
      title: 'Late write',
      goal: 'Reject a write that arrives after its runner was replaced',
      drill: {
        text: 'Halfway through a run, everything that the active runner sends is delayed for 8 s, its write included.',
        warmupS: WARMUP_S,
        seconds: 12,
        faults: [{ kind: 'delay', target: { name: 'runner' }, forS: 8 }],
      },
      limits: [{ metric: 'outdatedWrites', component: 'runner', max: 0 }],
    },
  ],
  budget: 110,
  hints: [
    'A load balancer spreads the runs over all healthy servers. You need one active server and a standby.',
    'With leader election, the runner that holds a lease in a database is active. A standby waits until that lease expires.',
    'A runner can check its lease, and then pause or have its write delayed. Only the database can reject that write.',
  ],
  notSimulated: [
    'Overlapping runs during a takeover: only their writes are checked',
    'Side effects outside the database',
    'Loss of the database or of the lease store',
  ],
  answers: [
    {
      title: 'A lease with fencing tokens',
      line: elected('lease=2s, fencing'),
      why: 'Each new lease holder gets a higher token, and the database rejects writes with a lower one. Triggers during the takeover are missed.',
    },
    {
      title: 'A log with one partition',
      line: designText(`
        sample 1:1
    ${CLOCK}
        kafka: log [partitions=1, session-timeout=2s, starts-assigned=off]
        runner: service * 2 [${RUNNER}]
        db: database [idempotency-keys]
        clock -> kafka -> runner -> db`),
      why: 'The consumer group assigns the partition to one runner. Its successor repeats the unfinished run, so the late write is a duplicate, and is ignored. No trigger is missed.',
    },
  ],
  mistakes: [
    {
      title: 'A load balancer with health checks',
      line: designText(`
        sample 1:1
    ${CLOCK}
        lb: balancer
        runner: service * 2 [${RUNNER}]
        db: database
        clock -> lb -> runner -> db`),
      why: 'Both runners are healthy, so they take turns. Load balancing is not leader election.',
      fails: ['single', 'zombie'],
      metric: 'activeServers',
    },
    {
      title: 'A lease without fencing tokens',
      line: elected('lease=2s'),
      why: 'The former leader’s last write arrives late, and overwrites its successor’s result.',
      fails: ['zombie'],
      metric: 'outdatedWrites',
    },
    {
      title: 'A lease that outlasts the delay',
      line: elected('lease=15s'),
      why: 'It avoids a second leader during this delay, but no standby can take over for 15 s after a crash.',
      fails: ['failover'],
      metric: 'errorRate',
    },
  ],
}
