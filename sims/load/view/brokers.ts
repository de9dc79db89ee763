// Draws a Kafka cluster: its place in the flow picture, and the cards of its brokers and controller.

import { counterPart, type DrawnNode, type NodePart, pluralize, tablePart } from '../../../src/kit/index.ts'
import type { FlowDatabase, ReplicaPicture } from '../../../src/kit/pictures/flowPicture.ts'
import { groupLagsOf } from '../measure/backlog/lag.ts'
import { listStalledPartitions } from '../measure/backlog/stalls.ts'
import { auditLedger, findLosses } from '../measure/ledger/partitions.ts'
import { countPartitions } from '../measure/sampling.ts'
import { kafka } from '../model/kafka/kafka.ts'
import { type Cluster, clusterOf, listClusters, listLed } from '../model/kafka/status.ts'
import type { NodeView, PictureView } from '../system.ts'
import { describeLost, formatPerServer } from './realCounts.ts'

const TABLE_LINES = 4

export function describeClusters(view: PictureView): FlowDatabase[] {
  return listClusters(view.nodes).map((cluster) => {
    const { box, plan, controller } = cluster
    const manager: ReplicaPicture = { node: controller.id, role: 'controller', kind: 'manager', lag: null }
    const lag = Math.max(0, ...groupLagsOf(controller, view.nodes).map(({ all }) => all))
    return {
      box,
      mode: `acks=${plan.acks}`,
      summary: `lag ${formatPerServer(controller, lag)}`,
      shards: [[...cluster.brokers.map((broker) => describeBroker(cluster, broker)), manager]],
      warning: findWarning(view, cluster),
    }
  })
}

export function countLed(cluster: Cluster, broker: string): number {
  return countReal(cluster, listLed(cluster, broker))
}

/** The real partitions behind these, which may be a broker's own copies of their states. */
function countReal({ controller, states }: Cluster, some: readonly kafka.PartitionState[]): number {
  const names = states.map(({ partition }) => partition)
  return countPartitions(
    controller,
    some.map(({ partition }) => names.indexOf(partition)),
  )
}

function describeBroker(cluster: Cluster, { id }: NodeView): ReplicaPicture {
  const led = countLed(cluster, id)
  const isOut = cluster.states.some(
    (state) => state.replicas.includes(id) && !kafka.isrOf(state).includes(id),
  )
  const duty = led === 0 && isOut ? 'not in ISR' : `leads ${led} of ${countReal(cluster, cluster.states)}`
  return { node: id, role: 'broker', kind: 'follower', lag: null, duty }
}

function findWarning(view: PictureView, cluster: Cluster): string | null {
  const { plan, brokers, states, controller } = cluster
  const { nodes, truth } = view
  const describe = (text: string, applies: (state: kafka.PartitionState) => boolean) => {
    const count = countReal(cluster, states.filter(applies))
    return count === 0 ? null : `${pluralize(count, 'partition')} ${text}`
  }
  const outage =
    describe('offline', ({ leader }) => !brokers.some(({ id, up }) => up && id === leader)) ??
    describe('below min ISR', ({ isr }) => isr.length < plan.minInsyncReplicas)
  if (outage !== null) return outage
  const { byNode } = findLosses(auditLedger(truth.ledger.entries, nodes), nodes)
  const lost = nodes.reduce((sum, { id }, i) => sum + (plan.brokers.includes(id) ? byNode[i]! : 0), 0)
  if (lost > 0) return describeLost(controller, lost)
  const stalled = countPartitions(controller, listStalledPartitions(view, controller))
  if (stalled > 0) return `${pluralize(stalled, 'partition')} stalled`
  return describe('under-replicated', ({ isr, replicas }) => isr.length < replicas.length)
}

/** Each card shows what its node believes, so an isolated broker still lists the partitions that it has lost. */
export function drawKafkaCard(
  node: NodeView<'broker' | 'controller'>,
  nodes: readonly NodeView[],
): Pick<DrawnNode, 'headline' | 'parts'> {
  const cluster = clusterOf(node, nodes)
  if (node.process === 'controller') {
    const lags = groupLagsOf(node, nodes).map(({ box, all }) => ({
      key: box,
      text: formatPerServer(node, all),
    }))
    return {
      parts: [
        drawPartitions(cluster, cluster.states, node.disk.elrs),
        ...(lags.length > 0 ? [tablePart('consumer lag', Math.min(3, lags.length), lags)] : []),
      ],
    }
  }
  const states = Object.values(node.memory?.protocol.replicas ?? {}).map(({ state }) => state)
  const led = states.filter(({ leader }) => leader === node.id)
  return {
    headline: counterPart('leads', node.memory && countReal(cluster, led)),
    parts: [drawPartitions(cluster, [...new Set([...led, ...states])])],
  }
}

/** Brokers are shown by number. The partitions with the fewest in-sync replicas come first. Only the controller has `elrs`. */
function drawPartitions(
  { plan }: Cluster,
  states: readonly kafka.PartitionState[],
  elrs: kafka.ControllerDisk['elrs'] = {},
): NodePart {
  const numberOf = (id: string) => plan.brokers.indexOf(id) + 1
  const list = (name: string, ids: readonly string[]) =>
    ids.length > 0 ? `, ${name} ${ids.map(numberOf).join(' ')}` : ''
  const rows = states
    .map((state) => ({ ...state, isr: kafka.isrOf(state), elr: kafka.elrOf({ elrs }, state.partition) }))
    .sort((a, b) => a.isr.length - b.isr.length)
    .map(({ partition, leader, isr, elr }) => ({
      key: partition,
      text: `${leader === null ? 'offline' : `leader ${numberOf(leader)}`}${list('ISR', isr)}${list('ELR', elr)}`,
    }))
  return tablePart('partitions', Math.min(TABLE_LINES, plan.partitions), rows)
}
