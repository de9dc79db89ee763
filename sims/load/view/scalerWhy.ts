// Explains why an autoscaler has not added servers yet, or has not removed surplus ones.

import { scalerPlan } from '../../../src/design/plan.ts'
import type { Fact, WhyNotQuestion } from '../../../src/kit/index.ts'
import { pluralize } from '../../../src/kit/index.ts'
import { S } from '../../../src/kit/util/time.ts'
import { isServer } from '../model/roles.ts'
import type { ServiceMemory } from '../model/servers/service.ts'
import { lengthOf } from '../model/structures/fifo.ts'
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
    .some(({ id, memory }) => to.includes(id) && memory !== null && lengthOf(memory.queue) > 0)
}

function whyNotScaledUp(view: PictureView, scaler: PictureNode<'scaler'>): WhyNotQuestion {
  const { servers } = scaler.memory!
  const { to, lookUs } = scalerPlan(scaler)
  const starting = view.nodes
    .filter(isServer)
    .filter(({ id, memory }) => to.includes(id) && isStarting(memory)).length
  const facts: Fact[] = [
    {
      holds: servers < to.length,
      text: `The desired server count is ${servers}, and the maximum is ${to.length}`,
    },
    { holds: starting === 0, text: `${pluralize(starting, 'server')} still starting` },
    {
      holds: true,
      text: `It evaluates every ${seconds(lookUs)} s, next in ${seconds(nextUs(view, scaler))} s`,
    },
  ]
  const say =
    servers === to.length
      ? `It has reached its maximum of ${to.length} servers`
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

function isStarting(memory: ServiceMemory | null): boolean {
  return memory?.power === 'starting'
}

function nextUs({ nowUs }: PictureView, { timers }: PictureNode<'scaler'>): number {
  return Math.max(0, (timers.look?.dueUs ?? nowUs) - nowUs)
}

function seconds(us: number): string {
  return String(Math.round(us / S))
}
