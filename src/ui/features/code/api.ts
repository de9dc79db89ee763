// The members of `Node`, for the API reference and for completion. In the text, backticks mark code.

import type { Node } from '../../../kit/code/node.ts'

interface Member {
  /** Absent for a property. */
  readonly parameters?: string
  readonly text: string
}

export const MEMBERS: Readonly<Record<Exclude<keyof Node, 'start'>, Member>> = {
  id: { text: "This node’s name, such as `'n1'`." },
  nodes: { text: 'The names of all nodes, in the same order everywhere.' },
  peers: { text: 'The names of the other nodes.' },
  send: {
    parameters: '(to, type, body?)',
    text: "Sends a copy of the object `body`, which can hold JSON, a `Set` or a `Map`. Type `'Ping'` calls `onPing(body, from)` on the receiver. A lost message is not resent.",
  },
  sendAll: { parameters: '(type, body?)', text: 'Sends to every peer, but not to this node.' },
  reply: {
    parameters: '(request, value?)',
    text: 'Tells the client that its request succeeded. A request is plain data: you can store it and reply later, or forward it for another node to answer.',
  },
  refuse: {
    parameters: '(request)',
    text: 'Tells the client that its request had no effect, and never will.',
  },
  after: {
    parameters: "(ms, 'method')",
    text: 'Calls the named method once, without arguments, after `ms` milliseconds. It replaces that method’s pending timer. To repeat, call it again from the method.',
  },
  cancel: { parameters: "('method')", text: 'Cancels that method’s timer.' },
  save: {
    parameters: '()',
    text: 'Makes the field `disk` survive a crash. Declare it with its initial contents: `disk = { term: 0 }`. Messages and replies sent after the call wait until the disk has synced.',
  },
  now: { text: 'This node’s clock, in milliseconds.' },
  random: { parameters: '(min, max)', text: 'A whole number from `min` to `max`, inclusive.' },
  say: {
    parameters: '(text)',
    text: "Logs an event, after the node’s name: `this.say('starts an election')`. The failure search aims faults at these events.",
  },
  agree: {
    parameters: '(name, value)',
    text: 'Asserts that no node ever gives this name a different value.',
  },
}

export const BASICS = [
  'Every node runs its own instance of your class. `start()` runs at boot and after each restart. A request or message of type X calls `onX`.',
  'Fields are the node’s memory, and the first few appear on its card. Inspect shows them all. Fields can hold JSON, a `Set` or a `Map`. A crash wipes fields and timers.',
  'A handler runs to its end without waiting. There is no `await` or `setTimeout`: send a message or set a timer, and continue in another method.',
]

export const EXAMPLE = `pongs = 0
start() {
  this.after(100, 'tick')
}
tick() {
  this.sendAll('Ping', { n: 1 })
  this.after(100, 'tick')
}
onPing({ n }, from) {
  this.send(from, 'Pong', { n })
}
onPong() {
  this.pongs++
}`
