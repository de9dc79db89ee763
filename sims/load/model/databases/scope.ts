// The context of a hosted protocol, which sees only its own shard and settings. Messages that the protocol sends to a
// client are collected for the host, which replies to the request.

import { boxPlan, type ShardPlan } from '../../../../src/design/plan.ts'
import type { Ctx, Message, NodeId, Scalar, Settings } from '../../../../src/kit/index.ts'
import { HostedContext } from '../servers/hostedContext.ts'
import { isProtocolMessage, PROTOCOLS, type Protocol, prefixed } from './protocols.ts'

const settingsByPlan = new WeakMap<ShardPlan, Settings>()

export function settingsOfShard(shard: ShardPlan): Settings {
  let settings = settingsByPlan.get(shard)
  if (settings === undefined) {
    settings = { ...PROTOCOLS[shard.protocol].settings(shard.roundTripUs), ...shard.settings }
    settingsByPlan.set(shard, settings)
  }
  return settings
}

interface NoteSpec {
  readonly code: string
  /** The positions of the note's arguments that are reason codes. */
  readonly reasons: readonly number[]
}

/**
 * Lists the embedded protocol's notes, except those that mention a client. The database component replaces those with
 * its own notes, which name the request instead.
 */
function listNotes(protocol: Protocol): ReadonlyMap<string, NoteSpec> {
  const { notes, fields = {} } = protocol.words
  const shown = Object.entries(notes).filter(([code]) => !fields[code]?.includes('client'))
  return new Map(
    shown.map(([code, text]) => {
      const reasons = [...text.matchAll(/\{(\d):reason\}/g)].map(([, position]) => Number(position))
      return [code, { code: prefixed(protocol, code), reasons }]
    }),
  )
}

const NOTES = new Map(Object.values(PROTOCOLS).map((protocol) => [protocol, listNotes(protocol)]))

/** The log entry of a restore holds a whole table, so a note quotes only the status of a marker. */
function abbreviate(value: Scalar | undefined): Scalar | undefined {
  return (typeof value === 'string' && /^-?\d+ \{"status":"(\w+)"/.exec(value)?.[1]) || value
}

export class Scope extends HostedContext implements Ctx {
  readonly settings: Settings
  readonly shard: ShardPlan
  readonly protocol: Protocol
  readonly replies: { readonly session: string; readonly message: Message }[] = []

  constructor(host: Ctx) {
    super(host)
    this.shard = boxPlan(host).shard!
    this.protocol = PROTOCOLS[this.shard.protocol]
    this.settings = settingsOfShard(this.shard)
  }

  group(process: string): readonly NodeId[] {
    const { members, manager } = this.shard
    return process === this.protocol.server.name ? members : manager === null ? [] : [manager]
  }

  nearest(process: string): readonly NodeId[] {
    return this.group(process)
  }

  get peers(): readonly NodeId[] {
    return this.shard.members.filter((id) => id !== this.id)
  }

  get farthestUs(): number {
    return this.shard.roundTripUs / 2
  }

  send(to: NodeId, message: Message): void {
    if (isProtocolMessage(message.type)) this.host.send(to, message)
    else this.replies.push({ session: to, message })
  }

  sendAtOnce(to: NodeId, message: Message): void {
    if (isProtocolMessage(message.type)) this.host.sendAtOnce(to, message)
    else this.send(to, message)
  }

  setTimer(name: string, delayUs: number): void {
    this.host.setTimer(prefixed(this.protocol, name), delayUs)
  }

  clearTimer(name: string): void {
    this.host.clearTimer(prefixed(this.protocol, name))
  }

  note(code: string, a?: Scalar, b?: Scalar, c?: Scalar, d?: Scalar): void {
    const spec = this.host.isRecorded ? NOTES.get(this.protocol)!.get(code) : undefined
    if (spec === undefined) return
    const values = [a, b, c, d].map(abbreviate)
    for (const at of spec.reasons)
      if (Object.hasOwn(this.protocol.words.reasons, String(values[at])))
        values[at] = prefixed(this.protocol, String(values[at]))
    this.host.note(spec.code, ...values)
  }
}
