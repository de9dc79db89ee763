// The transactions sandbox, with controls for choosing 2PC, 3PC or a saga and for crashing nodes mid-transaction.

import {
  count,
  crashIf,
  duration,
  isAimedAt,
  measureFailures,
  type Pair,
  type RequestTool,
  type Sandbox,
  type SettingControl,
} from '../../src/kit/index.ts'
import { initialMoney } from './observer/liveness.ts'
import { isMoney, isPartlyCommitted, longestPartialTime } from './observer/sagas.ts'
import { measureLongestLockUs } from './observer/semanticLocks.ts'
import { longestOf } from './observer/spans.ts'
import { openSpans, type Truth } from './observer/truth.ts'
import { recover } from './protocol/recovery.ts'
import { isAnswered } from './protocol/requests.ts'
import { isReader } from './protocol/saga/saga.ts'
import type { TransactionSettings } from './settings.ts'
import type { NodeView, TransactionsSystem } from './system.ts'

const PROTOCOL: SettingControl = {
  title: 'Protocol',
  keyFigures: ['blockedMs', 'lockedMs', 'partialMs', 'partialResults'],
  // 3PC exists for a coordinator that crashes.
  contrast: (all) =>
    all.some((each) => each.kind === 'crash' && isAimedAt(each, 'coordinator')) ? ['Saga', '3PC'] : undefined,
  options: [
    {
      name: '2PC',
      settings: { protocol: 'twoPhase' },
      chooseWhen: 'Changes must be atomic, and you can afford to block during a failure.',
      systems: 'MySQL XA, PostgreSQL prepared transactions',
    },
    {
      name: '3PC',
      settings: { protocol: 'threePhase' },
      chooseWhen: 'Nodes can crash, but the network never partitions and its delays are bounded.',
    },
    {
      name: 'Saga',
      settings: { protocol: 'orchestrated' },
      chooseWhen: 'Services must stay available, and each step has a compensating action.',
      systems: 'Temporal, AWS Step Functions',
    },
  ],
}

const TRANSFERS: readonly RequestTool[] = [
  { action: 'transfer', title: 'Transfer', icon: 'write' },
  { action: 'overdraw', title: 'Overdraw', icon: 'less' },
]
const ORDERS: readonly RequestTool[] = [{ action: 'order', title: 'Order', icon: 'write' }]

const isSaga = ({ protocol }: { readonly protocol?: unknown }): boolean =>
  protocol === 'orchestrated' || protocol === 'choreographed'

function describeGuarantee({ protocol, place }: TransactionSettings): string {
  if (isSaga({ protocol })) return 'Every saga completes or is compensated. Readers can see partial results.'
  if (protocol === 'threePhase')
    return 'A coordinator crash blocks no participant, but a partition or a late message can split a transaction into commit and abort.'
  return protocol === 'paxosCommit' || place === 'replicated'
    ? 'All participants commit or all abort. Deciding needs a majority, not one coordinator.'
    : 'Transactions are atomic and serializable if no disk loses data. After voting yes, participants block until they learn the decision.'
}

const pair: Pair = {
  sides: [
    { ...PROTOCOL.options[0]!, summary: 'locks rows until both banks commit' },
    { ...PROTOCOL.options[2]!, summary: 'commits one bank at a time' },
  ],
  keyFigures: ['lockedRows', 'moneyOff', 'failedRequests'],
  suggestion: { title: 'Crash a coordinator mid-transfer', trigger: 'afterVotes' },
}

/**
 * The money that a reader would find at a participant. A reader waits for a locked row, so it sees the writes of a
 * transaction that has committed elsewhere.
 */
function sumMoney({ memory, disk }: NodeView<'participant'>, { fates }: Truth): number {
  const { rows, tasks } = memory ?? recover(disk, 0, false)
  const staged = Object.values(tasks)
    .filter(({ tx }) => tx in fates && isPartlyCommitted(fates[tx]!))
    .flatMap(({ effects }) => effects)
  return Object.keys(rows)
    .filter(isMoney)
    .reduce((sum, key) => sum + (staged.find((effect) => effect.key === key) ?? rows[key]!).value, 0)
}

function measureMoneyOff(nodes: readonly NodeView[], truth: Truth) {
  const total = nodes.reduce(
    (sum, node) => sum + (node.process === 'participant' ? sumMoney(node, truth) : 0),
    0,
  )
  return {
    ...count('$ missing or extra now', Math.abs(total - initialMoney(truth))),
    isHarm: true,
  }
}

function measureLockedRows(truth: Truth) {
  const locks = openSpans(truth).filter(({ kind }) => kind === 'locks')
  const rows = locks.reduce((sum, span) => sum + span.rows, 0)
  return { ...count('rows locked now', rows) }
}

/** An audit runs as a saga too, but interrupting it does no harm. `name` is a saga's id or one of its steps, as in "c1.2/1". */
function isAudit(name: string, nodes: readonly NodeView[]): boolean {
  const [tx = name] = name.split('/')
  return nodes.some((node) => {
    const saga = node.process === 'coordinator' ? node.memory?.sagas[tx] : undefined
    return saga !== undefined && isReader(saga)
  })
}

export const sandbox: Sandbox<TransactionsSystem> = {
  guarantee: describeGuarantee,
  pair,
  controls: () => [PROTOCOL],
  requests: ({ workload }) => [
    ...(workload === 'transfers' ? TRANSFERS : ORDERS),
    { action: 'audit', title: 'Audit', icon: 'read' },
  ],
  figures: [
    { id: 'blockedMs', title: 'Max in doubt' },
    { id: 'partialResults', title: 'Wrong audits' },
  ],
  comparison: {
    measure: (before, { truth, nodes, nowUs, history }) => ({
      lockedRows: measureLockedRows(truth),
      moneyOff: measureMoneyOff(nodes, truth),
      failedRequests: measureFailures(history, before.nowUs, isAnswered),
      partialMs: duration('longest time partly applied', longestPartialTime(truth, nowUs).us),
      lockedMs: duration(
        'longest row or semantic lock',
        Math.max(
          longestOf(truth, 'locks', nowUs).us,
          measureLongestLockUs(truth.semanticLocks, nodes, nowUs),
        ),
      ),
    }),
  },
  triggers: [
    {
      id: 'afterVotes',
      title: (settings) =>
        isSaga(settings)
          ? 'Crash the orchestrator between two steps'
          : `Crash the coordinator after the ${settings.protocol === 'threePhase' ? 'pre-commit' : 'votes'}`,
      fire: (note, _, readWorld) =>
        crashIf(
          (note.code === 'decides' && note.fields.outcome === 'commit') ||
            (note.code === 'asksStep' &&
              note.fields.step === 2 &&
              !isAudit(note.fields.tx, readWorld().nodes)),
          note.node,
        ),
    },
    {
      id: 'afterYes',
      title: (settings) =>
        isSaga(settings) ? 'Crash a service as it runs its step' : 'Crash a participant as it votes',
      fire: (note, _, readWorld) =>
        crashIf(
          note.code === 'votesYes' || (note.code === 'does' && !isAudit(note.fields.name, readWorld().nodes)),
          note.node,
        ),
    },
  ],
}
