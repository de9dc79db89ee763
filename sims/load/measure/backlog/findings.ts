// The outcome's backlog: the jobs that waited too long, whether or not they have been processed since.

import {
  type Detail,
  formatThousands,
  type Incident,
  incidentsAt,
  type OutcomeView,
  pluralize,
} from '../../../../src/kit/index.ts'
import { roundEstimate } from '../../../../src/kit/util/estimate.ts'
import { isQueue } from '../../model/roles.ts'
import type { LoadSystem, NodeView } from '../../system.ts'
import { findPeakBacklog, findWaitLimitUs, OLD_JOB_US } from '../ledger/backlog.ts'
import type { QueuedJob } from '../ledger/copies.ts'
import type { UnprocessedJobs } from '../ledger/losses.ts'
import type { Audited } from '../ledger/partitions.ts'
import type { Truth } from '../observer/observer.ts'
import { sampleOfRun, toRealIncidents } from '../sampling.ts'
import { explainShortage, isSaturated } from './shortage.ts'
import {
  explainPoisonJob,
  explainStraggler,
  listReaders,
  listStalls,
  listSubscriptions,
  type Subscription,
} from './stalls.ts'

type View = OutcomeView<Truth, LoadSystem>
type Readers = readonly (readonly Subscription[])[]

/** A working queue always holds a few jobs. */
const DRAINED_SHARE = 0.1
export const OLD_JOB_TEXT = `${OLD_JOB_US / 1_000_000} s`

export function backlog(
  { nodes, nowUs, truth }: View,
  { backlogs }: Audited,
  jobs: UnprocessedJobs,
): Detail[] {
  const limitsUs = nodes.map((node) => (isQueue(node) ? findWaitLimitUs(node, nodes) : 0))
  const old = jobs.waiting.filter(({ accepted: { node, atUs } }) => nowUs - atUs > limitsUs[node]!)
  const late = backlogs.flatMap((each) => [...each.late.values()])
  const waiting = jobs.waiting.length * sampleOfRun(nodes)
  const level = {
    id: 'backlog',
    title: 'job backlog',
    value: nodes.some(isQueue) ? waiting : null,
  }
  const subscriptions = old.length > 0 ? listSubscriptions(nodes) : []
  const readers = nodes.map((node) => listReaders(subscriptions, node))
  const count = late.reduce((sum, { streak }) => sum + streak!.count, old.length)
  const toIncidents = (job: QueuedJob) => toIncident(job, { nodes, nowUs }, limitsUs, readers, old.length)
  const incidents = toRealIncidents({ ...incidentsAt([...late, ...old.map(toIncidents)]), count }, truth)
  // The peak is among the late jobs, so it takes their mean sample factor.
  const findPeak = () => (findPeakBacklog(backlogs, [...jobs.dead, ...jobs.gone]) * incidents.count) / count
  const peak = count === 0 ? 0 : Math.max(waiting, Math.round(findPeak()))
  const round = incidents.isEstimate ? roundEstimate : Number
  const perGroup = old.some(({ group }) => group !== old[0]!.group) ? ', counted per consumer group' : ''
  const harm = {
    ...incidents,
    title: `jobs that waited over ${OLD_JOB_TEXT}`,
    describe: (n: number) =>
      `${pluralize(n, 'accepted job')} unprocessed for more than ${OLD_JOB_TEXT}${perGroup}`,
    explanation: explainStalledJobs(nodes, old, readers),
    now:
      old.length === 0 && waiting <= DRAINED_SHARE * peak
        ? { text: `The backlog peaked at ${formatThousands(round(peak))} and has drained`, isOver: true }
        : { text: `The backlog is ${pluralize(round(waiting), 'job')}`, isOver: false },
  }
  return [
    { ...level, harm },
    ...(count === 0 ? [] : [{ id: 'peakBacklog', title: 'peak backlog', value: peak }]),
  ]
}

function toIncident(
  { at, accepted: { row, atUs, node, fact } }: QueuedJob,
  { nodes, nowUs }: Pick<View, 'nodes' | 'nowUs'>,
  limitsUs: readonly number[],
  readers: Readers,
  oldCount: number,
): Incident {
  const [reader] = readers[node]!
  const mechanism =
    explainPoisonJob(nodes[node]!, at) ??
    (reader && explainStraggler(reader, { at, acceptedUs: atUs }, nowUs, oldCount))
  const request = 'n' in fact && fact.n > 0 ? { request: fact.n } : {}
  return { row, atUs, dueUs: atUs + limitsUs[node]!, ...request, ...(mechanism && { mechanism }) }
}

function explainStalledJobs(nodes: readonly NodeView[], old: readonly QueuedJob[], readers: Readers): string {
  const explainPoison = ({ accepted, at }: QueuedJob) => explainPoisonJob(nodes[accepted.node]!, at)
  if (old[0] && old.every(explainPoison)) return explainPoison(old[0])!
  const consumers = old[0] ? readers[old[0].accepted.node]! : []
  const [stall] = consumers.flatMap((each) => listStalls({ nodes }, each))
  if (stall) return `${stall.text}.`
  const busy = consumers.find(isSaturated)
  return busy
    ? `${explainShortage(busy, undefined)}.`
    : 'A queue accepts jobs whether or not its consumers keep up.'
}
