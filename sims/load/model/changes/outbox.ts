// The change log of an unreplicated store: an outbox that reaches the disk in the same sync as the write.

import type { LoadCtx } from '../calls/callState.ts'
import type { Job } from '../servers/jobs.ts'
import { type ChangeLog, type ChangeRecord, recordChange } from './feed.ts'

type Fields = Record<string, number>

const LENGTH_FIELD = 'outbox length'
/** Records are stored in short frozen lists, so that checkpoints can share them. */
const RECORDS_PER_FIELD = 64

const fieldAt = (position: number) => `outbox ${Math.floor(position / RECORDS_PER_FIELD)}`

function listAt(fields: Fields, position: number): readonly ChangeRecord[] {
  return (fields[fieldAt(position)] ?? []) as unknown as readonly ChangeRecord[]
}

function write(fields: Fields, name: string, value: number, ctx: LoadCtx): void {
  fields[name] = value
  ctx.write(name, value)
}

export function appendToOutbox(fields: Fields, job: Job, ctx: LoadCtx): void {
  const length = fields[LENGTH_FIELD] ?? 0
  const record = recordChange(job, `${ctx.id} ${length}`, ctx)
  if (record === null) return
  const list = Object.freeze([...listAt(fields, length).slice(0, length % RECORDS_PER_FIELD), record])
  write(fields, fieldAt(length), list as unknown as number, ctx)
  write(fields, LENGTH_FIELD, length + 1, ctx)
}

/** Unsynced records may be read, because a message leaves only after the pending sync. */
export function outboxOf(fields: Fields, ctx: LoadCtx): ChangeLog {
  return {
    length: fields[LENGTH_FIELD] ?? 0,
    recordAt: (position) => listAt(fields, position)[position % RECORDS_PER_FIELD]!,
    loadCursor: (name) => fields[name] ?? 0,
    saveCursor(name, position) {
      write(fields, name, position, ctx)
      ctx.sync()
    },
  }
}
