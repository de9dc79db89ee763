// Exports the trace as a ShiViz log. The log contains what a real system could have logged: each node's events, sends
// and receives, with the node's vector clock. ShiViz infers messages from the clocks alone, so a lost message has no
// arrow. The first two lines configure ShiViz: they give ShiViz's default parser expression, and an empty delimiter for
// a single execution.

import type { NodeId } from '../../../engine/process.ts'
import type { ExportSource } from '../../run/recording/exportSource.ts'
import { type NarrationContext, narrate, reasonLost } from '../../run/words/narrate.ts'

const PARSER = String.raw`(?<event>.*)\n(?<host>\S*) (?<clock>{.*})`
/** The pseudo-host for events that belong to no single node: cuts, heals and setting changes. */
const WORLD = 'world'

export function* shivizLines({ narrated }: ExportSource): Generator<string> {
  yield PARSER
  yield ''
  const { trace } = narrated
  const clocks = new VectorClocks([...trace.nodeIds, WORLD])
  let sent = 0
  for (let row = 0; row < trace.rows; row++) {
    yield* ownEvent(narrated, row, clocks)
    for (; sent < trace.messages && trace.messageAt(sent).sentRow <= row; sent++)
      yield* sendEvent(narrated, sent, clocks)
  }
}

/** Logs the event at `row` on its node. Message losses are skipped, because no node observes them. */
function* ownEvent(narrated: NarrationContext, row: number, clocks: VectorClocks): Generator<string> {
  const { sim, trace } = narrated
  const { kind, node, text, atUs } = narrate(narrated, row)
  if (kind === 'lost') return
  const host = node === '' ? WORLD : node
  if (kind !== 'deliver') {
    yield* entry(atUs, text, host, clocks.tick(host))
    return
  }
  const { message, from, ref } = trace.messageAt(trace.message(row))
  const what = `receive ${sim.describe(message)} from ${from}: ${text}`
  yield* entry(atUs, what, host, clocks.receive(host, nameOf(ref)))
}

/** Logs the sending of a message. A message that the network duplicates is logged only once. */
function* sendEvent(narrated: NarrationContext, id: number, clocks: VectorClocks): Generator<string> {
  const sent = narrated.trace.messageAt(id)
  const name = nameOf(sent.ref)
  if (clocks.hasSent(name)) return
  const end = sent.fate === 'lost' ? ` (${reasonLost(narrated, sent)})` : ''
  const what = `send ${narrated.sim.describe(sent.message)} to ${sent.to}${end}`
  yield* entry(sent.sentUs, what, sent.from, clocks.send(sent.from, name))
}

/**
 * Formats one event as two lines: a description, and then the host and its vector clock. The description begins with
 * the time, so that ShiViz cannot mistake the description for a host line.
 */
function* entry(atUs: number, what: string, host: NodeId, clock: string): Generator<string> {
  yield `${(atUs / 1000).toFixed(3)} ms ${what.replace(/\s+/g, ' ')}`
  yield `${host} ${clock}`
}

function nameOf({ from, to, nth }: { from: NodeId; to: NodeId; nth: number }): string {
  return `${from}→${to} ${nth}`
}

/**
 * One vector clock per host. A crash does not reset a host's clock, because the clock counts all of the host's past
 * events.
 */
class VectorClocks {
  private readonly hosts: readonly NodeId[]
  private readonly now: readonly number[][]
  private readonly sent = new Map<string, readonly number[]>()

  constructor(hosts: readonly NodeId[]) {
    this.hosts = hosts
    this.now = hosts.map(() => hosts.map(() => 0))
  }

  hasSent(message: string): boolean {
    return this.sent.has(message)
  }

  tick(host: NodeId): string {
    const index = this.hosts.indexOf(host)
    this.now[index]![index]!++
    return this.written(index)
  }

  send(host: NodeId, message: string): string {
    const clock = this.tick(host)
    this.sent.set(message, [...this.now[this.hosts.indexOf(host)]!])
    return clock
  }

  receive(host: NodeId, message: string): string {
    const mine = this.now[this.hosts.indexOf(host)]!
    this.sent.get(message)?.forEach((count, at) => {
      mine[at] = Math.max(mine[at]!, count)
    })
    return this.tick(host)
  }

  /** Serializes a host's clock as JSON, omitting zero entries. */
  private written(index: number): string {
    const entries = this.now[index]!.map((count, at) => [this.hosts[at]!, count] as const)
    return JSON.stringify(Object.fromEntries(entries.filter(([, count]) => count > 0)))
  }
}
