// What a Raft server's card must show.

import { sim } from '../../sims/raft/sim.ts'
import type { Disk, Entry, Memory } from '../../sims/raft/state.ts'
import { testCards } from './checkCards.ts'
import type { Oracle } from './oracle.ts'

const NAMES: Readonly<Record<string, string>> = { noop: 'no-op', configure: 'config', register: 'session' }
const textOf = ({ op, key, value }: Entry) => NAMES[op] ?? `${key}=${value}`

const oracle: Oracle = (node) => {
  if (node.process !== 'server') return {}
  const disk: Disk = node.disk
  const memory: Memory | null = node.memory
  const first = (disk.compacted?.index ?? 0) + 1
  const x = memory?.machine.values.x
  return {
    term: disk.currentTerm,
    log: {
      first,
      log: disk.log.map((entry, i) => ({
        text: textOf(entry),
        tag: `t${entry.term}`,
        state: memory === null ? undefined : first + i <= memory.commitIndex ? 'committed' : 'pending',
        isVolatile: i >= (node.syncedLengths.log ?? 0),
      })),
    },
    applied: x === undefined ? null : `x=${x}`,
    'voted for': disk.votedFor,
    election: { dueUs: memory?.role === 'leader' ? null : (node.timers.election?.dueUs ?? null) },
  }
}

testCards(sim, oracle, [
  { scenario: 'raft/sandbox-2' },
  { scenario: 'raft/sandbox-2', settings: { preVote: true, checkQuorum: true, reads: 'local' } },
])
