// Draws the card of each kind of server from its own state.

import {
  counterPart,
  type DrawnNode,
  hueOf,
  PLAIN_NODE,
  type RowPicture,
  tablePart,
} from '../../../src/kit/index.ts'
import { isProvider, isSite } from '../protocol/state.ts'
import type { RaftEntry } from '../raft.ts'
import type { PictureView } from '../system.ts'
import { coordinatorParts, describeCoordinator } from './coordinatorCard.ts'
import { hueOfName } from './hue.ts'
import { describeOrchestrator, orchestratorParts } from './orchestratorCard.ts'
import { participantCard } from './participantCard.ts'
import { providerCard } from './providerPicture.ts'
import { type Context, readSite, type Site } from './siteState.ts'

type Node = PictureView['nodes'][number]
type RaftNode = Node & { readonly process: 'server' }

const DECISION_LINES = 2
const RECENT_ENTRIES = 40

export function serverCard(node: Exclude<Node, { process: 'client' }>, context: Context): DrawnNode {
  if (isProvider(node)) return providerCard(node)
  if (!isSite(node)) return raftCard(node)
  const site = readSite(node, context)
  return node.process === 'participant' ? participantCard(site) : coordinatorCard(site)
}

function coordinatorCard(site: Site): DrawnNode {
  const { protocol, place } = site.settings
  const card = (role: string): DrawnNode => {
    const open = Object.keys(site.state.deals).length + Object.keys(site.state.sagas).length
    const value = open === 0 ? 'idle' : `${open} open`
    return {
      ...PLAIN_NODE,
      glyph: 'coordinator',
      letter: 'K',
      role,
      caption: site.isUp ? role : 'crashed',
      value,
    }
  }
  if (protocol === 'choreographed' || place === 'beside') {
    const detail =
      protocol === 'choreographed' ? 'the services trigger each other' : 'the first participant coordinates'
    return { ...card('not used'), detail, isOutside: true }
  }
  if (protocol === 'orchestrated')
    return { ...card('orchestrator'), parts: orchestratorParts(site), detail: describeOrchestrator(site) }
  return { ...card('coordinator'), parts: coordinatorParts(site), detail: describeCoordinator(site) }
}

/** The card of a Raft server that stores the coordinators' decisions. */
function raftCard(node: RaftNode): DrawnNode {
  const { disk, memory } = node
  const proposed = disk.log
    .slice(-RECENT_ENTRIES)
    .filter(isProposal)
    .map(({ key }) => key)
  const rows = [...new Set(proposed.reverse())].slice(0, DECISION_LINES).map((key) => drawDecision(node, key))
  const role = memory?.role === 'preCandidate' ? 'candidate' : (memory?.role ?? 'follower')
  return {
    ...PLAIN_NODE,
    glyph: role,
    letter: role[0]!.toUpperCase(),
    hue: hueOf(disk.currentTerm),
    role: `Raft ${role}`,
    caption: memory === null ? 'crashed' : `${role}, term ${disk.currentTerm}`,
    headline: counterPart('term', disk.currentTerm),
    parts: [tablePart('decisions', DECISION_LINES, rows)],
    detail:
      memory === null ? null : memory.leader === null ? 'knows no leader' : 'the first decision logged wins',
  }
}

/** Whether the entry proposes a decision. A compare-and-set with an expected value only reads the decision. */
function isProposal({ op, expect }: RaftEntry): boolean {
  return op === 'cas' && expect == null
}

/**
 * Draws a transaction's decision, which is the first proposal for that transaction in the Raft log. The log is searched
 * only while that proposal has not been applied.
 */
function drawDecision({ disk, memory }: RaftNode, key: string): RowPicture {
  const applied = memory?.machine.values[key]
  const value = applied ?? disk.log.find((entry) => isProposal(entry) && entry.key === key)!.value
  const row = { key, text: value === 'abort' ? 'abort' : 'commit', hue: hueOfName(key) }
  return memory === null ? row : { ...row, state: applied === undefined ? 'pending' : 'committed' }
}
