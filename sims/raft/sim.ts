// Defines the Raft system.

import { defineSim, forClients, hueOf, READ, WRITE, withOwn } from '../../src/kit/index.ts'
import type { Electorate } from '../../src/kit/system/sim.ts'
import { own } from './cluster.ts'
import { deposedLeader } from './faultPlans/deposedLeader.ts'
import { leaseVotes } from './faultPlans/leaseVotes.ts'
import { operations } from './faultPlans/operations.ts'
import { restartedVoters } from './faultPlans/restartedVoters.ts'
import { invariants } from './guarantees.ts'
import { before } from './initialData.ts'
import { observer } from './observer/observer.ts'
import { outcome } from './outcome.ts'
import { client } from './protocol/client.ts'
import { initialVotersOf, isVoter } from './protocol/configuration.ts'
import { raft } from './protocol/raft.ts'
import { isRunning } from './protocol/state.ts'
import { rules } from './rules.ts'
import { topology, withSpares } from './scenarios/cluster.ts'
import { firstFailover, leaderDies } from './scenarios/leaderDies.ts'
import { settings } from './settings.ts'
import type { ActionSpec, NodeView, NoteCode, RaftSystem } from './system.ts'
import { arrival, describe, style } from './view/describe.ts'
import { operationLabel } from './view/entryText.ts'
import { COUNTED_NOTES, metrics } from './view/metrics.ts'
import { nodeActions } from './view/nodeActions.ts'
import { describeOrder } from './view/orders.ts'
import { operationResultText, picture } from './view/picture.ts'
import { matchNotes, readNote, words } from './view/words.ts'

/** Settings for a single rack, where a failover takes tens of milliseconds. */
const quickFailover = {
  latencyMinUs: 100,
  latencyMaxUs: 1_000,
  diskSyncUs: 200,
  electionMinUs: 20_000,
  electionMaxUs: 40_000,
  heartbeatUs: 6_000,
}

const actions: readonly ActionSpec[] = [
  {
    id: 'timeout',
    title: 'Trigger an election timeout',
    appliesTo: (node) =>
      isRunning(node) && node.memory.role !== 'leader' && isVoter(node.memory.configuration, node.id),
    order: () => ({ name: 'timeout' }),
  },
  ...forClients<RaftSystem>([WRITE, READ]),
]

/** Returns the leader with the highest term. A leader from an older term may not know yet that it was deposed. */
function leader(nodes: readonly NodeView[]): string | null {
  const leaders = nodes.filter(isRunning).filter((node) => node.memory.role === 'leader')
  leaders.sort((a, b) => b.disk.currentTerm - a.disk.currentTerm)
  return leaders[0]?.id ?? null
}

const ELECTORATE_NOTES: readonly NoteCode[] = ['configurationAdopted', 'configurationReverted', 'barred']
const electorate: Electorate = {
  first: initialVotersOf,
  after(note) {
    const { code, fields } = readNote(note)
    if (code === 'barred') return []
    if (code !== 'configurationAdopted' && code !== 'configurationReverted') return null
    return [fields.voters, fields.outgoing].flatMap((names) => (names ? [names.split(', ')] : []))
  },
}

function lane(style: 'leads' | 'stands' | 'follows') {
  return ({ term }: { readonly term: number }) => ({ style, hue: hueOf(term) })
}

