// The sandbox for the load system. The trade-offs are expressed as options in the design, so the sandbox controls work
// by editing the design.

import { sum } from 'd3-array'
import {
  type Design,
  findComponent,
  isQueueKind,
  type OptionValue,
  setOption,
} from '../../src/design/index.ts'
import { boxPlan } from '../../src/design/plan.ts'
import type { SandboxAction } from '../../src/kit/index.ts'
import { crashIf, isAimedAt, type Sandbox, type SettingControl, share } from '../../src/kit/index.ts'
import type { SettingOption, Trigger } from '../../src/kit/sandbox/sandbox.ts'
import { compileDesign } from './compile/compile.ts'
import { isReplicated } from './compile/databases.ts'
import { optionsInEffect } from './compile/defaults.ts'
import { latencyAtUs } from './measure/ledger/histogram.ts'
import { hasSamplesFor } from './measure/sampling.ts'
import { mark, measureBetween } from './measure/window.ts'
import { isDatabase } from './model/roles.ts'
import type { LoadSystem, ProcessName } from './system.ts'
import { describeGuarantee } from './view/guarantee.ts'
import { listIncidents } from './view/incidents.ts'

type Choice = Omit<SettingOption, 'settings'> & { readonly value: OptionValue }

const MODES: readonly Choice[] = [
  {
    name: 'Async',
    value: 'async',
    chooseWhen: 'Latency matters most, and you can afford to lose the last few writes.',
    systems: 'PostgreSQL and MySQL by default',
  },
  {
    name: 'Semi-sync',
    value: 'semi-sync',
    chooseWhen: 'An acknowledged write must survive the loss of the primary.',
    systems: 'PostgreSQL with quorum commit (ANY 1)',
  },
  {
    name: 'Sync',
    value: 'sync',
    chooseWhen: 'Any replica must be safe to promote.',
    systems: 'Kafka with acks=all',
  },
]

const READS: readonly Choice[] = [
  {
    name: 'Primary reads',
    label: 'Primary',
    value: 'primary',
    chooseWhen: 'Reads must see the latest write.',
  },
  {
    name: 'Replica reads',
    label: 'Replicas',
    value: 'replicas',
    chooseWhen: 'The database is the bottleneck, and reads may be slightly stale.',
  },
]

const KEYS: readonly Choice[] = [
  { name: 'No idempotency keys', label: 'Off', value: false },
  { name: 'Idempotency keys', label: 'On', value: true },
]

function listQuorums(symbol: string, n: number): readonly Choice[] {
  return Array.from({ length: n }, (_, i) => ({
    name: `${symbol} = ${i + 1}`,
    label: `${i + 1}`,
    value: i + 1,
  }))
}

const KEY_FIGURES: Readonly<Record<string, readonly string[]>> = {
  replication: ['lostWrites', 'writeP50Ms'],
  readFrom: ['staleReads', 'databaseUtilization', 'p99Ms'],
  r: ['staleReads', 'errorRate'],
  w: ['staleReads', 'errorRate'],
  idempotencyKeys: ['duplicateWrites'],
}

/**
 * Scores how relevant a database option is to a sandbox action, from 0 to 2. Idempotency keys are always relevant,
 * because any action can cause a retry.
 */
function rateOption(key: string, database: string, action: SandboxAction): number {
  if (key === 'idempotencyKeys') return 1
  const isFault = action.kind !== 'set'
  if (isFault && action.nodes.some(({ id }) => id.startsWith(`${database}-`))) return 2
  // Reading from replicas relieves the primary when traffic increases or a cache fails.
  return key === 'readFrom' && (!isFault || isAimedAt(action, 'users') || isAimedAt(action, 'cache')) ? 1 : 0
}

/**
 * The controls for the first replicated database. The controls never add or remove nodes, so that the faults that the
 * user injected still apply.
 */
