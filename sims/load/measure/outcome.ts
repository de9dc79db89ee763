// Computes the outcome for a design's users over the whole run, from the observer's ledger.

import { sum } from 'd3-array'
import { usersPlan } from '../../../src/design/plan.ts'
import {
  type Detail,
  type Findings,
  harmfulDetail,
  type Incidents,
  type OutcomeView,
  pluralize,
} from '../../../src/kit/index.ts'
import { explainDeclines } from '../model/actions/declines.ts'
import { countUndelivered, hasAsyncCall } from '../model/calls/asyncCalls.ts'
import { isDatabase, isQueue, isReplicated, isServer, isWriteBack } from '../model/roles.ts'
import { serversBehind } from '../model/sampling/weight.ts'
import { queuedRequestCount } from '../model/servers/service.ts'
import type { LoadSystem, NodeView } from '../system.ts'
import { backlog, OLD_JOB_TEXT } from './backlog/findings.ts'
import { databaseDetails } from './databaseFindings.ts'
import { checkInvariants } from './invariants/index.ts'
import type { Audit } from './ledger/audit.ts'
import { classifyJobs, dirtyCopies } from './ledger/losses.ts'
import { auditLedger, findLosses } from './ledger/partitions.ts'
import { recoveryDetails } from './ledger/restores.ts'
import { summarizeFlows, summarizeTraffic } from './ledger/traffic.ts'
import type { Truth } from './observer/observer.ts'
import { toRealFlow, toRealTraffic } from './realTraffic.ts'
import { addEstimate, sampleOfRun, toRealIncidents } from './sampling.ts'

type View = OutcomeView<Truth, LoadSystem>

export function outcome(view: View): Findings {
  const { nodes, nowUs, truth } = view
  const { entries, staleReads } = truth.ledger
  const audited = auditLedger(entries, nodes)
  const { open, duplicates } = audited
  const jobs = classifyJobs(open, nodes)
  const losses = findLosses(audited, nodes, jobs)
  const { tally } = truth.ledger
  const traffic = toRealTraffic(summarizeTraffic(tally, nowUs), truth)
  const flows = summarizeFlows(tally, traffic, nowUs).map((flow, i) => toRealFlow(flow, i, truth))
  const sample = sampleOfRun(nodes)
  return {
    traffic,
    ...(truth.samplePeriods.length > 0 && { samplePeriods: truth.samplePeriods }),
    ...(flows.length > 0 && { flows }),
    ...(traffic.declined > 0 && { declineReason: explainDeclines(tally.flows, nodes) }),
    ...(measuresWrites(view) && {
      lostWrites: addEstimate(losses.incidents, truth),
      duplicateWrites: addEstimate(duplicates, truth),
    }),
    ...((staleReads.count > 0 || measuresReads(view)) && {
      staleReads: addEstimate({ ...staleReads }, truth),
    }),
    details: [
      ...checkInvariants(truth.ledger.history, nodes, nowUs).map((each) => ({
        ...each,
        harm: addEstimate(each.harm!, truth),
      })),
      ...backlog(view, audited, jobs),
      deadLetters(view),
      ...unavailableWrites(toRealIncidents(losses.unavailable, truth)),
      dirtyWrites(nodes, open, sample),
      queuedRequests(nodes),
      ...databaseDetails(view),
      ...recoveryDetails(view),
      ...droppedCalls(view),
      ...appliedFailures(audited.appliedFailures * sample),
      ...undeliveredChanges(view),
      p99OverGoal(view, traffic.p99Us),
    ],
  }
}

function hasKeys(node: NodeView): boolean {
  return node.process === 'users' && usersPlan(node).keys > 0
}

/** Whether write outcomes can be measured. Without keys or jobs, writes cannot be distinguished from reads. */
function measuresWrites({ nodes }: View): boolean {
  return (
    nodes.some(isQueue) ||
    (nodes.some(hasKeys) && nodes.some((node) => isDatabase(node) || isWriteBack(node)))
  )
}

