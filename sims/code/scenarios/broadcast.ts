// The two broadcast exercises: first reliable, then also cheap.

import { MS } from '../../../src/kit/index.ts'
import { alwaysAvailable } from '../observer/availability.ts'
import { deliveredWithin, messageBudget, onlyBroadcastValues } from '../observer/convergence.ts'
import type { ExerciseSpec } from '../system.ts'
import { sourceOf } from './source.ts'

const RECOVERY_US = 2_000 * MS

const ON_READ = `onRead(request: Request) {
    this.reply(request, [...this.seen])
  }`

export const broadcast: ExerciseSpec = {
  id: 'code/broadcast',
  nodes: 5,
  task: [
    'A client gives a value to any of five nodes. Get it to all the others, over a network that loses messages. Nodes do not crash.',
    "`this.send(peer, 'Gossip', body)` calls `onGossip(body, from)` on that peer. `this.after(200, 'retry')` calls your method `retry` once, 200 ms later.",
  ],
  requests: [
    {
      signature: 'onBroadcast(request)',
      text: 'Accept `request.value`, a unique number, and acknowledge it with `this.reply(request)`.',
    },
    { signature: 'onRead(request)', text: 'Reply with an array of all the values that this node has.' },
  ],
  requirements: [deliveredWithin(RECOVERY_US, RECOVERY_US), onlyBroadcastValues, alwaysAvailable],
  faults: ['partition', 'loss', 'delay', 'duplicate'],
  grading: { events: 150_000, recoveryUs: RECOVERY_US, livenessShare: 1 },
  workload: {
    clients: 2,
    thinkUs: 150 * MS,
    isBursty: true,
    actions: [
      {
        name: 'broadcast',
        title: 'Broadcast',
        plan: ({ to, unique }) => [{ op: 'broadcast', to, fields: { value: unique } }],
      },
      { name: 'read', title: 'Read', isRead: true },
    ],
  },
  hints: [
    'A message sent into a partition is gone, and the sender is not told. Something must send the value again.',
    'Set a timer in `start()`, and set it again each time it fires. A partition can outlast any fixed number of retries.',
    'The simplest fix sends everything in `seen` to every peer on each tick. To send less, have peers acknowledge values, and resend only the rest.',
  ],
  starter: sourceOf(`
  seen = new Set<number>()

  onBroadcast(request: Request) {
    this.seen.add(request.value)
    // TODO: what if this message is lost?
    this.sendAll('Gossip', { values: [request.value] })
    this.reply(request)
  }

  onGossip({ values }: { values: number[] }, from: string) {
    for (const value of values) this.seen.add(value)
  }

  ${ON_READ}
`),
  solution: sourceOf(`
  seen = new Set<number>()
  unacked: Record<string, number[]> = {}

  start() {
    for (const peer of this.peers) this.unacked[peer] = []
    this.gossip()
  }
  onBroadcast(request: Request) {
    this.seen.add(request.value)
    for (const peer of this.peers) this.unacked[peer].push(request.value)
    this.reply(request)
  }
  gossip() {
    for (const [peer, values] of Object.entries(this.unacked))
      if (values.length > 0) this.send(peer, 'Gossip', { values })
    this.after(200, 'gossip')
  }
  onGossip({ values }: { values: number[] }, from: string) {
    for (const value of values) this.seen.add(value)
    this.send(from, 'Ack', { values })
  }
  onAck({ values }: { values: number[] }, from: string) {
    this.unacked[from] = this.unacked[from].filter((v) => !values.includes(v))
  }
  ${ON_READ}
`),
}

export const efficientBroadcast: ExerciseSpec = {
  ...broadcast,
  id: 'code/efficient-broadcast',
  nodes: 16,
  task: [
    'Broadcast again, now with 16 nodes, about 20 new values per second, and a message budget. Nodes do not crash.',
    'The starter code delivers every value, but sends too many messages. Send fewer without delivering too late.',
  ],
  requirements: [
    deliveredWithin(1_000 * MS, RECOVERY_US),
    messageBudget(400, 2_000 * MS),
    onlyBroadcastValues,
    alwaysAvailable,
  ],
  workload: { ...broadcast.workload, clients: 3, thinkUs: 50 * MS },
  hints: [
    'One round from every node to every other takes 240 messages. A round along the edges of a tree takes 30.',
    'Collect values, and send them in batches on a timer. Each hop then adds up to one tick of latency, so keep the tree shallow.',
    'Make `this.nodes[0]` a hub, and let the others talk only to it. Two hops of 300 ms meet the deadline.',
  ],
  starter: sourceOf(`
  seen = new Set<number>()

  start() {
    this.after(300, 'gossip')
  }

  onBroadcast(request: Request) {
    this.seen.add(request.value)
    this.reply(request)
  }

  gossip() {
    // TODO: 16 nodes with 15 peers each send 240 messages per round.
    this.sendAll('Gossip', { values: [...this.seen] })
    this.after(300, 'gossip')
  }

  onGossip({ values }: { values: number[] }, from: string) {
    for (const value of values) this.seen.add(value)
  }

  ${ON_READ}
`),
  solution: sourceOf(`
  seen = new Set<number>()
  unacked: Record<string, number[]> = {}

  start() {
    // In a star, no value needs more than two hops.
    const [hub] = this.nodes
    const neighbors = this.id === hub ? this.peers : [hub]
    for (const peer of neighbors) this.unacked[peer] = []
    this.gossip()
  }
  onBroadcast(request: Request) {
    this.learn(request.value, this.id)
    this.reply(request)
  }
  learn(value: number, from: string) {
    if (this.seen.has(value)) return
    this.seen.add(value)
    for (const peer in this.unacked)
      if (peer !== from) this.unacked[peer].push(value)
  }
  gossip() {
    for (const [peer, values] of Object.entries(this.unacked))
      if (values.length > 0) this.send(peer, 'Gossip', { values })
    this.after(300, 'gossip')
  }
  onGossip({ values }: { values: number[] }, from: string) {
    for (const value of values) this.learn(value, from)
    this.send(from, 'Ack', { values })
  }
  onAck({ values }: { values: number[] }, from: string) {
    this.unacked[from] = this.unacked[from].filter((v) => !values.includes(v))
  }
  ${ON_READ}
`),
}
