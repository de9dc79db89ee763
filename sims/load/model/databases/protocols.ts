// The protocols that can run behind a database. This is the only file that imports other systems. The protocols' note
// codes, reasons and timer names would collide with each other and with this system's, so they are prefixed with the
// protocol's id.

import type { ShardPlan } from '../../../../src/design/plan.ts'
import { nameRowKeys } from '../../../../src/design/rowKeys.ts'
import {
  type DecisionBasis,
  type HostedProtocol,
  noteReader,
  type Scalar,
  type Sim,
  type Words,
} from '../../../../src/kit/index.ts'
import { hosted as quorum } from '../../../quorum/hosted.ts'
import { hosted as raft } from '../../../raft/hosted.ts'
import { hosted as replication } from '../../../replication/hosted.ts'

// biome-ignore lint/suspicious/noExplicitAny: the host hands each protocol back its own state
export type Protocol = HostedProtocol<any, any>

export const PROTOCOLS: Readonly<Record<ShardPlan['protocol'], Protocol>> = { replication, raft, quorum }

const ALL = Object.values(PROTOCOLS)
const BY_MESSAGE = new Map(
  ALL.flatMap((protocol) => protocol.messageTypes.map((type) => [type, protocol] as const)),
)

export function isProtocolMessage(type: string): boolean {
  return BY_MESSAGE.has(type)
}

export function prefixed({ id }: Protocol, name: string): string {
  return `${id} ${name}`
}

export function withProtocolWords(own: Words): Words {
  const merge = <Key extends keyof Words>(key: Key) =>
    Object.fromEntries([
      ...Object.entries(own[key] ?? {}),
      ...ALL.flatMap((protocol) =>
        Object.entries(protocol.words[key] ?? {}).map(([name, value]) => [prefixed(protocol, name), value]),
      ),
    ])
  return {
    notes: merge('notes'),
    fields: merge('fields'),
    reasons: merge('reasons'),
    rules: merge('rules'),
    timers: merge('timers'),
  }
}

type Notes = Record<string, { readonly params: readonly Scalar[]; readonly fields: Record<string, Scalar> }>

const after = (...codes: string[]) => ({ notes: codes.map((code) => prefixed(replication, code)) })

/** Leads "Why?" from a failover back to the silence of the old primary, as in the replication system. */
export function createBasisOf(words: Words) {
  return noteReader<Notes>(words).matchNotes<DecisionBasis>({
    'replication fences': ({ why, replica }) =>
      why === 'replication primarySilent' || why === 'replication memberSilent'
        ? { silenceOf: String(replica) }
        : null,
    'replication promotes': () => after('fences', 'wanted'),
    'replication keeps': () => after('fences'),
    'replication counts': () => after('promotes', 'keeps'),
  })
}

type Messages = Pick<Sim, 'describe' | 'style' | 'arrival'>

export function withProtocolMessages(own: Messages): Messages {
  return {
    describe: (m) => nameRowKeys((BY_MESSAGE.get(m.type) ?? own).describe(m)),
    style: (m) => (BY_MESSAGE.get(m.type) ?? own).style(m),
    arrival: (m, from, to) => nameRowKeys((BY_MESSAGE.get(m.type) ?? own).arrival(m, from, to)),
  }
}
