// The "See as one node" view: draws a server's card using only its own state and the messages that it has received.

import { CLIENT, type KnownNode, type LocalHistory, type LocalViewRenderer } from '../../../src/kit/index.ts'
import type { TransactionMessage } from '../protocol/messages.ts'
import { isAccount } from '../protocol/requests.ts'
import type { TransactionsSystem } from '../system.ts'
import { serverCard } from './cards.ts'
import { label, MAX_RECENT_REQUESTS, resultText } from './picture.ts'

export const knowing: LocalViewRenderer = { self }

function self(past: LocalHistory<TransactionsSystem>): KnownNode {
  const { broken, nodes, operations } = past
  if (past.self.process === 'client') {
    const last = operations.at(-1)
    return { ...CLIENT, caption: last === undefined ? 'client' : `${label(last)}: ${resultText(last)}` }
  }
  const settings = past.settings
  const heard = past.heard.map(({ message }) => message as TransactionMessage).reverse()
  const named = heard.flatMap((m) => (m.type === 'Order' ? m.request : m.type === 'Propose' ? m.tx : []))
  const key =
    Object.keys(past.self.process === 'participant' ? past.self.memory!.locks : {})[0] ?? lastKey(past)
  return serverCard(past.self, {
    settings,
    broken,
    participants: nodes.filter(({ process }) => process === 'participant').length,
    isBanking: key === undefined ? settings.workload === 'transfers' : isAccount(key),
    requests: named.slice(0, MAX_RECENT_REQUESTS),
    awaited: [],
  })
}

/** The key of the most recently written row, according to the log. */
function lastKey({ self: node }: LocalHistory<TransactionsSystem>): string | undefined {
  if (node.process !== 'participant') return undefined
  const record = node.disk.log.findLast((each) => 'effects' in each && each.effects.length > 0)
  return record !== undefined && 'effects' in record ? record.effects[0]!.key : undefined
}
