// The frozen reader puts an ordinary consumer between pub/sub and a queue or database. Those subscribe natively, so the
// consumer becomes a managed subscription, which does not limit the traffic.

import {
  type Design,
  findComponent,
  findFreeName,
  note,
  renameComponent,
} from '../../../../src/design/index.ts'
import type { CompletedDesign } from '../../../../src/design/legacy/grammar2/complete.ts'
import { SUBSCRIPTION } from '../../../../src/design/products/family.ts'
import { isPubSub } from '../../../../src/design/stream.ts'

/** `written` has only the components that the text names. */
export function convertConsumers(completed: CompletedDesign, written: Design): CompletedDesign {
  const { design } = completed
  return design.connections
    .filter(({ from, to }) => isPubSub(findComponent(design, from)!) && !findComponent(written, to))
    .reduce((result, { from, to }) => toSubscription(result, from, to), completed)
}

function toSubscription(
  { design, notices }: CompletedDesign,
  topic: string,
  consumer: string,
): CompletedDesign {
  const subscriber = design.connections.find(({ from }) => from === consumer)!.to
  const name = findFreeName(design, 'subscription')
  const components = design.components.map((each) =>
    each.name === consumer ? { ...each, options: SUBSCRIPTION } : each,
  )
  const renamed = renameComponent({ ...design, components }, consumer, name)
  if (!renamed.ok) throw new Error(renamed.error)
  const added = note(
    `${subscriber} subscribes to ${topic}. The managed service ${name} was added to stand for that.`,
    name,
  )
  return {
    design: renamed.value,
    notices: notices.map((each) => (each.component === consumer ? added : each)),
  }
}
