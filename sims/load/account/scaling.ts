// What the account says about an autoscaler: its decisions, and why it added no server to an overloaded component.

import { boxPlan, scalerPlan } from '../../../src/design/plan.ts'
import {
  type AccountEvent,
  type Condition,
  formatSeconds,
  listNodes,
  nodesRunning,
  pluralize,
} from '../../../src/kit/index.ts'
import type { NodeView } from '../system.ts'
import { countQueued, findNode, LONG_QUEUE, type View } from './waits.ts'

export function describeScaling(
  { before, servers }: { readonly before: number; readonly servers: number },
  node: string,
): AccountEvent {
  const direction = servers > before ? 'up' : 'down'
  return {
    topic: `scales ${direction} ${node} ${servers}`,
    text: `${node} scaled ${direction} from ${before} to ${pluralize(servers, 'server')}`,
    isDelayed: true,
  }
}

/** Each scale-up has its own topic, so that no server is listed as ready above the decision to start it. */
export function describeStartup(view: View, id: string): AccountEvent {
  const scaler = nodesRunning(view.nodes, 'scaler').find((node) => scalerPlan(node).to.includes(id))
  return {
    topic: `started ${scaler?.disk.servers}`,
    subject: id,
    text: 'finished starting up and became ready for traffic',
    isDelayed: true,
  }
}

export function findScalingObstacles(view: View): readonly Condition[] {
  return nodesRunning(view.nodes, 'scaler').flatMap((scaler) => {
    const servers = scalerPlan(scaler).to.map((id) => findNode(view, id))
    const isNeeded = scaler.up && !scaler.paused && servers.some((node) => countQueued(node) >= LONG_QUEUE)
    return isNeeded ? findObstacle(scaler, boxPlan(servers[0]!).box) : []
  })
}

function findObstacle(scaler: NodeView<'scaler'>, box: string): readonly Condition[] {
  const { servers, wishes, heard, isDeciding, round } = scaler.memory!
  const { to, lookUs } = scalerPlan(scaler)
  const state = (kind: string, text: string) =>
    ({ topic: `${kind} ${box}`, tone: 'event', text: `${scaler.id} ${text}` }) as const
  if (servers === to.length && wishes.at(-1)!.servers > servers)
    return [
      state(
        'maxServers',
        `had reached its maximum of ${pluralize(servers, 'server')}, although its utilization target called for ${wishes.at(-1)!.servers}`,
      ),
    ]
  if (round === 0)
    return [state('unmeasured', `had not measured ${box} yet, which it does every ${formatSeconds(lookUs)}`)]
  const silent = to.slice(0, servers).filter((_, i) => !heard[i])
  const hasGrown = wishes.at(-1)!.servers > (wishes.at(-2)?.servers ?? 0)
  if (isDeciding || hasGrown || silent.length === 0 || servers === to.length) return []
  const mechanism =
    'As in Kubernetes, a server without metrics counts as idle when scaling up. The autoscaler does not replace failed servers.'
  return [
    { ...state('noMetrics', `added no server while it had no metrics from ${listNodes(silent)}`), mechanism },
  ]
}
