// The Raft sandbox, with controls for the read mode and for crashes during a write.

import {
  countTargets,
  crashIf,
  disruptsNetwork,
  isAimedAt,
  type Sandbox,
  type SettingControl,
} from '../../src/kit/index.ts'
import type { RaftSystem } from './system.ts'

const STALLS: readonly string[] = ['pause', 'slow', 'slowDisk', 'clock']

const READS: SettingControl = {
  title: 'Reads',
  keyFigures: ['staleReads', 'readP50Ms'],
  // The read mode matters if a client is partitioned together with a server, or if a fault affects the leader or
  // several servers.
  relevance(action, all) {
    if (action.kind === 'request') return 1
    if (!isAimedAt(action, 'server')) return 0
    if (action.kind === 'cut' && isAimedAt(action, 'client')) return 3
    return action.isOnLeader || countTargets(all, 'server') > 1 ? 1 : 0
  },
  options: [
    {
      name: 'Linearizable reads',
      label: 'Linearizable',
      settings: { reads: 'readIndex' },
      chooseWhen: 'A stale value would cause a wrong decision, as with locks or leader election.',
      systems: 'etcd (default)',
    },
    {
      name: 'Local reads',
      label: 'Local',
      settings: { reads: 'local' },
      chooseWhen: 'Reads must stay fast and available, and old data is acceptable.',
    },
  ],
}

const ELECTIONS: SettingControl = {
  title: 'Elections',
  keyFigures: ['elected', 'candidate'],
  // PreVote and CheckQuorum matter when a server is running but is partitioned or stalled.
  relevance: (action) =>
    isAimedAt(action, 'server') && (disruptsNetwork(action) || STALLS.includes(action.kind)) ? 2 : 0,
  options: [
    {
      name: 'Basic Raft',
      label: 'Basic',
      settings: { preVote: false, checkQuorum: false },
      chooseWhen: 'Servers fail only by crashing. An election then takes one round trip less.',
    },
    {
      name: 'PreVote and CheckQuorum',
      label: 'PreVote',
      settings: { preVote: true, checkQuorum: true },
      chooseWhen: 'A server can be cut off and return. It then cannot depose a healthy leader.',
    },
  ],
}

export const sandbox: Sandbox<RaftSystem> = {
  guarantee: ({ reads }) =>
    reads === 'local'
      ? 'Acknowledged writes are never lost. Local reads can be stale, which shows as a violation.'
      : 'Acknowledged writes are never lost and reads are never stale. Progress needs a majority.',
  controls: () => [READS, ELECTIONS],
  triggers: [
    {
      id: 'midWrite',
      title: () => 'Crash the leader in the middle of its next write',
      fire: ({ code, node }) => crashIf(code === 'proposed', node),
    },
    {
      id: 'afterAck',
      title: () => 'Crash the leader after its next acknowledgement',
      fire: (note) =>
        note.code === 'completed'
          ? crashIf(!['readDone', 'casFailed'].includes(String(note.fields.status)), note.fields.server)
          : null,
    },
  ],
  comparison: {
    counters: [
      { note: 'elected', title: 'leader changes' },
      { note: 'candidate', title: 'elections started' },
    ],
  },
}
