// How nodes look where all systems draw them alike. A client waits for an answer, or else shows the last one that it got.

import type { NodeOf, NodeView, Operation } from '../../engine/observer.ts'
import type { ProcessName, SystemTypes } from '../../engine/systemTypes.ts'
import type { RetryingMemory } from '../client/retryingClient.ts'
import type { PictureView, Sim } from '../system/sim.ts'
import { milliseconds } from '../system/words.ts'
import type { DrawnNode } from './picture.ts'

/** A node of which there is nothing to say yet. */
export const PLAIN = {
  hue: null,
  caption: '',
  detail: null,
  isBroken: false,
} as const

/** A client that is down. One that is up has another caption. */
export const CLIENT: DrawnNode = { ...PLAIN, glyph: 'client', letter: 'c', caption: 'client, crashed' }

/** "x=7, waiting 12 ms, 2 more": what it asks for, in which operation, and how many are queued behind it. */
export function waiting(
  what: string,
  operation: number,
  queued: number,
  { history, nowUs }: PictureView,
): string {
  const sinceUs = nowUs - (history[operation]?.invokedUs ?? nowUs)
  return `${what}, waiting ${sinceUs < 1e6 ? `${milliseconds(sinceUs)} ms` : `${(Math.floor(sinceUs / 1e5) / 10).toFixed(1)} s`}${queued > 0 ? `, ${queued} more` : ''}`
}

/** "read x: 7, stale": the operation that ended last, if there is one, with its answer and what is wrong with that. */
export function told(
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

/** How a read or a write of a key is shown. */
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

/** A first picture for a system built on `retryingClient`, which then only has to draw its servers. */
export function drawServers<S extends SystemTypes>(
  view: PictureView<S>,
  draw: (
    server: PictureView<S>['nodes'][number] & NodeOf<S, Exclude<ProcessName<S>, 'client'>>,
  ) => Partial<DrawnNode> & { letter: string },
): ReturnType<Sim['picture']> {
  const nodes = view.nodes.map((node: NodeView): DrawnNode => {
    if (node.process === 'client') return drawClient(node.memory, view)
    const drawn = draw(node as Parameters<typeof draw>[0])
    return { ...PLAIN, glyph: 'follower', hue: 1, ...drawn, ...(!node.up && { caption: 'crashed' }) }
  })
  return { nodes, table: null, charts: [] }
}

function drawClient(memory: RetryingMemory<unknown> | null, view: PictureView): DrawnNode {
  if (memory === null) return CLIENT
  const operation = view.history[memory.operation]
  if (operation?.outcome !== 'pending') return { ...CLIENT, caption: 'client' }
  return {
    ...CLIENT,
    caption: waiting(describeOperation(operation).label, operation.id, memory.queue.length, view),
  }
}