function listDatabaseControls(json: string): readonly SettingControl[] {
  const design: Design = JSON.parse(json)
  const name = design.components.find(isReplicated)?.name
  if (name === undefined) return []
  const { wired } = compileDesign(design)
  const current = optionsInEffect(findComponent(wired.design, name)!, wired)
  const edit = (key: string, value: OptionValue): string => {
    const edited = setOption(design, name, key, value)
    return value === current[key] || !edited.ok ? json : JSON.stringify(edited.value)
  }
  const control = (title: string, key: string, choices: readonly Choice[]): SettingControl => ({
    title,
    keyFigures: KEY_FIGURES[key]!,
    relevance: (action) => rateOption(key, name, action),
    contrast: () => 'Semi-sync',
    options: choices.map(({ value, ...option }) => ({ ...option, settings: { design: edit(key, value) } })),
  })
  if (current.replication === 'quorum')
    return [
      control('Read quorum', 'r', listQuorums('R', Number(current.n))),
      control('Write quorum', 'w', listQuorums('W', Number(current.n))),
    ]
  const canRepeat =
    design.components.some(({ kind }) => isQueueKind(kind)) ||
    design.connections.some(({ options }) => options.retries || options.hedgeUs)
  return [
    ...(current.replication === 'raft'
      ? []
      : [control('Replication', 'replication', MODES), control('Read from', 'readFrom', READS)]),
    ...(canRepeat ? [control('Idempotency keys', 'idempotencyKeys', KEYS)] : []),
  ]
}

/** Retries hide a brief fault and prolong an overload. The control has no buttons, because "off" forgets the counts. */
function listRetryControls(json: string): readonly SettingControl[] {
  const design: Design = JSON.parse(json)
  if (!design.connections.some(({ options }) => options.retries)) return []
  const connections = design.connections.map((call) =>
    call.options.retries ? { ...call, options: { ...call.options, retries: 0 } } : call,
  )
  const options = [
    {
      name: 'Retries',
      settings: { design: json },
      chooseWhen: 'Faults are brief, and the servers have capacity to spare.',
    },
    {
      name: 'No retries',
      settings: { design: JSON.stringify({ ...design, connections }) },
      chooseWhen: 'The callee may be overloaded, or a write must not be repeated.',
    },
  ]
  return [{ title: 'Retries', isReplayOnly: true, keyFigures: ['errorRate', 'p99Ms'], options }]
}

function crashAfterWrite(id: string, process: ProcessName, role: string): Trigger<LoadSystem> {
  return {
    id,
    title: () => `Crash the database ${role} after its next acknowledgement`,
    appliesTo: (nodes) => nodes.some((node) => node.process === process),
    fire(note, nodes) {
      if (note.code !== 'committed') return null
      const { server } = note.fields
      return crashIf(nodes.find((node) => node.id === server)!.process === process, server)
    },
  }
}

export const sandbox: Sandbox<LoadSystem> = {
  guarantee: (_, nodes) => describeGuarantee(nodes),
  controls: ({ design }) =>
    design === undefined
      ? []
      : [...listDatabaseControls(String(design)), ...listRetryControls(String(design))],
  requests: [
    { action: 'more', title: '10× load', icon: 'more' },
    { action: 'fewer', title: 'Shed load', icon: 'less' },
  ],
  triggers: [
    crashAfterWrite('afterAck', 'replica', 'primary'),
    crashAfterWrite('afterCommit', 'raftNode', 'leader'),
  ],
  incidents: listIncidents,
  figures: [
    { id: 'p99Ms', title: 'p99 of successes' },
    { id: 'lostWrites', title: 'Lost writes' },
  ],
  comparison: {
    levels: [
      'backlog',
      'rpoMs',
      'rtoMs',
      'dirtyWrites',
      'queuedRequests',
      'unreplicatedWrites',
      'undeliveredChanges',
      'hottestShardShare',
    ],
    measure(before, after) {
      const databases = after.nodes.filter(isDatabase).map((node) => boxPlan(node).box)
      const { components } = measureBetween(mark(before), mark(after))
      const peak = components.find(({ name }) => databases.includes(name))?.peakUtilization
      return peak === undefined
        ? {}
        : { databaseUtilization: share('utilization of the busiest database node', peak) }
    },
    latenciesBetween(before, after) {
      const countSince = (kind: 'latencies' | 'writeLatencies') =>
        after.ledger.tally[kind].map((count, i) => count - (before.ledger.tally[kind][i] ?? 0))
      const counts = countSince('latencies')
      return {
        p50Us: latencyAtUs(counts, 0.5),
        p99Us: hasSamplesFor(0.99, sum(counts), after.samplePeriods.length > 0)
          ? latencyAtUs(counts, 0.99)
          : null,
        writeP50Us: latencyAtUs(countSince('writeLatencies'), 0.5),
      }
    },
  },
}
