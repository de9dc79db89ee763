// What people build a Raft cluster from.

import { CLIENT, nodeKind, type OwnCluster } from '../../src/sim/cluster/own.ts'

export const own: OwnCluster = {
  title: 'Build a Raft cluster and break it',
  kit: {
    kinds: [nodeKind('server', 'Server', 'n'), CLIENT],
    presets: [
      { title: 'Three servers', line: 'n1 + n2 + n3 + c1' },
      { title: 'Five servers', line: 'n*5 + c1' },
      { title: 'Seven servers', line: 'n*7 + c1' },
    ],
  },
  settings: {
    electionMinUs: 500_000,
    electionMaxUs: 1_000_000,
    heartbeatUs: 100_000,
    clientTimeoutUs: 700_000,
    workloadEveryUs: 300_000,
  },
}
