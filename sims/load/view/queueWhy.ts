// Explains why a job is not done: no worker has room for it, or it was redelivered after its visibility timeout.

import { milliseconds, type WhyNotQuestion } from '../../../src/kit/index.ts'
import { explainShortage } from '../measure/backlog/shortage.ts'
import { listSubscriptions } from '../measure/backlog/stalls.ts'
import { countServers } from '../measure/sampling.ts'
import type { Cell } from '../model/queues/cells.ts'
import type { PictureNode, PictureView } from '../system.ts'
import { formatPerServer, isTooFew, perServer, pluralizeReal } from './realCounts.ts'

export function whyQueued(
  { nowUs, nodes }: PictureView,
  queue: PictureNode<'queue'>,
): readonly WhyNotQuestion[] {
  const { cells } = queue.memory!
  const waiting = cells.list.find((cell) => cell?.dueUs === 0) ?? null
  // Among the jobs in flight, only redelivered ones need an explanation.
  const taken = cells.list.find((cell) => cell !== null && cell.dueUs > 0 && cell.receives > 1) ?? null
  return [
    ...(waiting === null ? [] : [whyWaiting(queue, waiting, nodes)]),
    ...(taken === null ? [] : [whyRedelivered(queue, taken, nowUs)]),
  ]
}

function whyWaiting(queue: PictureNode<'queue'>, cell: Cell, nodes: PictureView['nodes']): WhyNotQuestion {
  const { cells, takers } = queue.memory!
  const ids = takers.map(({ id }) => id)
  const running = ids.filter((id) => nodes.some((node) => node.id === id && node.up && !node.paused))
  const up = countServers(nodes, running)
  const inFlight = isTooFew(queue, cells.inFlight)
    ? ''
    : `${pluralizeReal(queue, perServer(queue, cells.inFlight), 'job')} in flight, `
  const say =
    up === 0
      ? 'No consumer is running'
      : explainShortage(listSubscriptions(nodes).find(({ source }) => source === queue)!, undefined)
  return {
    id: `queued ${queue.id}`,
    ask: `Why is job ${numberOf(queue, cell)} waiting in ${queue.id}?`,
    about: { node: queue.id },
    answer: {
      say,
      facts: [
        { holds: up > 0, text: `${up} of ${countServers(nodes, ids)} workers are running` },
        {
          holds: false,
          text: `${inFlight}${formatPerServer(queue, cells.waiting)} queued`,
        },
      ],
      rule: null,
    },
  }
}

function whyRedelivered(queue: PictureNode<'queue'>, cell: Cell, nowUs: number): WhyNotQuestion {
  const { takers } = queue.memory!
  const n = numberOf(queue, cell)
  return {
    id: `again ${queue.id}`,
    ask: `Why was job ${n} redelivered?`,
    about: { node: queue.id },
    answer: {
      say: `No worker finished job ${n} within the visibility timeout`,
      facts: [
        {
          holds: true,
          text: `It was delivered ${cell.receives} times, most recently to ${takers[cell.by]!.id}`,
        },
        {
          holds: true,
          text: `It becomes visible again in ${milliseconds(Math.max(0, cell.dueUs - nowUs))} ms`,
        },
      ],
      rule: 'visibility timeout',
    },
  }
}

function numberOf({ disk }: PictureNode<'queue'>, { at }: Cell): number {
  const { jobs } = disk
  return jobs[at]!.n
}
