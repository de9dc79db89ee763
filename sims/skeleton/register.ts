// SKELETON: the protocol. One server stores one value, and replies once the value is on disk. Clients retry with the
// same request number, so the server remembers each client's last write and executes that write only once.

import type { Ctx, NodeId, Process } from '../../src/kit/index.ts'
import type { Disk, Message, System, Write } from './system.ts'

type RegisterCtx = Ctx<Disk, Message, System>

export const register: Process<Disk, object, Message, System> = {
  name: 'register',
  format: () => ({ value: 0, version: 0, lastWrite: {} }),
  boot(disk, ctx) {
    if (ctx.now() > 0) ctx.note('restarted', disk.value, disk.version)
    return {}
  },
  onMessage({ disk }, from, message, ctx) {
    if (message.type === 'Write') onWrite(disk, from, message, ctx)
    if (message.type === 'Read') answer(disk, from, message.n, ctx)
  },
  onTimer() {},
}

function onWrite(disk: Readonly<Disk>, from: NodeId, m: Write, ctx: RegisterCtx): void {
  const last = disk.lastWrite[from] ?? 0
  if (m.n < last) return ctx.note('oldCopy', from, m.n, last)
  if (m.n > last) {
    ctx.write('value', m.value)
    ctx.write('version', disk.version + 1)
    ctx.write('lastWrite', { ...disk.lastWrite, [from]: m.n })
    ctx.note('stored', m.value, disk.version, from)
  } else ctx.note('repeated', from, m.n)
  answer(disk, from, m.n, ctx)
}

function answer({ value, version }: Disk, to: NodeId, n: number, ctx: RegisterCtx): void {
  // A message sent after `sync` is held until all earlier writes are on disk.
  if (ctx.broken.answersBeforeSync !== true) ctx.sync()
  ctx.send(to, { type: 'Answer', n, value, version })
  ctx.sync()
}
