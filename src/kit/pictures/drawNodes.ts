// Node pictures shared by all systems. A client shows its pending request, or else its last reply.

import type { NodeOf, NodeView, Operation } from '../../engine/observer.ts'
import type { ProcessName, SystemTypes } from '../../engine/systemTypes.ts'
import type { RetryingMemory } from '../client/retryingClient.ts'
import type { PictureView, Sim } from '../system/sim.ts'
import { milliseconds } from '../system/words.ts'
import { formatSeconds } from '../util/seconds.ts'
import type { DrawnNode } from './picture.ts'

/** Default fields for a node with no state to show. */
export const PLAIN_NODE = {
  hue: null,
  caption: '',
  detail: null,
  isBroken: false,
} as const

/** The picture of a crashed client. Callers override the caption for a running client. */
export const CLIENT: DrawnNode = { ...PLAIN_NODE, glyph: 'client', letter: 'c', caption: 'client, crashed' }

/**
 * Builds the caption of a waiting client, such as "x=7, waiting 12 ms, 2 more": the request, its wait so far, and the
 * number of requests queued behind it.
 */
export function waitingCaption(
  what: string,
  operation: number,
  queued: number,
  { history, nowUs }: PictureView,
): string {
  const sinceUs = nowUs - (history[operation]?.invokedUs ?? nowUs)
  return `${what}, waiting ${sinceUs < 1e6 ? `${milliseconds(sinceUs)} ms` : formatSeconds(sinceUs)}${queued > 0 ? `, ${queued} more` : ''}`
}

/**
 * Builds the caption of an idle client, such as "read x: 7, stale": its last finished operation, the reply, and what is
 * wrong with the reply, if anything.
 */
export function lastResultCaption(
  finished: number | undefined,
  { history, truth }: PictureView,
  label: (operation: Operation) => string,
  answer: (operation: Operation) => string,
): Pick<DrawnNode, 'caption' | 'isBroken'> {
  const last = history[finished ?? -1]
  if (last === undefined) return { caption: 'client', isBroken: false }
  const wrongs: readonly { readonly operation: number; readonly word: string }[] = truth.wrong
  const wrong = wrongs.find(({ operation }) => operation === last.id)
  const caption = `${label(last)}: ${answer(last)}`
  return wrong === undefined
    ? { caption, isBroken: false }
    : { caption: `${caption}, ${wrong.word}`, isBroken: true }
}

/** Returns the label and reply text of a key-value read or write. */
export function describeOperation({
  f,
  key,
  value,
  outcome,
  result,
}: Operation): ReturnType<Sim['operation']> {
  const label = f === 'write' ? `${key}=${value}` : `${f} ${key}`
  if (outcome !== 'ok') return { label, answer: outcome === 'pending' ? 'no answer yet' : outcome }
  return { label, answer: f === 'write' ? 'OK' : String(result) }
}

/** Builds a basic picture for a system that uses `retryingClient`. The system only supplies `draw` for its servers. */
export function drawServers<S extends SystemTypes>(
  view: PictureView<S>,
  draw: (
    server: PictureView<S>['nodes'][number] & NodeOf<S, Exclude<ProcessName<S>, 'client'>>,
  ) => Partial<DrawnNode> & { letter: string },
): ReturnType<Sim['picture']> {
  const nodes = view.nodes.map((node: NodeView): DrawnNode => {
    if (node.process === 'client') return drawClient(node.memory, view)
    const drawn = draw(node as Parameters<typeof draw>[0])
    return { ...PLAIN_NODE, glyph: 'follower', hue: 1, ...drawn, ...(!node.up && { caption: 'crashed' }) }
  })
  return { nodes, table: null, charts: [] }
}

function drawClient(memory: RetryingMemory<unknown> | null, view: PictureView): DrawnNode {
  if (memory === null) return CLIENT
  const operation = view.history[memory.operation]
  if (operation?.outcome !== 'pending') return { ...CLIENT, caption: 'client' }
  return {
    ...CLIENT,
    caption: waitingCaption(describeOperation(operation).label, operation.id, memory.queue.length, view),
  }
}
