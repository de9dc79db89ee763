// Node kinds, presets and defaults for building a custom Raft cluster.

import {
  CLIENT_KIND,
  type ClusterNode,
  nodeKind,
  type OwnCluster,
  ofKind,
  optionOf,
} from '../../src/kit/index.ts'

export const own: OwnCluster = {
  title: 'Build a Raft cluster and break it',
  kit: {
    kinds: [nodeKind('server', 'Server', 'n', { options: ['spare'] }), CLIENT_KIND],
    phrases: [{ pattern: 'pre-?vote', key: 'preVote', value: true }],
    presets: [
      { title: 'Three servers', line: 'n1 + n2 + n3 + c1' },
      { title: 'Five servers', line: 'n*5 + c1' },
      { title: 'Seven servers', line: 'n*7 + c1' },
      { title: 'Three servers and two spares', line: 'n*3 + n4(spare) + n5(spare) + c1' },
    ],
  },
  objection: (nodes) =>
    foundersIn(nodes).length === 0
      ? { error: 'The cluster needs at least 1 server that is not a spare' }
      : null,
  equip: ({ kind }, nodes) =>
    kind === 'server' && nodes.some(isSpare) ? { plan: { founders: foundersIn(nodes) } } : {},
  settings: {
    electionMinUs: 500_000,
    electionMaxUs: 1_000_000,
    heartbeatUs: 100_000,
    clientTimeoutUs: 700_000,
    workloadEveryUs: 300_000,
  },
  // Clients need enough retries to outlast the first election.
  sandbox: { line: 'n*5 + c1', settings: { workloadKeys: 1, clientTimeoutUs: 500_000, clientRetries: 7 } },
  revisedSandbox: {
    line: 'n*5 + Alice:client + Bob:client',
    settings: { workloadKeys: 1, clientTimeoutUs: 500_000, clientRetries: 7, workloadEveryUs: 900_000 },
  },
}

function isSpare(node: ClusterNode): boolean {
  return optionOf(node, 'spare') !== null
}

function foundersIn(nodes: readonly ClusterNode[]): string[] {
  return ofKind(nodes, 'server')
    .filter((node) => !isSpare(node))
    .map(({ id }) => id)
}
