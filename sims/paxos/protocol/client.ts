// A client reads and writes write-once registers through one proposer, and fails over to the next proposer after a
// timeout.

import * as kit from '../../../src/kit/index.ts'
import type { ClientMemory, Ctx, System, Task } from '../system.ts'

export const client = kit.retryingClient<System, Task>({
  format: () => ({}),
  boot(ctx) {
    const proposers = ctx.nearest('proposer')
    const proposer = proposers[ctx.group('client').indexOf(ctx.id) % proposers.length]!
    // Request numbers start above any that were used before a crash.
    return { n: ctx.now(), proposer, finished: -1, position: 1, positionUs: 0 }
  },
  parseOrder: ({ name, key = 'x', value = 0 }) =>
    name === 'write' || name === 'read' ? { op: name, key: String(key), value: Number(value) } : null,
  drawTask: ({ memory }, ctx) => (ctx.settings.workloadCompetes ? drawSharedTask : drawOwnTask)(memory, ctx),
  begin({ memory }, { op, key, value }, ctx) {
    memory.n++
    if (op === 'write') ctx.note('writes', key, value, memory.proposer)
    else ctx.note('reads', key, memory.proposer)
    return { f: op, key, value: op === 'write' ? value : null }
  },
  send: ({ memory: { n, proposer } }, { op, key, value }, ctx) =>
    ctx.send(proposer, op === 'write' ? { type: 'Write', n, key, value } : { type: 'Read', n, key }),
  beforeRetry({ memory }, _task, ctx) {
    const silent = memory.proposer
    memory.proposer = proposerAfter(silent, ctx.group('proposer'))
    ctx.note('retries', silent, memory.proposer)
  },
  giveUp({ memory }, { op, key }, ctx) {
    memory.proposer = proposerAfter(memory.proposer, ctx.group('proposer'))
    ctx.note('givesUp', key)
    return op === 'read' ? 'fail' : 'unknown'
  },
  onReply({ memory }, from, m, ctx) {
    if (m.type !== 'Result' || memory.task === null || m.n !== memory.n) return ctx.note('ignoresReply', from)
    memory.finished = memory.operation
    if (m.value === null) ctx.note('readsEmpty', m.key)
    else if (m.status === 'taken') ctx.note('declined', m.key, m.value, memory.task.value)
    else ctx.note(m.status === 'read' ? 'readsValue' : 'acknowledged', m.key, m.value)
    return { outcome: m.status === 'taken' ? 'fail' : 'ok', result: m.value }
  },
})

/**
 * Generates an operation on a shared register. All clients move to a new register once per think time, so they often
 * compete for the same register.
 */
function drawSharedTask(memory: ClientMemory, ctx: Ctx<object>): Task {
  const { workloadEveryUs } = ctx.settings
  if (workloadEveryUs > 0) memory.position += (ctx.now() - memory.positionUs) / workloadEveryUs
  memory.positionUs = ctx.now()
  const register = Math.floor(memory.position)
  return drawTask(register, Math.max(1, register - 1), ctx)
}

/** Registers are assigned to clients round robin, and each write uses the client's next register. */
function drawOwnTask(memory: ClientMemory, ctx: Ctx<object>): Task {
  const clients = ctx.group('client')
  const register = (nth: number) => Math.max(0, nth - 1) * clients.length + clients.indexOf(ctx.id) + 1
  const next = Math.floor(memory.position)
  const task = drawTask(register(next), register(next - 1), ctx)
  if (task.op === 'write') memory.position++
  memory.positionUs = ctx.now()
  return task
}

function drawTask(toWrite: number, toRead: number, ctx: Ctx<object>): Task {
  const value = kit.uniqueWriteValue(ctx.randomInteger('workload value', 1, 30), ctx)
  if (ctx.random('workload read') >= ctx.settings.workloadReads)
    return { op: 'write', key: `r${toWrite}`, value }
  return { op: 'read', key: `r${toRead}`, value: 0 }
}

function proposerAfter(id: kit.NodeId, proposers: readonly kit.NodeId[]): kit.NodeId {
  return proposers[(proposers.indexOf(id) + 1) % proposers.length]!
}

/**
 * Any reply with a result counts as a success, even if Paxos chose a value other than the one that the client proposed.
 */
export const isAnswer: kit.IsAnswer = ({ outcome, result }) => outcome === 'ok' || result !== null

const checkKey: kit.FieldCheck = (key = 'x') =>
  typeof key === 'string' && /^[a-z][a-z0-9]{0,7}$/.test(key)
    ? null
    : 'a lowercase name of up to 8 letters and digits, such as "x"'

export const orderProblem = kit.checkOrders({
  client: {
    write: { key: checkKey, value: (value) => (Number.isSafeInteger(value) ? null : 'a whole number') },
    read: { key: checkKey },
  },
})

const writesIn = (history: readonly kit.Operation[]) => history.filter(({ f }) => f === 'write')

/**
 * Returns the first unwritten key in the sequence x, y, z, k4, k5 and so on. Automatic operations use separate keys:
 * r1, r2 and so on.
 */
function unusedKey(history: readonly kit.Operation[]): string {
  const used = new Set(writesIn(history).map(({ key }) => key))
  for (let i = 0; ; i++) {
    const key = ['x', 'y', 'z'][i] ?? `k${i + 1}`
    if (!used.has(key)) return key
  }
}

function unusedValue(history: readonly kit.Operation[], key: string): number {
  const used = new Set(writesIn(history).flatMap((write) => (write.key === key ? write.value : [])))
  let value = 1
  while (used.has(value)) value++
  return value
}

export const actions = kit.forClients<System>([
  {
    ...kit.WRITE,
    title: 'Write to a new register',
    order: (_, history) => ({ name: 'write', key: unusedKey(history), value: kit.nextValue(history) }),
  },
  {
    id: 'compete',
    title: 'Write a competing value',
    order(_, history) {
      // A user means to compete with their own write, rather than with one of the workload's.
      const keys = writesIn(history).map(({ key }) => key)
      const key = keys.findLast((each) => !each.startsWith('r')) ?? keys.at(-1) ?? 'x'
      return { name: 'write', key, value: unusedValue(history, key) }
    },
  },
  kit.READ,
])
