// Explains why a `retryingClient` has not received a reply, in a system with a single server. The client and its
// messages must store the request number in a field named `n`.

import type { Operation } from '../../engine/observer.ts'
import type { Message } from '../../engine/process.ts'
import type { PictureView, Sim } from '../system/sim.ts'
import { explainSilence } from './delivery.ts'
import { describeCut, haltText, isDisconnected, isMessageInFlight, timeUntilTimerText } from './obstacles.ts'
import type { Fact, WhyNotQuestion } from './question.ts'
import { noAnswerQuestions } from './question.ts'

export function whyNoReply(serverProcess: string): Sim['whyNot'] {
  return async () => (view) =>
    noAnswerQuestions(view.history, (operation) => answerOf(view, operation, serverProcess))
}

function answerOf(
  view: PictureView,
  { id, client }: Operation,
  serverProcess: string,
): WhyNotQuestion['answer'] {
  const memory: { operation: number; n: number } | null =
    view.nodes.find((node) => node.id === client)?.memory ?? null
  if (memory === null || memory.operation !== id) {
    const say = `${client} ${memory === null ? (haltText(view, client) ?? 'is down') : 'has restarted'} and no longer waits`
    return { say, facts: [{ holds: false, text: say }], rule: null }
  }
  const { text, holds, rule } = diagnoseRequest(view, client, memory.n, serverProcess)
  const again = timeUntilTimerText(view, client, 'retry')
  const retry = again === null ? [] : [{ holds: true, text: `It retries ${again}` }]
  return { say: text, facts: [{ holds, text }, ...retry], rule }
}

type Finding = Fact & { readonly rule: string | null }
const progressFinding = (text: string, rule: string | null = null): Finding => ({ text, rule, holds: true })
const blockedFinding = (text: string): Finding => ({ text, rule: null, holds: false })

function diagnoseRequest(view: PictureView, client: string, n: number, serverProcess: string): Finding {
  const server = view.nodes.find(({ process }) => process === serverProcess)!
  const { id } = server
  const isIts = (message: Message) => 'n' in message && message.n === n
  if (isMessageInFlight(view, id, client, isIts)) return progressFinding(`The reply from ${id} is in flight`)
  const halt = haltText(view, id)
  if (halt !== null) return blockedFinding(`${id} ${halt}`)
  if (isMessageInFlight(view, client, id, isIts))
    return progressFinding(`The request of ${client} is on the way to ${id}`)
  if (isDisconnected(view, client, id)) return blockedFinding(describeCut(view, client, id))
  if (server.unsyncedWrites > 0)
    return progressFinding(`${id} answers when the write is on its disk`, 'write ahead, then answer')
  return blockedFinding(explainSilence(view, client, id))
}
