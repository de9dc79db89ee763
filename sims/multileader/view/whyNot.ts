// Explains why a client has no reply, and why a region is missing writes.

import * as kit from '../../../src/kit/index.ts'
import { countMissing } from '../protocol/writes.ts'
import type { Message, PictureView } from '../system.ts'

type Answer = kit.WhyNotQuestion['answer']

export function whyNot(view: PictureView): readonly kit.WhyNotQuestion[] {
  const { regions } = view.truth
  const lagging = regions.flatMap(({ id, counts }) => {
    const source = regions.find((other) => countMissing(counts, other.counts) > 0)?.id
    if (source === undefined) return []
    const ask = `Why is ${id} missing writes that ${source} has?`
    return [{ id: `behind ${id}`, ask, about: { node: id }, answer: explainLag(view, id, source) }]
  })
  return [...kit.noAnswerQuestions(view.history, (operation) => explainWait(view, operation)), ...lagging]
}

function toAnswer(holds: boolean, say: string): Answer {
  return { say, facts: [{ holds, text: say }], rule: null }
}

function findObstacle(view: PictureView, a: kit.NodeId, b: kit.NodeId): Answer | null {
  const halted = [a, b].find((id) => kit.haltText(view, id) !== null)
  if (halted !== undefined) return toAnswer(false, `${halted} ${kit.haltText(view, halted)}`)
  return kit.isDisconnected(view, a, b) ? toAnswer(false, `${a} is cut off from ${b}`) : null
}

function withContext(obstacle: Answer | null, context: string): Answer | null {
  return obstacle && { ...obstacle, say: `${context}, and ${obstacle.say}` }
}

function findSync(view: PictureView, id: kit.NodeId): Answer | null {
  return kit.nodeNamed(view, id).unsyncedWrites > 0
    ? toAnswer(true, `${id} is waiting for its disk sync${kit.slowDiskSuffix(view, id)}`)
    : null
}

function explainFlight(view: PictureView, { from, to, message }: PictureView['inFlight'][number]): Answer {
  const name = message.type.toLowerCase()
  if (kit.isSlow(view, to)) return toAnswer(false, `${to} is slow and has not processed the ${name} yet`)
  return kit.hasLinkFault(view, 'latency', from, to)
    ? toAnswer(false, `The link between ${[from, to].sort().join(' and ')} is slow`)
    : toAnswer(true, `The ${name} is on its way to ${to}`)
}

function explainWait(view: PictureView, { id, client }: kit.Operation): Answer {
  const { memory } = kit.nodeNamed(view, client, 'client')
  if (memory?.operation !== id) return toAnswer(false, `${client} crashed after it sent the request`)
  const server = memory.isForHome ? view.truth.regions[0]!.id : memory.region
  const drop = view.truth.drops[client]
  const flight = view.inFlight.find(({ message }) => 'id' in message && message.id === id)
  return (
    withContext(findObstacle(view, client, memory.region), `${client} uses only its own region`) ??
    withContext(findObstacle(view, memory.region, server), 'The home region must approve withdrawals') ??
    (flight && explainFlight(view, flight)) ??
    findSync(view, server) ??
    toAnswer(false, drop?.operation === id ? drop.text : kit.explainSilence(view, client, memory.region))
  )
}

function explainLag(view: PictureView, id: kit.NodeId, source: kit.NodeId): Answer {
  const hasWrites = (message: kit.Message) => 'writes' in (message as Message)
  const isInFlight = kit.isMessageInFlight(view, source, id, hasWrites)
  const next =
    view.broken.noAntiEntropy === true
      ? toAnswer(false, 'Anti-entropy is switched off, so missed writes are never sent again')
      : toAnswer(
          true,
          `Anti-entropy will fetch them; the next round is ${kit.timeUntilTimerText(view, id, 'antiEntropy')}`,
        )
  return (
    findObstacle(view, id, source) ??
    (isInFlight
      ? toAnswer(true, `Replication is asynchronous, and writes from ${source} are in flight`)
      : null) ??
    findSync(view, source) ??
    next
  )
}
