// SKELETON: the system's messages, notes and state. The compiler checks every use against them.

import type * as kit from '../../src/kit/index.ts'
import { CLIENT_NOTES, type Incidents, type RetryingMemory } from '../../src/kit/index.ts'
import type { invariants, rules } from './guarantees.ts'
import type { settings } from './settings.ts'

/** `n` is the client's request number. It stays the same in every retry. */
export type Write = { type: 'Write'; n: number; value: number }
type Read = { type: 'Read'; n: number }
type Answer = { type: 'Answer'; n: number; value: number; version: number }
export type Message = Write | Read | Answer

export const notes = {
  ...CLIENT_NOTES,
  'restarted(value, version)': '{node} restarts from its disk: value {value}, version {version}',
  'stored(value, version, client)': '{node} writes {value} for {client} as version {version}',
  'repeated(client, n)': '{node} has already executed request {n} of {client}, so it only replies',
  'oldCopy(client, n, last)': '{node} ignores request {n} of {client}, which is already at request {last}',
  'writes(value)': '{node} asks to write {value}',
  reads: '{node} asks for the value',
  'retries(n)': '{node} got no answer in time, so it retries with the same idempotency key {n}',
  'answered(value)': '{node} is told: {value}',
  'answerIgnored(n)': '{node} ignores a late answer to request {n}',
  'truth(key, value)': 'The register holds {value}',
}

/** The types of the non-numeric fields in notes and violations. */
type Fields = { client: kit.NodeId; server: kit.NodeId; key: string; order: string }
export type Task = { op: 'write' | 'read'; value: number }
export type Disk = { value: number; version: number; lastWrite: Readonly<Record<kit.NodeId, number>> }

export interface System {
  message: Message
  notes: kit.NotesOf<typeof notes, Fields>
  guarantees: kit.GuaranteesOf<typeof invariants, Fields>
  rule: (typeof rules)[number]['id']
  timer: kit.ClientTimer
  settings: kit.SettingsFrom<typeof settings>
  nodes: {
    register: { disk: Disk; memory: object }
    client: {
      disk: object
      memory: RetryingMemory<Task> & { n: number; seenVersion: number; ackedN: number }
    }
  }
  truth: { acknowledged: number; value: number; lostWrites: Incidents; acked: [kit.NodeId, n: number][] }
}
