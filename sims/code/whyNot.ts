// Explains why a client is still waiting for its reply.

import * as kit from '../../src/kit/index.ts'
import type { ClientMemory } from './protocol/client.ts'

export function whyNot(view: kit.PictureView): readonly kit.WhyNotQuestion[] {
  return kit.noAnswerQuestions(view.history, (operation) => {
    const fact = explainWait(view, operation)
    return { say: fact.text, facts: [fact], rule: null }
  })
}

function explainWait(view: kit.PictureView, { id, client }: kit.Operation): kit.Fact {
  const memory: ClientMemory | null = view.nodes.find((node) => node.id === client)!.memory
  if (memory?.operation !== id) return { holds: false, text: `${client} crashed and no longer waits` }
  const { to } = memory.task!
  const flight = view.inFlight.find(
    (each) =>
      (each.from === client || each.to === client) && 'id' in each.message && each.message.id === memory.n,
  )
  if (flight?.to === client) return { holds: true, text: `The reply from ${flight.from} is in flight` }
  const halt = kit.haltText(view, to)
  if (halt !== null) return { holds: false, text: `${to} ${halt}` }
  if (kit.isDisconnected(view, client, to)) return { holds: false, text: kit.describeCut(view, client, to) }
  if (flight) return { holds: true, text: `The request is on its way to ${to}` }
  return {
    holds: false,
    text: `No reply is in flight: either ${to} has not sent one yet, or a message was lost`,
  }
}
