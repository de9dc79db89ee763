// "See as one node": draws a node's card from its local state. An acceptor does not know whether its accepted value is
// chosen.

import { CLIENT, type KnownNode, type LocalHistory, type LocalViewRenderer } from '../../../src/kit/index.ts'
import type { System } from '../system.ts'
import { acceptorCard, proposerCard } from './cards.ts'
import { describeOperation } from './picture.ts'

export const knowing: LocalViewRenderer = { self }

function self(past: LocalHistory<System>): KnownNode {
  if (past.self.process === 'acceptor') return acceptorCard(past.self)
  if (past.self.process === 'proposer') return proposerCard(past.self, past)
  const last = past.operations.at(-1)
  const shown = last && describeOperation(last)
  return { ...CLIENT, caption: shown ? `${shown.label}: ${shown.answer}` : 'client' }
}