/**
 * Whether stale reads can be measured. They cannot be with a write-back cache, because the cache's dirty values have no
 * version yet, so a stale read could go undetected.
 */
function measuresReads({ nodes, truth }: View): boolean {
  const caches = nodes.filter(({ process }) => process === 'cache')
  const isComparable = (cache: NodeView) =>
    !isWriteBack(cache) && truth.ledger.backingStores[nodes.indexOf(cache)]!.length > 0
  return nodes.some(hasKeys) && (caches.length > 0 || nodes.some(isReplicated)) && caches.every(isComparable)
}

function deadLetters({ nodes, truth }: View): Detail {
  const incidents = addEstimate(truth.ledger.deadLetters, truth)
  return {
    id: 'deadLetters',
    title: 'dead letters',
    value: nodes.some(({ process }) => process === 'queue') ? incidents.count : null,
    harm: {
      ...incidents,
      describe: (n) => `${pluralize(n, 'job')} dead-lettered`,
      explanation: 'The queue stops delivering a job after its maximum number of attempts.',
    },
  }
}

function dirtyWrites(nodes: readonly NodeView[], audits: readonly Audit[], sample: number): Detail {
  const atRisk = dirtyCopies(audits).filter(
    ({ write, isPassedOn }) => write.acknowledged !== null && !isPassedOn,
  )
  const { size } = new Set(atRisk.map(({ write }) => write))
  return {
    id: 'dirtyWrites',
    title: 'acknowledged writes not yet flushed',
    value: size > 0 || nodes.some(isWriteBack) ? size * sample : null,
  }
}

function droppedCalls({ nodes, truth }: View): Detail[] {
  if (!nodes.some((node) => hasAsyncCall(node, 'forget'))) return []
  const describe = (n: number) => `${pluralize(n, 'asynchronous call')} dropped`
  return [
    harmfulDetail(
      'droppedCalls',
      'asynchronous calls dropped',
      toRealIncidents(truth.ledger.tally.drops, truth),
      describe,
    ),
  ]
}

function unavailableWrites(incidents: Incidents): Detail[] {
  const describe = (n: number) => `${pluralize(n, 'acknowledged write')} unavailable until a restore`
  return incidents.count === 0
    ? []
    : [harmfulDetail('unavailableWrites', 'unavailable writes', incidents, describe)]
}

function appliedFailures(value: number): Detail[] {
  return value === 0
    ? []
    : [{ id: 'appliedFailures', title: 'failed requests that wrote data', value, isNeutral: true }]
}

function undeliveredChanges({ nodes, truth }: View): Detail[] {
  if (!nodes.some((node) => hasAsyncCall(node, 'changes'))) return []
  const counts = nodes.flatMap((node) => countUndelivered(node) ?? [])
  const value = counts.length === 0 ? null : sum(counts) * sampleOfRun(nodes)
  const harm = {
    ...toRealIncidents(truth.ledger.lateChanges.incidents, truth),
    title: `changes that waited over ${OLD_JOB_TEXT}`,
    describe: (n: number) => `${pluralize(n, 'captured change')} undelivered for more than ${OLD_JOB_TEXT}`,
  }
  return [{ id: 'undeliveredChanges', title: 'captured changes not yet delivered', value, harm }]
}

function queuedRequests(nodes: readonly NodeView[]): Detail {
  const lengths = nodes
    .filter(isServer)
    .map((node) =>
      node.memory === null ? 0 : queuedRequestCount(node.memory) * serversBehind(node, node.memory),
    )
  return {
    id: 'queuedRequests',
    title: 'requests queued at servers',
    value: Math.round(sum(lengths)),
  }
}

/**
 * The amount by which p99 latency exceeds its target. The excess is reported as a metric and not as a failure, because
 * the target may be a default that does not suit a deliberately slow design.
 */
function p99OverGoal({ settings }: View, p99Us: number | null): Detail {
  return {
    id: 'p99OverGoalMs',
    title: 'p99 target missed by',
    value: p99Us === null ? null : Math.max(0, p99Us - settings.goalUs) / 1000,
  }
}
