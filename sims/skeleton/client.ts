// SKELETON: defines the requests that clients send and how they interpret replies. The kit handles queueing, timeouts
// and retries.

import { retryingClient } from '../../src/kit/index.ts'
import type { System, Task } from './system.ts'

export const client = retryingClient<System, Task>({
  format: () => ({}),
  // Request numbers start above any request number that the client used before a crash.
  boot: (ctx) => ({ n: ctx.now(), seenVersion: 0, ackedN: 0 }),
  parseOrder: ({ name, value = 0 }) =>
    name === 'write' || name === 'read' ? { op: name, value: Number(value) } : null,
  drawTask: ({ memory: { n } }, ctx) => ({
    op: ctx.random('workload read') < 0.3 ? 'read' : 'write',
    value: n + 1,
  }),
  begin({ memory }, { op, value }, ctx) {
    memory.n++
    if (op === 'write') ctx.note('writes', value)
    else ctx.note('reads')
    return { f: op, key: 'x', value: op === 'write' ? value : null }
  },
  send: ({ memory: { n } }, { op, value }, ctx) =>
    ctx.send(ctx.group('register')[0]!, op === 'write' ? { type: 'Write', n, value } : { type: 'Read', n }),
  beforeRetry: ({ memory }, _task, ctx) => ctx.note('retries', memory.n),
  onReply({ memory }, _from, m, ctx) {
    if (m.type !== 'Answer' || memory.task === null || m.n !== memory.n) return ctx.note('answerIgnored', m.n)
    memory.seenVersion = Math.max(memory.seenVersion, m.version)
    memory.ackedN = m.n
    ctx.note('answered', m.value)
    return { outcome: 'ok', result: m.value }
  },
})
