// Message, note and state types of multi-leader replication, and the kit types specialized for them.

import type * as kit from '../../src/kit/index.ts'
import { CLIENT_NOTES } from '../../src/kit/index.ts'
import type { invariants, rules } from './guarantees.ts'
import type { Truth } from './observer/truth.ts'
import type { Data } from './protocol/resolution.ts'
import type { Task, Value, Vector, Write } from './protocol/writes.ts'
import type { MultiLeaderSettings, Resolution } from './settings.ts'

/**
 * A client's request. `id` is the idempotency key. If `isForHome` is set, the request goes to the home region for
 * approval. The flag is the same in all retries, so that only one region can execute the request.
 */
export type Request = Task & { type: 'Request'; id: number; client: kit.NodeId; isForHome: boolean }
type Reply = {
  type: 'Reply'
  id: number
  client: kit.NodeId
  isOk: boolean
  value: Value
  vector: Vector
  text: string
}
/** The trace stores only a message's scalar fields, so the UI draws this message from `text` and `hue`. */
export type Replicate = { type: 'Replicate' | 'Repair'; writes: readonly Write[]; text: string; hue: kit.Hue }
type Digest = { type: 'Digest'; vector: Vector }
export type Message = Request | Reply | Replicate | Digest

export const notes = {
  ...CLIENT_NOTES,
  'asks(change)': '{node} sends the request “{change}”',
  'retries(change)': '{node} has no reply to “{change}”, so it retries',
  'answered(change, answer)': '{node} gets the reply to “{change}”: {answer}',
  'gaveUp(change)': '{node} gives up on “{change}” without knowing the outcome',
  lateReply: '{node} ignores a reply to a request that has already ended',
  'accepts(change, stamp, lamport, vector)': '{node} accepts “{change}” with the timestamp {stamp}',
  'applies(change, from, lamport, vector)': '{node} applies {change} from {from}',
  'overwrites(change, stamp, other, otherStamp)':
    '{node} replaces {other} with {change}, because its timestamp, {stamp}, is higher than {otherStamp}',
  'discards(change, stamp, other, otherStamp)':
    '{node} discards {change} and keeps {other}, because {stamp} is earlier than {otherStamp}',
  'breaksTie(change, other, stamp, why)':
    '{change} and {other} both have the timestamp {stamp}, and {node} keeps {change} because {why}',
  'conflict(value, stamp, otherStamp)':
    '{stamp} and {otherStamp} are concurrent, so {node} keeps siblings: {value}',
  'unites(value)': '{node} merges concurrent carts by union: {value}',
  'merges(change, value)': '{node} applies “{change}” to its CRDT, which now holds {value}',
  'reads(value, client)': '{node} reads {value} for {client}',
  'declines(change, value)': '{node} declines “{change}”, because the balance is {value}',
  'forwards(change, home)': '{node} forwards “{change}” to the home region, {home}',
  'repeated(client)': '{node} has already executed this request from {client}, so it does not apply it again',
  'duplicate(from)': '{node} already has the writes that {from} sent',
  'reapplies(from)': '{node} already has the writes that {from} sent, but applies them again',
  'gap(from)':
    '{node} cannot apply a write from {from}, because it is missing an earlier one, which only anti-entropy resends',
  'repairs(peer, count)': '{node} sends {peer} the writes that it is missing: {count}',
  'replays(count)': '{node} rebuilds its data from the {count:entries} in its log',
  'newActor(actor)': '{node} has lost its disk, so it counts its future writes under a new name, {actor}',
  'writeLost(change, client)': 'The acknowledged write “{change}” from {client} is lost',
  'resurrected(item, region)': 'The cart in {region} contains {item} despite its removal',
  'overdrawn(value)': 'The approved withdrawals take the account to {value}',
}

/** The types of the non-numeric fields in notes and violations. */
type Fields = Record<'client' | 'from' | 'home' | 'peer' | 'region' | 'actor', kit.NodeId> &
  Record<
    'change' | 'other' | 'stamp' | 'otherStamp' | 'vector' | 'value' | 'answer' | 'item' | 'order' | 'why',
    string
  >

export interface RegionDisk {
  /** Every write that the region has applied, in the order applied. */
  log: Write[]
  /**
   * Each client's last update request, and whether it was accepted. A withdrawal is declined if the balance is too low.
   */
  executed: Readonly<Record<kit.NodeId, { readonly id: number; readonly isOk: boolean }>>
  /**
   * The actor id that the region uses for its own writes. Null means that the region id is used, as it is until the
   * disk is first replaced. A replacement disk holds an empty string until the region boots.
   */
  actor: string | null
}

export interface RegionMemory {
  data: Data
  /** The strategy that `data` was built with. */
  resolution: Resolution
  vector: Record<string, number>
  lamport: number
  /** Anti-entropy rounds since the boot. */
  rounds: number
}

export interface System {
  message: Message
  notes: kit.NotesOf<typeof notes, Fields>
  guarantees: kit.GuaranteesOf<typeof invariants, Fields>
  rule: (typeof rules)[number]['id']
  timer: kit.ClientTimer | 'antiEntropy'
  settings: MultiLeaderSettings
  nodes: {
    leader: { disk: RegionDisk; memory: RegionMemory }
    client: {
      disk: { writes: number }
      /** `seen` is the region's vector clock as of the region's latest reply to this client. */
      memory: kit.RetryingMemory<Task> & { region: kit.NodeId; isForHome: boolean; seen: Vector }
    }
  }
  truth: Truth
}

export type RuleSwitches = Readonly<Partial<Record<System['rule'], boolean>>>
export type RegionCtx = kit.Ctx<RegionDisk, Message, System>
export type RegionView = kit.NodeOf<System, 'leader'>
export type ClientView = kit.NodeOf<System, 'client'>
export type PictureView = kit.PictureView<System>
export type Scenario = kit.Scenario<System>
export type Story = kit.Story<System>
export type Measure = kit.Measure<System>
