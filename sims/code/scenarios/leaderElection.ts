// The leader election exercise, whose solution is Raft without a log.

import { MS } from '../../../src/kit/index.ts'
import { availableWithMajority } from '../observer/availability.ts'
import { electedWithin, electionSafety } from '../observer/election.ts'
import type { ExerciseSpec } from '../system.ts'
import { sourceOf } from './source.ts'

const RECOVERY_US = 3_000 * MS

export const leaderElection: ExerciseSpec = {
  id: 'code/leader-election',
  nodes: 5,
  task: [
    'Make five nodes elect a leader, and elect another when it crashes or is cut off.',
    "A node is leader while its field `role` is `'leader'`. Its term, the number of its election, is `this.term` or else `this.disk.term`. Only what `this.save()` has stored from `disk` survives a crash.",
  ],
  requests: [
    {
      signature: 'onStatus(request)',
      text: 'Reply with the leader’s name, such as `"n2"`, or `null` if this node knows of none.',
    },
  ],
  requirements: [electionSafety, electedWithin(RECOVERY_US), availableWithMajority(RECOVERY_US)],
  faults: ['crash', 'pause', 'partition', 'loss', 'delay', 'duplicate'],
  grading: { events: 300_000, recoveryUs: RECOVERY_US, livenessShare: 0.4 },
  workload: { clients: 1, thinkUs: 150 * MS, actions: [{ name: 'status', title: 'Status', isRead: true }] },
  hints: [
    'When its timer fires, a node starts a new term, votes for itself and asks the others for their votes. Three of five win.',
    'Each node votes at most once per term. Save the term and the vote before you answer, or a restarted node votes again.',
    'Put the term in every message. Ignore a lower term. On a higher one, adopt it and become a follower.',
    'A vote can arrive twice, or late. Collect the voters’ names in a `Set`, and count only votes for the current term.',
  ],
  starter: sourceOf(`
  role = 'follower'
  leader: string | null = null
  disk = { term: 0 }

  start() {
    this.resetTimer()
  }

  resetTimer() {
    // Setting a timer again replaces the pending one.
    this.after(this.random(300, 600), 'campaign')
  }

  campaign() {
    this.disk.term++
    this.save()
    // TODO: win the votes of a majority first.
    this.role = 'leader'
    this.leader = this.id
    this.heartbeat()
  }

  heartbeat() {
    if (this.role !== 'leader') return
    this.sendAll('Heartbeat', { term: this.disk.term })
    this.after(100, 'heartbeat')
  }

  onHeartbeat({ term }: { term: number }, from: string) {
    if (term < this.disk.term) return
    if (term > this.disk.term) {
      this.disk.term = term
      this.save()
    }
    this.role = 'follower'
    this.leader = from
    this.resetTimer()
  }

  onStatus(request: Request) {
    this.reply(request, this.leader)
  }
`),
  solution: sourceOf(`
  role = 'follower'
  leader: string | null = null
  votes = new Set<string>()
  disk = { term: 0, votedFor: null as string | null }

  start() {
    this.resetTimer()
  }

  resetTimer() {
    this.after(this.random(300, 600), 'campaign')
  }

  // Adopts a newer term. Returns false for a message from an older one.
  accept(term: number) {
    if (term > this.disk.term) {
      this.disk = { term, votedFor: null }
      this.save()
      this.role = 'follower'
      this.leader = null
    }
    return term === this.disk.term
  }

  campaign() {
    this.disk = { term: this.disk.term + 1, votedFor: this.id }
    this.save()
    this.role = 'candidate'
    this.leader = null
    this.votes = new Set([this.id])
    this.sendAll('RequestVote', { term: this.disk.term })
    this.resetTimer()
  }

  onRequestVote({ term }: { term: number }, from: string) {
    if (!this.accept(term) || this.disk.votedFor !== null) return
    this.disk.votedFor = from
    this.save()
    this.send(from, 'Vote', { term })
    this.resetTimer()
  }

  onVote({ term }: { term: number }, from: string) {
    if (!this.accept(term) || this.role !== 'candidate') return
    if (this.votes.add(from).size <= this.nodes.length / 2) return
    this.role = 'leader'
    this.leader = this.id
    this.heartbeat()
  }

  heartbeat() {
    if (this.role !== 'leader') return
    this.sendAll('Heartbeat', { term: this.disk.term })
    this.after(100, 'heartbeat')
    this.resetTimer()
  }

  onHeartbeat({ term }: { term: number }, from: string) {
    if (!this.accept(term)) return
    this.role = 'follower'
    this.leader = from
    this.resetTimer()
  }

  onStatus(request: Request) {
    this.reply(request, this.leader)
  }
`),
}
