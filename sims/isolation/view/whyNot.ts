// Explains why a statement has no reply yet: it is blocked by a row lock, a commit's fsync, or a fault.

import {
  haltText,
  isDisconnected,
  isMessageInFlight,
  type Message,
  noAnswerQuestions,
  type Operation,
  type WhyNotQuestion,
} from '../../../src/kit/index.ts'
import type { PictureView } from '../system.ts'
import { findBlocker, findDatabase } from './picture.ts'

export function whyNot(view: PictureView): readonly WhyNotQuestion[] {
  return noAnswerQuestions(view.history, (operation) => {
    const [say, holds] = explain(view, operation)
    return { say, facts: [{ text: say, holds }], rule: null }
  })
}

function explain(view: PictureView, operation: Operation): [say: string, isProgressing: boolean] {
  const { id, client, key, abandonedUs } = operation
  const server = findDatabase(view)
  const isIts = (message: Message) => 'n' in message && message.n === id
  if (abandonedUs !== undefined) return [`${client} crashed and no longer waits`, false]
  const holder = findBlocker(server.memory?.store, operation)
  if (holder !== undefined)
    return [`T${holder} holds the row lock on ${key} until it commits or aborts`, false]
  if (isMessageInFlight(view, server.id, client, isIts))
    return [`The reply from ${server.id} is in flight`, true]
  const halted = [server.id, client].find((node) => haltText(view, node) !== null)
  if (halted !== undefined) return [`${halted} ${haltText(view, halted)}`, false]
  if (server.memory!.store.active.some(({ request, isCommitting }) => request === id && isCommitting))
    return [`${server.id} replies when the commit record is on disk`, true]
  if (isDisconnected(view, client, server.id)) return [`${client} is cut off from ${server.id}`, false]
  if (isMessageInFlight(view, client, server.id, isIts))
    return [`The statement is on its way to ${server.id}`, true]
  return ['The statement or its reply was lost, so the client will retransmit it', false]
}
