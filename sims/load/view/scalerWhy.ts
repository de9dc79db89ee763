// Explains why an autoscaler has not added servers yet, or has not removed surplus ones.

import { scalerPlan } from '../../../src/design/plan.ts'
import type { Fact, WhyNotQuestion } from '../../../src/kit/index.ts'
import { pluralize } from '../../../src/kit/index.ts'
import { S } from '../../../src/kit/util/time.ts'
import { isServer } from '../model/roles.ts'
import { queuedRequestCount, type ServiceMemory } from '../model/servers/service.ts'
import type { PictureNode, PictureView } from '../system.ts'

export function whyScaled(view: PictureView, scaler: PictureNode<'scaler'>): readonly WhyNotQuestion[] {
  const { servers, wishes } = scaler.memory!
  const needed = wishes.at(-1)?.servers ?? servers
  if (needed < servers) return [whyNotScaledDown(view, scaler, needed)]
  return isTooFew(view, scaler) ? [whyNotScaledUp(view, scaler)] : []
}

/** True if requests are queued at any of the autoscaler's servers. */
function isTooFew({ nodes }: PictureView, scaler: PictureNode<'scaler'>): boolean {
  const { to } = scalerPlan(scaler)
  return nodes
    .filter(isServer)
    .some(
      ({ id, memory }) =>
        to.includes(id) && memory !== null && queuedRequestCount(memory) + memory.checks > 0,
    )
}

function whyNotScaledUp(view: PictureView, scaler: PictureNode<'scaler'>): WhyNotQuestion {
  const { servers } = scaler.memory!
  const { to, max = to.length, lookUs } = scalerPlan(scaler)
  const scaled = view.nodes.filter(isServer).flatMap(({ id, memory }) => (to.includes(id) && memory) || [])
  const starting = countStarting(scaled)
  const facts: Fact[] = [
    {
      holds: servers < max,
      text: `The desired server count is ${servers}, and the maximum is ${max}`,
    },
    { holds: starting === 0, text: `${pluralize(starting, 'server')} still starting` },
    {
      holds: true,
      text: `It evaluates every ${seconds(lookUs)} s, next in ${seconds(nextUs(view, scaler))} s`,
    },
  ]
  const say =
    servers === max
      ? `It has reached its maximum of ${max} servers`
      : starting > 0
        ? `${starting === 1 ? 'One server is' : `${starting} servers are`} still starting`
        : `Its next evaluation is in ${seconds(nextUs(view, scaler))} s`
  return {
    id: `few ${scaler.id}`,
    ask: 'Why hasn’t the autoscaler added more servers?',
    about: { node: scaler.id },
    answer: { say, facts, rule: null },
  }
}

function whyNotScaledDown(
  { nowUs }: PictureView,
  scaler: PictureNode<'scaler'>,
  needed: number,
): WhyNotQuestion {
  const { servers, wishes } = scaler.memory!
  const { windowUs } = scalerPlan(scaler)
  const last = wishes.findLast((wish) => wish.servers >= servers)
  const ago = last === undefined ? '' : `, most recently ${seconds(nowUs - last.atUs)} s ago`
  return {
    id: `many ${scaler.id}`,
    ask: `Why are there still ${servers} servers?`,
    about: { node: scaler.id },
    answer: {
      say: `That many were needed within the last ${seconds(windowUs)} s${ago}`,
      facts: [{ holds: false, text: `The current load needs ${pluralize(needed, 'server')}` }],
      rule: 'stabilization window',
    },
  }
}

function countStarting(scaled: readonly ServiceMemory[]): number {
  const fleet = scaled[0]?.fleet
  if (fleet === undefined) return scaled.filter(({ power }) => power === 'starting').length
  return (fleet.starting.at(-1)?.servers ?? fleet.running) - fleet.running
}

function nextUs({ nowUs }: PictureView, { timers }: PictureNode<'scaler'>): number {
  return Math.max(0, (timers.look?.dueUs ?? nowUs) - nowUs)
}

function seconds(us: number): string {
  return String(Math.round(us / S))
}
