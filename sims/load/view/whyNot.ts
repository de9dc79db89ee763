// "Why not?" explanations, derived from the current state of the components.

import { boxPlan } from '../../../src/design/plan.ts'
import {
  type Fact,
  milliseconds,
  nodesRunning,
  pluralize,
  type WhyNotQuestion,
} from '../../../src/kit/index.ts'
import { queuedRequestCount } from '../model/servers/service.ts'
import type { PictureNode, PictureView, ServerName } from '../system.ts'
import { whyMissed } from './keyWhy.ts'
import { whyBehind } from './logWhy.ts'
import { whyQueued } from './queueWhy.ts'
import { whyScaled } from './scalerWhy.ts'

export function whyNot(view: PictureView): readonly WhyNotQuestion[] {
  const scaled = nodesRunning(view.nodes, 'scaler').filter(({ memory }) => memory !== null)
  const others = view.nodes.flatMap((node) => {
    if (
      node.memory === null ||
      node.process === 'users' ||
      node.process === 'scaler' ||
      node.process === 'backup'
    )
      return []
    if (node.process === 'queue') return whyQueued(view, node)
    if (node.process === 'broker') return []
    if (node.process === 'log' || node.process === 'controller') return whyBehind(node, view)
    return [
      ...whyWaiting(node),
      ...whyNoTraffic(view, node),
      ...(node.process === 'cache' ? whyMissed(node) : []),
    ]
  })
  // Remove duplicate questions, because the same question is generated for every caller of an ejected server.
  const distinct = others.filter(({ ask }, i) => others.findIndex((other) => other.ask === ask) === i)
  return [...scaled.flatMap((node) => whyScaled(view, node)), ...distinct]
}

/** Explains why the oldest queued request is still waiting. */
function whyWaiting(node: PictureNode<ServerName>): readonly WhyNotQuestion[] {
  const memory = node.memory!
  const waiting = queuedRequestCount(memory) + memory.checks
  const first = memory.queue.items[memory.queue.head]
  if (waiting === 0 || first?.ask.type !== 'Ask') return []
  const plan = boxPlan(node)
  const expectedUs = (waiting / Math.max(1, plan.workers)) * plan.workUs * plan.slower
  const facts: Fact[] = [
    {
      holds: false,
      text: `${node.id} has ${pluralize(waiting, 'request')} queued for ${pluralize(plan.workers, 'worker')}`,
    },
    { holds: true, text: `Each request takes ${milliseconds(plan.workUs * plan.slower)} ms on average` },
  ]
  return [
    {
      id: `waits ${node.id}`,
      ask: `Why is request ${first.ask.n} queued at ${node.id}?`,
      about: { node: node.id },
      answer: {
        say: `${node.id} is saturated: a new request waits about ${milliseconds(expectedUs)} ms`,
        facts,
        rule: null,
      },
    },
  ]
}

/** Explains why a server gets no traffic from its balancer. */
function whyNoTraffic(view: PictureView, node: PictureNode<ServerName>): readonly WhyNotQuestion[] {
  const { calls } = node.memory!
  return calls.flatMap((call) => {
    const { to, fall } = boxPlan(node).calls[call.box]!
    return to.flatMap((id, i) => {
      const { isDown, outUntilUs } = call.servers[i]!
      if (call.usable.includes(i) || (!isDown && outUntilUs === 0)) return []
      const say = isDown
        ? `${id} failed ${fall} consecutive health checks`
        : `${id} was ejected after consecutive errors and returns in ${milliseconds(outUntilUs - view.nowUs)} ms`
      return [
        {
          id: `unasked ${id}`,
          ask: `Why is ${id} getting no traffic?`,
          about: { node: id },
          answer: { say, facts: [{ holds: false, text: say }], rule: null },
        },
      ]
    })
  })
}
