// Warns about options that do nothing, because the feature that they configure is off.

import { canFailOver, replicationOf } from '../../../src/design/database.ts'
import {
  componentOptions,
  connectionOptions,
  type OptionSpec,
  type Options,
} from '../../../src/design/index.ts'
import { labelIn } from '../../../src/design/naming.ts'
import { findProduct } from '../../../src/design/products.ts'
import { callOptionsInEffect, canResend, optionsInEffect } from './defaults.ts'
import type { Rule } from './rule.ts'

type Requirement = readonly [keys: readonly string[], isMet: (options: Options) => unknown, advice: string]

/** The interval is absent if it differs between the component's calls, and then some of them are checked. */
const hasHealthChecks = ({ healthCheckUs }: Options) => healthCheckUs !== 0

/** An option is reported under the first requirement that it misses. */
const REQUIREMENTS: readonly Requirement[] = [
  [
    ['minServers', 'targetUtilization', 'startupUs', 'scaleIntervalUs', 'stabilizationUs'],
    (all) => all.autoscaling,
    'turn on “Autoscaling”',
  ],
  [['leaseUs', 'fencing'], (all) => all.leaderElection, 'turn on “Leader election”'],
  [
    ['acks', 'minInsyncReplicas', 'uncleanElection', 'idempotence', 'brokerSessionUs'],
    (all) => all.brokers,
    'set “Brokers”',
  ],
  [['thinkUs'], (all) => all.concurrentUsers, 'set “Concurrent users”'],
  [['burst', 'perUser', 'algorithm', 'undelayed', 'sharedLimit'], (all) => all.rateLimit, 'set “Rate limit”'],
  [['undelayed'], (all) => all.algorithm === 'leaky', 'choose the leaky bucket algorithm'],
  [['flushUs'], (all) => all.writePolicy === 'back', 'choose the write-back policy'],
  [['broadcastInvalidation'], (all) => all.writePolicy !== 'ttl', 'choose another write policy'],
  [
    ['persistIntervalUs'],
    (all) => all.replication !== 'raft' && all.replication !== 'quorum',
    'choose a primary with replicas, or no replication',
  ],
  [['restoreRate'], (all) => all.snapshotIntervalUs, 'set “Snapshot interval”'],
  [['replayRate'], (all) => all.archiveIntervalUs, 'set “Log archive interval”'],
  [['waitsForStandby'], (all) => all.replication === 'sync', 'choose sync replication'],
  [['semiSyncTimeoutUs'], (all) => all.replication === 'semi-sync', 'choose semi-sync replication'],
  [
    ['servesWithoutLease'],
    (all) => all.replication === 'async' || all.replication === 'semi-sync',
    'choose async or semi-sync replication',
  ],
  [
    ['failoverUs'],
    (all) => canFailOver(replicationOf(all)),
    'choose Raft, or replicas with automatic failover',
  ],
  [['unhealthyThreshold', 'healthyThreshold'], hasHealthChecks, 'set “Health check interval”'],
  [['ejectUs', 'maxEjected'], (all) => all.ejectAfter, 'set “Outlier ejection”'],
  [
    ['panicThreshold', 'panicMode'],
    (all) => hasHealthChecks(all) || all.ejectAfter,
    'set “Health check interval” or “Outlier ejection”',
  ],
  [['backoffUs'], (all) => all.retries, 'set “Retries”'],
  [['jitter'], (all) => all.backoffUs, 'set “Backoff”'],
  [['retryBudget'], canResend, 'set “Retries” or “Hedge after”'],
  [
    ['breakerWindow', 'breakerOpenUs', 'breakerProbes', 'breakerPerServer'],
    (all) => all.breakerThreshold,
    'set “Circuit breaker”',
  ],
]

function describeIdle(stated: readonly OptionSpec[], all: Options, subject: string): string[] {
  return stated.flatMap(({ key, title }) => {
    const [, , advice] = REQUIREMENTS.find(([keys, isMet]) => keys.includes(key) && !isMet(all)) ?? []
    return advice === undefined ? [] : `“${title}” has no effect on ${subject} until you ${advice}.`
  })
}

export const checkIdleOptions: Rule = ({ component, name, label, outgoing, wired }) => {
  const { kind, options, product } = component
  const own = optionsInEffect(component, wired)
  // A product brings options for features that its user may never turn on.
  const copied = findProduct(product)?.options ?? {}
  const stated = componentOptions(component).filter(({ key }) => options[key] && options[key] !== copied[key])
  const ofCalls = outgoing.flatMap((wire) =>
    wire.connections
      .filter(({ from }) => from === name)
      .flatMap((call) =>
        describeIdle(
          connectionOptions(kind).filter(({ key }) => call.options[key]),
          { ...own, ...callOptionsInEffect(wire, call) },
          `calls from ${label} to ${labelIn(wired.design, call.to)}`,
        ),
      ),
  )
  return [...describeIdle(stated, own, label), ...ofCalls]
}
