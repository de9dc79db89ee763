// Which acknowledged writes survive a crash of the cache.

import { crash, type Family, pluralize } from '../../../../src/kit/index.ts'
import type { LoadSystem } from '../../system.ts'
import { formatMs, sandboxWith, sendRequest } from './setup.ts'

export interface Variables {
  readonly policy: 'cache-aside' | 'write-through' | 'write-back'
  readonly flushMs: number
  readonly crashMs: number
}

const WRITES_MS = [100, 600]
/** By the number of lost writes. */
const ANSWERS = ['Both', 'Only the first', 'Neither']

export const writePolicy: Family<Variables, LoadSystem> = {
  id: 'load/write-policy',
  version: 1,
  draw: (random) => ({
    policy: random.pick([
      'cache-aside',
      'write-through',
      'write-back',
      'write-back',
      'write-back',
      'write-back',
    ]),
    // No flush covers both writes: the database would number the second one v1.
    flushMs: random.pick([100, 200, 300, 400, 1_000, 2_000]),
    crashMs: random.pick([650, 750, 850, 950]),
  }),
  build(variables) {
    const { policy, flushMs, crashMs } = variables
    const flush =
      policy === 'write-back' ? ` It flushes an entry ${formatMs(flushMs)} after it becomes dirty.` : ''
    return {
      ...sandboxWith(`
        writer: users [rate=0/s, writes=100%, keys=1]
        api: service [service-time=1ms, distribution=constant]
        cache: cache [write-policy=${policy}, flush-interval=${flushMs}ms]
        db: database [service-time=5ms, distribution=constant]
        writer -> api -> cache
        ${policy === 'cache-aside' ? 'api' : 'cache'} -> db`),
      change: {
        add: [
          ...WRITES_MS.map((atMs) => sendRequest(`write-${atMs}`, atMs, 'writer')),
          crash('crash', crashMs, 'cache'),
        ],
      },
      askMs: WRITES_MS[0]! - 1,
      endMs: crashMs + 50,
      given: `The cache is ${policy}, and keeps its data only in memory.${flush}`,
      script: [
        `At ${WRITES_MS[0]} ms, writer updates k1 and gets an OK.`,
        `At ${WRITES_MS[1]} ms, it updates k1 again and gets an OK.`,
        `At ${crashMs} ms, the cache crashes.`,
      ],
      question: 'Which of the writes reach the database?',
      options: ANSWERS,
      reason: explain(variables),
    }
  },
  premise: (story) => story.count('orderedSucceeds') === WRITES_MS.length,
  measure(story, { lostWrites }) {
    const version = story.last('writes')?.fields.version ?? 0
    return {
      answer: ANSWERS[lostWrites!]!,
      says: `The database has v${version}. The crash lost ${lostWrites === 0 ? 'nothing' : pluralize(lostWrites!, 'acknowledged write')}.`,
    }
  },
}

function explain({ policy, flushMs, crashMs }: Variables): string {
  if (policy === 'cache-aside')
    return 'With cache-aside, the application writes to the database and only invalidates the cached key. The cache never holds the only copy, so its crash loses nothing.'
  if (policy === 'write-through')
    return 'A write-through cache acknowledges a write only after the database has stored it. The time of the crash does not matter.'
  const [firstMs, secondMs] = WRITES_MS.map((atMs) => atMs + flushMs) as [number, number]
  const due =
    firstMs > crashMs
      ? `The first flush is due at ${firstMs} ms`
      : `The flushes are due at ${firstMs} ms and ${secondMs} ms`
  return `Write-back acknowledges from memory, so a write is durable only once it is flushed. ${due}, and the crash comes at ${crashMs} ms.`
}
