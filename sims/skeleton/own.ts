// What people build a cluster of the register from.
//
// SKELETON: one kind for each process, the usual clusters as lines, and settings that also work across continents.

import { CLIENT, nodeKind, type OwnCluster } from '../../src/sim/cluster/own.ts'

export const own: OwnCluster = {
  title: 'Build a register and break it',
  kit: {
    kinds: [nodeKind('register', 'Register', 'n', { most: 1 }), CLIENT],
    presets: [{ title: 'One register, two clients', line: 'n1 + c1 + c2' }],
  },
  settings: { retryUs: 400_000, workloadEveryUs: 300_000 },
}
