// The isolation sandbox, with controls for the isolation level, the commit mode, and crashes just before or after a
// commit.

import {
  crashIf,
  duration,
  isAimedAt,
  MS,
  percentile,
  type Sandbox,
  type SettingControl,
} from '../../src/kit/index.ts'
import type { Level } from './protocol/sql.ts'
import type { System } from './system.ts'

const LEVEL: SettingControl = {
  title: 'Isolation level',
  keyFigures: ['anomalies', 'aborts'],
  // Every isolation level recovers from a crash in the same way.
  relevance: (action) => (action.kind === 'crash' && isAimedAt(action, 'database') ? 0 : 1),
  options: [
    {
      name: 'Read committed',
      settings: { isolation: 'read-committed' },
      chooseWhen: 'Each update is a single statement, or locks its rows first.',
    },
    {
      name: 'Snapshot isolation',
      label: 'Snapshot',
      fixedBy: 'Serializable',
      settings: { isolation: 'snapshot' },
      chooseWhen: 'Several reads must agree, and the application can retry.',
    },
    {
      name: 'Serializable',
      settings: { isolation: 'serializable' },
      chooseWhen: 'The application checks rules across rows, and can retry.',
    },
  ],
}

const DISK_FAULTS: readonly string[] = ['crash', 'slowDisk', 'lyingDisk']

const COMMIT: SettingControl = {
  title: 'Commit',
  keyFigures: ['lostWrites', 'commitMs'],
  relevance: (action) => (DISK_FAULTS.includes(action.kind) && isAimedAt(action, 'database') ? 2 : 0),
  options: [
    {
      name: 'Synchronous commit',
      label: 'Sync',
      settings: { synchronousCommit: true },
      chooseWhen: 'An acknowledged commit must survive a crash.',
    },
    {
      name: 'Asynchronous commit',
      label: 'Async',
      settings: { synchronousCommit: false },
      chooseWhen: 'Commit latency matters more than the last few transactions.',
    },
  ],
}

/**
 * The control for automatic transactions. When they are off, the sessions run only the statements that the user picks.
 */
function trafficControl(everyUs: number): SettingControl {
  return {
    title: 'Transactions',
    isWorkload: true,
    options: [
      {
        name: 'Automatic transactions',
        label: 'Automatic',
        settings: { workloadEveryUs: everyUs || 600 * MS },
      },
      { name: 'Manual transactions', label: 'By hand', settings: { workloadEveryUs: 0 } },
    ],
  }
}

const GUARANTEE_TEXTS: Readonly<Record<Level, string>> = {
  'read-committed': 'Reads see only committed data. Lost updates, read skew and write skew are possible.',
  snapshot: 'Each transaction reads one snapshot, and no update is lost. Write skew is possible.',
  serializable: 'Committed transactions behave as if they ran one at a time. Some must abort and retry.',
}

export const sandbox: Sandbox<System> = {
  guarantee: ({ isolation, synchronousCommit }) =>
    GUARANTEE_TEXTS[isolation as Level] + (synchronousCommit ? '' : ' A crash can lose commits.'),
  controls: ({ workloadEveryUs }) => [LEVEL, COMMIT, trafficControl(Number(workloadEveryUs))],
  comparison: {
    measure({ nowUs }, { history }) {
      const commitsUs = history.flatMap(({ f, outcome, invokedUs, completedUs }) =>
        f === 'commit' && outcome === 'ok' && invokedUs >= nowUs ? completedUs! - invokedUs : [],
      )
      // A read-only transaction commits without an fsync, so the median can miss the cost.
      return { commitMs: duration('p90 of commits', percentile(commitsUs, 0.9)) }
    },
  },
  requests: [
    { action: 'add-0', title: 'Write', icon: 'write' },
    { action: 'select', title: 'Read', icon: 'read' },
  ],
  figures: [
    { id: 'anomalies', title: 'Anomalies' },
    { id: 'aborts', title: 'Aborts' },
    { id: 'lostWrites', title: 'Lost commits' },
  ],
  triggers: [
    {
      id: 'beforeCommit',
      title: () => 'Crash the database between a write and its commit',
      fire: ({ code, node }) => crashIf(code === 'wrote', node),
    },
    {
      id: 'afterCommit',
      title: () => 'Crash the database right after it acknowledges a write’s commit',
      fire: (note) => crashIf(note.code === 'committed' && note.fields.count > 0, note.node),
    },
  ],
}
