// A client always uses the leader in its own region. It does not fail over, so only that region needs to deduplicate
// its retries.

import { type Ctx, retryingClient, uniqueWriteValue } from '../../../src/kit/index.ts'
import { ITEMS, parseOrder } from '../actions.ts'
import type { Message, System } from '../system.ts'
import { formatTask } from './text.ts'
import { BALANCE, CART, type Task } from './writes.ts'

type Disk = System['nodes']['client']['disk']

export const client = retryingClient<System, Task>({
  format: () => ({ writes: 0 }),
  boot(ctx) {
    const nearest = ctx.nearest('leader')
    return {
      region: nearest[ctx.group('client').indexOf(ctx.id) % nearest.length]!,
      isForHome: false,
      seen: {},
    }
  },
  parseOrder(order) {
    const parsed = parseOrder(order)
    return parsed.ok ? parsed.value : null
  },
  drawTask: ({ disk }, ctx) => drawTask(disk, ctx),
  begin({ memory }, task, ctx) {
    memory.isForHome = task.op === 'withdraw' && ctx.settings.withdrawals === 'home'
    if (ctx.isRecorded) ctx.note('asks', formatTask(task))
    return { f: task.op, key: task.key, value: task.arg }
  },
  send: ({ memory: { region, operation, isForHome } }, { op, key, arg }, ctx) =>
    ctx.sendAtOnce(region, { type: 'Request', id: operation, client: ctx.id, op, key, arg, isForHome }),
  beforeRetry: (_state, task, ctx) => ctx.note('retries', formatTask(task)),
  giveUp(_state, task, ctx) {
    ctx.note('gaveUp', formatTask(task))
    return 'unknown'
  },
  onReply({ memory }, _from, reply, ctx) {
    if (reply.type !== 'Reply' || memory.task === null || reply.id !== memory.operation)
      return ctx.note('lateReply')
    memory.seen = reply.vector
    if (ctx.isRecorded) ctx.note('answered', formatTask(memory.task), reply.text)
    return { outcome: reply.isOk ? 'ok' : 'fail', result: reply.value }
  },
})

function drawTask(disk: Readonly<Disk>, ctx: Ctx<Disk, Message, System>): Task {
  const { workload, workloadReads } = ctx.settings
  const isRead = ctx.random('workload read') < workloadReads
  const isGain = ctx.random('workload kind') < 0.5
  const choice = ctx.randomInteger('workload value', 0, ITEMS.length - 1)
  if (isRead) return { op: 'read', key: workload === 'register' ? 'x' : workload, arg: null }
  if (workload === 'cart') return { op: isGain ? 'add' : 'remove', key: CART, arg: ITEMS[choice]! }
  // Withdrawals are larger than deposits, which keeps the balance low enough for overdrafts to be possible.
  if (workload === 'balance')
    return { op: isGain ? 'deposit' : 'withdraw', key: BALANCE, arg: (isGain ? 10 : 20) * (choice + 1) }
  ctx.write('writes', disk.writes + 1)
  ctx.sync()
  return { op: 'write', key: 'x', arg: uniqueWriteValue(disk.writes, ctx) }
}
