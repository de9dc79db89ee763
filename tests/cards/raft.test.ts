// What a Raft server's card must show.

import type { Truth } from '../../sims/raft/observer/truth.ts'
import type { Disk, Entry, Memory } from '../../sims/raft/protocol/state.ts'
import { sim } from '../../sims/raft/sim.ts'
import { testCards } from './checkCards.ts'
import type { Oracle } from './oracle.ts'

const NAMES: Readonly<Record<string, string>> = { noop: 'no-op', configure: 'config', register: 'session' }
const textOf = ({ op, key, value }: Entry) => NAMES[op] ?? `${key}=${value}`

const isSameRequest = (a: Pick<Entry, 'clientId' | 'sequenceNum'>, b: Entry) =>
  a.clientId === b.clientId && a.sequenceNum === b.sequenceNum

function isLost({ acked, wrong }: Truth, entry: Entry): boolean {
  const write = acked.find((each) => isSameRequest(each, entry))
  return wrong.some(({ operation, word }) => word === 'lost' && operation === write?.operation)
}

const oracle: Oracle = (node, { truth }) => {
  if (node.process !== 'server') return {}
  const disk: Disk = node.disk
  const memory: Memory | null = node.memory
  const first = (disk.compacted?.index ?? 0) + 1
  const isRetry = (entry: Entry, i: number) =>
    entry.op === 'write' && disk.log.findIndex((each) => isSameRequest(each, entry)) < i
  const stateAt = (i: number) =>
    memory === null ? undefined : first + i <= memory.commitIndex ? 'committed' : 'pending'
  const x = memory?.machine.values.x
  return {
    term: disk.currentTerm,
    log: {
      first,
      log: disk.log.map((entry, i) => ({
        text: textOf(entry),
        tag: isRetry(entry, i)
          ? Math.max(first + i, entry.term) < 10
            ? `t${entry.term} retry`
            : 'retry'
          : `t${entry.term}`,
        state: isLost(truth, entry) ? 'lost' : stateAt(i),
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
