// The replication sandbox, with controls for when writes are acknowledged and which replicas serve reads.

import {
  crashIf,
  disruptsNetwork,
  isAimedAt,
  type Pair,
  type Sandbox,
  type SettingControl,
} from '../../src/kit/index.ts'
import { whyLogsMayDiverge } from './guaranteeLimits.ts'
import type { ReplicationSettings } from './settings.ts'
import type { ReplicationSystem } from './system.ts'

const REPLICATION: SettingControl = {
  title: 'Replication',
  keyFigures: ['lostWrites', 'writeP50Ms'],
  // A fault on the primary can lose writes, and a fault on a replica can delay synchronous writes.
  relevance: (action) =>
    action.isOnLeader ? 3 : action.kind === 'request' || isAimedAt(action, 'replica') ? 1 : 0,
  contrast: (all) => (all.some(({ isOnLeader }) => isOnLeader) ? 'Semi-sync' : ['Sync', 'Semi-sync']),
  options: [
    {
      name: 'Async',
      settings: { acks: 'none' },
      chooseWhen: 'Latency matters most, and you can afford to lose the last few writes.',
      systems: 'PostgreSQL and MySQL by default',
    },
    {
      name: 'Semi-sync',
      settings: { acks: 'one' },
      chooseWhen: 'An acknowledged write must survive the loss of the primary.',
      systems: 'PostgreSQL with quorum commit (ANY 1)',
    },
    {
      name: 'Sync',
      settings: { acks: 'all' },
      chooseWhen: 'Any replica must be safe to promote.',
      systems: 'Kafka with acks=all',
    },
  ],
}

const READS: SettingControl = {
  title: 'Read from',
  keyFigures: ['staleReads'],
  // A lagging replica serves stale reads, but a crashed one does not, so a crash is less relevant.
  relevance: (action) =>
    isAimedAt(action, 'replica') ? (action.kind === 'crash' ? 1 : 2) : Number(action.kind === 'request'),
  options: [
    {
      name: 'Primary reads',
      label: 'Primary',
      settings: { reads: 'primary' },
      chooseWhen: 'Reads must see the latest write.',
    },
    {
      name: 'Replica reads',
      label: 'Any replica',
      settings: { reads: 'anywhere' },
      chooseWhen: 'Reads must scale or stay available, and may be stale.',
    },
  ],
}

const PARTITION: SettingControl = {
  title: 'When cut off',
  keyFigures: ['errorRate', 'lostWrites'],
  relevance(action) {
    if (!disruptsNetwork(action) || action.nodes.every(({ process }) => process === 'client')) return 0
    return action.kind === 'cut' && isAimedAt(action, 'client') ? 4 : 1
  },
  options: [
    {
      name: 'Refuse requests',
      label: 'Refuse',
      settings: { whenCutOff: 'refuse' },
      chooseWhen: 'An error is better than a stale read or a conflicting write.',
    },
    {
      name: 'Keep answering',
      label: 'Answer',
      settings: { whenCutOff: 'answer' },
      chooseWhen: 'Both sides of a partition must keep working, and the application can resolve conflicts.',
    },
  ],
}

function guarantee(settings: ReplicationSettings): string {
  const { reads, whenCutOff, conflicts } = settings
  const isDurable = whyLogsMayDiverge(settings) === null
  if (whenCutOff === 'answer') {
    const fate = conflicts === 'lastWriter' ? 'one of two conflicting writes is lost' : 'writes can conflict'
    return `Isolated nodes keep serving, so ${fate}.${isDurable ? '' : ' A failover can lose writes.'}`
  }
  const durability = isDurable
    ? 'Acknowledged writes survive a failover.'
    : 'A failover can lose acknowledged writes.'
  return `${durability} ${reads === 'anywhere' ? 'Replica reads can be stale.' : 'Only one primary serves at a time.'}`
}

const pair: Pair = {
  sides: [
    { ...REPLICATION.options[2]!, summary: 'a write waits for every replica' },
    { ...REPLICATION.options[0]!, summary: 'a write waits only for the primary' },
  ],
  keyFigures: ['lostWrites', 'writeP50Ms', 'outageMs'],
  suggestion: { title: 'Crash the primary after a write', trigger: 'afterAck' },
}

export const sandbox: Sandbox<ReplicationSystem> = {
  guarantee,
  pair,
  controls: () => [REPLICATION, READS, PARTITION],
  triggers: [
    {
      id: 'afterAck',
      title: () => 'Crash the primary after its next acknowledgement',
      fire: (note) =>
        note.code === 'completed' ? crashIf(note.fields.result !== 'readDone', note.fields.server) : null,
    },
  ],
}