export const sim = defineSim<RaftSystem>({
  id: 'raft',
  title: 'Consensus (Raft)',
  blurb:
    'Raft, as in the paper: leader election and a replicated log. Every guarantee is checked after every event.',
  sheet: {
    simulated: [
      'Elections with randomized timeouts, PreVote and CheckQuorum as settings (§5.2; dissertation §6.2, §9.6)',
      'Log replication with conflict repair, the commit rule of §5.4.2, and a no-op entry at the start of a term (§5.3, §8)',
      'Terms, votes and logs on disk, with syncs that take time: messages that depend on a write leave when it is durable',
      'Clients that retry with the same idempotency key, and sessions that execute each request once (§8)',
      'Reads by ReadIndex, including batched and follower reads, by lease, or from the local copy of any server',
      'Snapshots, log compaction, and InstallSnapshot in chunks (§7)',
      'Membership change, one server at a time or by joint consensus, with learners that catch up first (§6; dissertation chapter 4)',
      'Leadership transfer, sessions that expire, pipelining, and a leader that writes its disk in parallel (dissertation §3.10, §6.3, §10.2)',
      'A network that delays, loses, duplicates and reorders messages; partitions, including asymmetric ones; clocks that drift',
    ],
    simplified: [
      'Handling an event takes no time unless a node is made slow',
      'A link fails in its middle: messages already past that point still arrive',
      'A running timer does not change when its clock begins to drift',
      'Disks keep a write as a whole or lose it; there are no torn writes',
      'A snapshot takes one disk sync whatever its size; a full disk limits only the entries of the log',
      'Spare servers run from the start, and clients know all servers',
    ],
    absent: [
      'Nodes that send false messages (Byzantine faults)',
      'Data corruption on disk or in the network',
    ],
  },
  protocol: { processes: { server: raft, client }, servers: ['server'], settings, rules },
  checks: { invariants, observer, outcome, judged: { before } },
  chaos: {
    swarm: {
      workloadEveryUs: [15_000, 60_000, 250_000],
      maxEntriesPerMessage: [1, 1, 4, 16],
      preVote: [false, false, true],
      checkQuorum: [false, false, true],
      latencyMaxUs: [6_000, 15_000, 30_000],
      diskSyncUs: [200, 1_000, 30_000],
      electionMaxUs: [200_000, 300_000, 600_000],
      heartbeatUs: [20_000, 50_000],
      reads: ['readIndex', 'follower', 'lease'],
      batchReads: [false, true],
      pipelineDepth: [0, 0, 1, 4],
      parallelDisk: [false, false, true],
      snapshotAfter: [0, 0, 1, 8, 50],
      trailingEntries: [0, 0, 3],
      keysPerChunk: [1, 16],
      sessionTtlUs: [0, 0, 300_000, 2_000_000],
    },
    corners: [{}, {}, quickFailover],
    chaosTopologies: [
      null,
      null,
      null,
      topology(1, 2),
      topology(2, 2),
      topology(3, 3),
      topology(3, 3),
      topology(4, 2),
      topology(7, 3),
      topology(9, 2),
      withSpares(1, 2, 2),
      withSpares(3, 2, 3),
      withSpares(4, 2, 2),
      withSpares(5, 3, 2),
    ],
    faultPlans: [deposedLeader, leaseVotes, restartedVoters],
    chaosOperations: operations,
    chaosOrders: [{ name: 'timeout' }],
  },
  controls: {
    sandbox: () => import('./sandbox.ts').then(({ sandbox }) => sandbox),
    actions,
    requestTarget: 'server',
    nodeActions,
    alignable: {
      timer: 'election',
      process: 'server',
      title: 'Force a split vote: align the election timers',
    },
  },
  messages: { describe, style, arrival },
  view: {
    leader,
    legend: {
      committed: 'committed',
      pending: 'unconfirmed',
      stale: 'duplicate',
      lost: 'lost after OK',
      retry: 'retry',
      volatile: 'not on disk yet',
      hue: 'term',
    },
    picture,
    knowing: () => import('./view/knowing.ts').then(({ knowing }) => knowing),
    lane: matchNotes({
      elected: lane('leads'),
      candidate: lane('stands'),
      preCandidate: lane('stands'),
      newTerm: lane('follows'),
      restarted: lane('follows'),
      steppedDown: lane('follows'),
      conceded: lane('follows'),
      follows: lane('follows'),
    }),
    operation: (operation) => ({ label: operationLabel(operation), answer: operationResultText(operation) }),
  },
  narration: {
    words,
    decisions: [
      'truncated',
      'conflictKept',
      'tidied',
      'timeoutNowSent',
      'steppedDown',
      'snapshotInstalled',
      'sessionLost',
      'noSession',
      'gaveUp',
      'operatorFailed',
      'writeRejected',
      'transferAbandoned',
      'transferCanceled',
      'configurationReverted',
      'configurationProposed',
      'changeWaits',
      'elected',
      'candidate',
      'voteRefused',
      'preVoteRefused',
      'voteIgnored',
      'outsiderIgnored',
      'standsLater',
      'preCandidate',
      'restarted',
      'sendsSnapshot',
      'duplicateSkipped',
      'duplicateRequest',
      'retries:noAnswer',
      'conceded',
      'backsUp',
    ],
    landmarks: {
      elected: 'election',
      candidate: 'election',
      committed: 'commit',
      gaveUp: 'client error',
      sessionLost: 'client error',
      operatorFailed: 'client error',
      configurationProposed: 'change',
      snapshotInstalled: 'change',
      timeoutNowSent: 'change',
    },
    describeOrder,
    account: () => import('./account.ts').then(({ account }) => account),
    whyNot: () => import('./view/whyNot/whyNot.ts').then(({ whyNot }) => whyNot),
    waits: ['election', 'retry', 'operator', 'transfer'],
  },
  measurement: {
    metrics,
    keptNotes: [...ELECTORATE_NOTES, ...COUNTED_NOTES],
    leadership: { without: 'no working leader', isByMajority: true, electorate },
  },
  practice: () => import('./practice.ts').then(({ practice }) => practice),
  families: () => import('./questions/index.ts').then(({ families }) => families),
  ...withOwn([leaderDies, firstFailover], own),
  moreScenarios: () => import('./scenarios/more.ts').then(({ moreScenarios }) => moreScenarios),
})
