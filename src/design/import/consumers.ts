// Finds the consumers among the services that point at a queue. People draw both publishing and polling that way.

import {
  CAPTURES,
  findOpposite,
  type Graph,
  isActive,
  isQueue,
  type Link,
  linksFrom,
  linksTo,
  type Part,
  reverse,
} from './graph.ts'

export const CONSUMES = /consum|subscri|\b(?:poll|pull|listen|dequeue|read|fetch|receive)|pop\b/i
const PRODUCES = /publi|produc(?!t)|enqueue|emit|push|send|write/i
const PRODUCER_NAME = /cron|schedul|beat|produc|publish/i
const CONSUMER_NAME = /notif|mail|analytic|audit|worker|consumer/i
const HAS_NO_WORK = 'Nothing else gives it work, so it consumes from the queue'

const isWorker = ({ meaning }: Part): boolean => meaning === 'worker'

export function orientConsumers(graph: Graph): void {
  const idle = new Set(graph.parts.filter((part) => needsWork(part, graph)))
  for (const link of listArrowsToQueues(graph))
    if (CONSUMES.test(link.label) && (!PRODUCES.test(link.label) || idle.has(link.from)))
      reverse(link, 'The label says that it consumes from the queue')
  assignStages(graph, idle)
  for (const link of listUndecided(graph)) {
    const { from, to } = link
    const producers = listOtherProducers(link, graph)
    if (isWorker(from) && needsWork(from, graph) && producers.length > 0) reverse(link, HAS_NO_WORK)
    else if (
      CONSUMER_NAME.test(from.label) &&
      isUnread(to, graph) &&
      producers.some((other) => hasWork(other, graph)) &&
      producers.some(({ label }) => !CONSUMER_NAME.test(label))
    )
      reverse(link, 'The queue has no other consumer, and its name suggests one')
  }
}

/**
 * Follows the messages one stage at a time. An idle service consumes from every queue that is fed by then, and
 * publishes to its other queues. A stage is decided as a whole, so the order of the arrows does not matter.
 */
function assignStages(graph: Graph, idle: ReadonlySet<Part>): void {
  const feeds = (producer: Part, consumer: Part) =>
    (!idle.has(producer) && hasWork(producer, graph)) || (isWorker(consumer) && !isWorker(producer))
  const candidates = listUndecided(graph).filter(
    (link) =>
      idle.has(link.from) &&
      !findOpposite(graph, link) &&
      isUnread(link.to, graph) &&
      listOtherProducers(link, graph).some((producer) => feeds(producer, link.from)),
  )
  // Beside a worker, a service that nothing calls is more likely another producer.
  const stage = candidates.filter(
    ({ from, to }) => isWorker(from) || !candidates.some((other) => other.to === to && isWorker(other.from)),
  )
  for (const link of stage) reverse(link, HAS_NO_WORK)
  const left = new Set([...idle].filter((part) => !hasWork(part, graph)))
  if (left.size < idle.size) assignStages(graph, left)
}

function listArrowsToQueues({ links }: Graph): Link[] {
  return links.filter(
    (link) => isActive(link) && !link.isExact && link.from.role === 'service' && isQueue(link.to),
  )
}

function listUndecided(graph: Graph): Link[] {
  return listArrowsToQueues(graph).filter(({ label }) => !PRODUCES.test(label))
}

function listOtherProducers(link: Link, graph: Graph): Part[] {
  return linksTo(graph, link.to).flatMap(({ from }) => (from === link.from ? [] : from))
}

function hasWork(part: Part, graph: Graph): boolean {
  return linksTo(graph, part).length > 0
}

function needsWork(part: Part, graph: Graph): boolean {
  return !hasWork(part, graph) && !CAPTURES.test(part.label) && !PRODUCER_NAME.test(part.label)
}

/** No worker reads the queue yet, and no arrow was drawn out of it. */
function isUnread(queue: Part, graph: Graph): boolean {
  return linksFrom(graph, queue).every(({ to, isReversed }) => isReversed && !isWorker(to))
}
