// The sharding sandbox, with controls for the placement scheme, virtual nodes and replicas.

import type { SandboxAction } from '../../src/kit/index.ts'
import { countControl, isAimedAt, type Sandbox, type SettingControl } from '../../src/kit/index.ts'
import { whyNotLeast } from './guaranteeLimits.ts'
import { quorumSizeOf } from './protocol/layout.ts'
import { MOD_N, RING } from './scenarios/tradeoffs.ts'
import type { StoreSettings } from './settings.ts'
import type { HashingSystem } from './system.ts'

/**
 * Scores how relevant the placement settings are to an action. They matter most when a node joins or leaves or a cache
 * fails, because they decide which keys move.
 */
function ratePlacement(action: SandboxAction): number {
  return action.kind === 'tell' || isAimedAt(action, 'cache') ? 2 : Number(action.kind === 'request')
}

const COPIES = countControl('Replicas', 'Replicas', 'copies', 3)
const COPIES_ADVICE = [
  'The data can be rebuilt, and a node’s keys may be unavailable while it is down.',
  'Data must survive the loss of a disk. A majority of two still needs both nodes.',
  'Keys must stay available while one node is down.',
]

const REPLICAS: SettingControl = {
  ...COPIES,
  options: COPIES.options.map((option, i) => ({ ...option, chooseWhen: COPIES_ADVICE[i]! })),
  keyFigures: ['errorRate', 'keysLost'],
  relevance: (action) =>
    Number(action.kind === 'request' || action.kind === 'tell' || isAimedAt(action, 'store')),
}

const PLACEMENT: SettingControl = {
  title: 'Placement',
  keyFigures: ['keysMoved'],
  relevance: ratePlacement,
  options: [
    { ...RING, label: 'Ring', settings: { scheme: 'ring' } },
    { ...MOD_N, settings: { scheme: 'modulo' } },
  ],
}

const VIRTUAL_NODES: SettingControl = {
  title: 'Virtual nodes',
  keyFigures: ['keysMoved'],
  relevance: ratePlacement,
  options: [1, 6, 64].map((tokens) => ({
    name: tokens === 1 ? 'One position per node' : `${tokens} virtual nodes each`,
    label: String(tokens),
    settings: { tokens },
  })),
}

function describeGuarantee(settings: StoreSettings): string {
  const { copies, reads, writes } = settings
  const moves =
    whyNotLeast(settings) === null
      ? 'A join moves only the new node’s keys.'
      : 'A join can move keys between old nodes.'
  if (copies === 1) return `${moves} A key is unavailable while its node is down.`
  const quorum = Math.max(quorumSizeOf(reads, copies), quorumSizeOf(writes, copies))
  return `${moves} A key is available while ${quorum} of its ${copies} replicas are.`
}

export const sandbox: Sandbox<HashingSystem> = {
  guarantee: describeGuarantee,
  controls: ({ scheme }, nodes) => [
    PLACEMENT,
    ...(scheme === 'ring' ? [VIRTUAL_NODES] : []),
    // Caches and explicit shards have a fixed replication factor.
    ...(nodes.some(({ plan }) => plan?.copies !== undefined) ? [] : [REPLICAS]),
  ],
  figures: [
    { id: 'keysMoved', title: 'Owner changes' },
    { id: 'lostWrites', title: 'Lost writes' },
  ],
}
