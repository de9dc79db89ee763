// The card of each kind of server, from its own state.

import { counterPart, type DrawnNode, hueOf, logPart, PLAIN } from '../../../src/kit/index.ts'
import { compactedIndex, entryAt, lastLogIndex, type RaftEntry } from '../raft.ts'
import { isProvider, isSite } from '../state.ts'
import type { PictureView } from '../system.ts'
import { coordinatorParts, describeCoordinator } from './coordinatorCard.ts'
import { hueOfName } from './hue.ts'
import { describeOrchestrator, orchestratorParts } from './orchestratorCard.ts'
import { participantCard } from './participantCard.ts'
import { providerCard } from './providerPicture.ts'
import { type Context, readSite, type Site } from './siteState.ts'

type Node = PictureView['nodes'][number]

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
    return { ...PLAIN, glyph: 'coordinator', letter: 'K', role, caption: site.isUp ? role : 'crashed', value }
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

/** A Raft server that stores the coordinators' decisions. */
function raftCard({ disk, memory, syncedLengths }: Node & { readonly process: 'server' }): DrawnNode {
  const compacted = compactedIndex(disk)
  const log = logPart('decisions', { first: compacted + 1, last: lastLogIndex(disk) }, (index) => ({
    ...drawEntry(entryAt(disk, index)!),
    ...(memory !== null && { state: index <= memory.commitIndex ? 'committed' : 'pending' }),
    isVolatile: index > compacted + (syncedLengths.log ?? 0),
  }))
  const role = memory?.role === 'preCandidate' ? 'candidate' : (memory?.role ?? 'follower')
  return {
    ...PLAIN,
    glyph: role,
    letter: role[0]!.toUpperCase(),
    hue: hueOf(disk.currentTerm),
    role: `Raft ${role}`,
    caption: memory === null ? 'crashed' : `${role}, term ${disk.currentTerm}`,
    headline: counterPart('term', disk.currentTerm),
    parts: [log],
    detail:
      memory === null ? null : memory.leader === null ? 'knows no leader' : 'the first decision logged wins',
  }
}

/** A compare-and-set that expects a value only reads the decision. */
function drawEntry({ op, key, value, expect }: RaftEntry) {
  if (op !== 'cas') return { text: 'no-op' }
  return {
    text: expect != null ? 'read' : value === 'abort' ? 'abort' : 'commit',
    tag: key,
    hue: hueOfName(key),
  }
}
