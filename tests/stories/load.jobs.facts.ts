// What the stories of job queues and autoscaling say, sentence by sentence.

import type { LogDisk, LogMemory } from '../../sims/load/model/logs/log.ts'
import type { QueueDisk } from '../../sims/load/model/queues/disk.ts'
import type { QueueMemory } from '../../sims/load/model/queues/queue.ts'
import { always, type Fact, type Facts, type Moment } from './facts.ts'

const S = 1_000_000

function said({ told }: Moment, place: number): string | number {
  return told.params![place] as string | number
}

function queue(m: Moment): { readonly disk: QueueDisk; readonly memory: QueueMemory } {
  return m.node('jobs')
}

/** As many servers of the box are on as it says, or are going to be. */
function serversWanted(m: Moment): number {
  return m.node('api-scaler').memory.servers
}

function busy(m: Moment, worker: string): boolean {
  return m.node(worker).memory.workers.busy > 0
}

const workers = ['worker1', 'worker2', 'worker3']

/** Somebody else has the job as well. */
const isGivenToTwo: Fact = (m) =>
  queue(m).memory.cells.inFlight === 1 && workers.some((id) => id !== said(m, 1) && busy(m, id))

/** The share of users who gave up in some seconds from then on. */
function givenUpIn(m: Moment, seconds: number): number {
  const { atUs } = m
  const within = m.story.notes.filter((note) => note.atUs >= atUs && note.atUs < atUs + seconds * S)
  return within.filter(({ code }) => code === 'gaveUp').length / seconds
}

/** So many servers, which take 240 ms for a request each. */
const areOn: Fact = (m) =>
  serversWanted(m) === said(m, 0) && said(m, 1) === Math.round(Number(said(m, 0)) / 0.24)

const rate = (m: Moment) => Number(m.node('users').plan.rate)

/** Records that a consumer group has not done, by partition. */
function behindIn(m: Moment): readonly number[] {
  const { parts } = m.node('log').memory as LogMemory
  const { groups } = m.node('log').disk as LogDisk
  return parts.map((records, part) => records.length - groups.reader!.next[part]!)
}

const waitingIn = (m: Moment) => queue(m).memory.cells.waiting

export const facts: Readonly<Record<string, Facts>> = {
  'load/poison': {
    'Send a poison message': always,
    '{node} sends a malformed message that no worker can process. It goes to both a log and a job queue.': (
      m,
    ) => m.node(m.told.node!).plan.calls !== undefined,
    'The visibility timeout expires, so the queue redelivers job {request} to {worker}. Other jobs keep flowing.':
      (m) => queue(m).disk.done.length > 10,
    'After {attempts} failed attempts, job {request} moves to the dead-letter queue.': (m) => {
      const { jobs, dead } = queue(m).disk
      return dead.length === 1 && jobs[dead[0]!]!.n === said(m, 0)
    },
    'One partition of {node} is {0} records behind. To preserve order, its consumer keeps retrying the poison message.':
      (m) => Math.max(...behindIn(m)) === said(m, 0),
    'The poison message goes to both the log and the job queue. Where does it block other messages?': always,
    'Queued jobs are independent, so workers process others while one is being retried.': always,
    'The job is hidden between attempts, and workers move on to other jobs.': always,
    'A consumer processes each partition in order. Other partitions are unaffected.': always,
    'A poison message blocks its log partition. A job queue keeps going and eventually moves the message to a dead-letter queue.':
      always,
  },
  'load/celebrity-post': {
    'Post to 1,000 followers': always,
    'Two posts per second, with 10 followers each, add 20 jobs/s to the queue. The writers keep up.': (m) =>
      waitingIn(m) < 20 && m.node('users').plan.jobs === 10,
    'A popular account posts to 1,000 followers. That adds 1,000 jobs, and the writers process about 40 per second.':
      always,
    'The next post takes {0} seconds to reach its 10 followers, because it was queued behind those 1,000 jobs.':
      (m) => Number(said(m, 0)) > 9,
    'The backlog has drained after {0} seconds, and new posts appear promptly again.': (m) =>
      waitingIn(m) === 0,
    'A user with 10 followers posts next. When do those followers see the post?': always,
    'Those 10 jobs are in the same queue, behind 1,000 others.': always,
    'The queue is FIFO, so small posts get no priority.': always,
    'Fan-out on write makes reads cheap, but one popular account can delay everyone. Merge its posts at read time instead.':
      always,
  },
  'load/seen-again': {
    'Enqueue one job': always,
    '{node} enqueues one job, and one of three idle workers picks it up.': (m) =>
      workers.every((id) => !busy(m, id)),
    'The visibility timeout expires. The queue cannot tell that the first worker is still busy, and redelivers the job to {worker}.':
      isGivenToTwo,
    'The visibility timeout expires again, and {worker} starts the same job.': isGivenToTwo,
    '{worker} finishes job {request}, and the queue deletes it. Two other workers are still running it.': (
      m,
    ) => queue(m).disk.done.length === 1 && workers.filter((id) => busy(m, id)).length === 2,
    'Another worker finishes. {node} recognizes the idempotency key of job {request} and ignores the duplicate.':
      (m) => m.node('db').memory.effects === 1,
    'The queue redelivers an unfinished job after 30 seconds. How many times will this one run?': always,
    'The queue has not heard from the first worker, so it has to assume a crash.': always,
    'No worker has finished after 60 seconds, when the timeout expires again.': always,
    'The job is redelivered after 30 and 60 seconds, and the first run takes 70.': always,
    'A job that outlasts its visibility timeout is redelivered to another worker, so jobs must be idempotent.':
      always,
  },
  'load/scaled-too-late': {
    'Increase traffic fivefold': always,
    'Traffic jumps from 5 to 25 req/s. The {0} running servers can handle {1} req/s.': (m) =>
      rate(m) === 25 && areOn(m),
    '{node} scales from {before} to only {servers} servers. Utilization tops out at 100%, which hides the real demand.':
      (m) => serversWanted(m) === said(m, 1) && Number(said(m, 1)) < 10,
    '{node}, the first new server, is ready after a 40-second startup. Capacity is still too low.': (m) =>
      m.node(m.told.node!).memory.power === 'on' && givenUpIn(m, 10) > 1,
    'Capacity catches up {0} seconds after the spike, and nearly all requests succeed.': (m) =>
      givenUpIn(m, 15) <= 1,
    'Traffic drops back to 5 req/s. Two servers would be enough.': (m) => rate(m) === 5,
    '{node} starts scaling down {seconds} seconds later, because of its 5-minute stabilization window.': (
      m,
    ) => serversWanted(m) === said(m, 1) && Number(said(m, 3)) > 200,
    'Traffic is 25 req/s, and {0} servers can handle {1}. When does the service recover?': areOn,
    'By then it has only made a decision. A new server takes 40 seconds to start.': always,
    'The first batch is too small. Utilization shows that servers are saturated, but not how many more are needed.':
      always,
    'It takes several rounds of measuring, adding servers and waiting for them to start.': always,
    'Autoscaling lags behind load: measuring, deciding and starting servers takes minutes. Only spare capacity absorbs a sudden spike.':
      always,
  },
}
