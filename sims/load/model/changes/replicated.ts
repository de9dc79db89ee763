// Change data capture from a replicated database. The leader tails its applied log entries. The feeds' positions are
// keys in the same log, so a new leader resumes where the old one last saved them.

import { TABLE_KEY } from '../backups/replicated.ts'
import { type Host, submit } from '../databases/operations.ts'
import { parsePayload } from '../databases/payload.ts'
import { advanceFeeds, type ChangeLog } from './feed.ts'

export function publishChanges(host: Host, isTick: boolean): void {
  const { memory, ctx } = host
  if (memory.term > 0) advanceFeeds(memory, changeLogOf(host), isTick, ctx)
}

function changeLogOf(host: Host): ChangeLog {
  const { protocol } = host.scope
  const { state } = host
  return {
    length: protocol.log!.applied(state.memory),
    recordAt(position) {
      const { key, value } = protocol.log!.entriesOn(state.disk)[position]!
      return key === TABLE_KEY ? null : (parsePayload(value).change ?? null)
    },
    loadCursor: (name) => protocol.latest(state, name),
    saveCursor(name, position) {
      if (position > protocol.latest(state, name))
        submit(host, { session: name, serial: position, key: name, value: position, job: -1 })
    },
  }
}
