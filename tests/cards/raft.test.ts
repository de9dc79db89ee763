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

const PINNED_US = 10_000_000

/** The sandbox never compacts its logs, so an entry's index is its position plus one. */
function pinnedIndex({ nodes, nowUs, ...view }: Parameters<Oracle>[1]): number | null {
  const truth: Truth = view.truth
  const leader: Disk | undefined = nodes.find(({ id }) => id === truth.leaders[`t${truth.ledTerm}`])?.disk
  if (leader === undefined) return null
  const logs = nodes.flatMap(({ process, disk }): Disk['log'][] => (process === 'server' ? [disk.log] : []))
  const lost = truth.wrong.filter(
    ({ word, incident }) => word === 'lost' && nowUs - incident.atUs <= PINNED_US,
  )
  const candidates = [
    truth.acked
      .filter((write) => lost.some(({ operation }) => operation === write.operation))
      .map(({ index }) => index),
    leader.log.length - truth.committed.length > 4 ? [truth.committed.length + 1] : [],
    leader.log.flatMap(({ term }, i) => (logs.some((log) => log[i] && log[i].term !== term) ? [i + 1] : [])),
    truth.servers.flatMap((memo) =>
      memo?.replaced && nowUs - memo.replaced.atUs <= PINNED_US ? [memo.replaced.firstIndex] : [],
    ),
  ].find((indexes) => indexes.length > 0)
  return candidates ? Math.min(...candidates) : null
}

const oracle: Oracle = (node, view) => {
  const { truth } = view
  if (node.process !== 'server') return {}
  const disk: Disk = node.disk
  const memory: Memory | null = node.memory
  const first = (disk.compacted?.index ?? 0) + 1
  const isRetry = (entry: Entry, i: number) =>
    entry.op === 'write' && disk.log.findIndex((each) => isSameRequest(each, entry)) < i
  const stateAt = (i: number) => {
    if (memory === null) return undefined
    if (first + i > memory.commitIndex) return 'pending'
    return isRetry(disk.log[i]!, i) && !view.broken.noDedup && !view.broken.expiredIsNew
      ? 'stale'
      : 'committed'
  }
  const x = memory?.machine.values.x
  return {
    term: disk.currentTerm,
    log: {
      first,
      pinned: pinnedIndex(view),
      log: disk.log.map((entry, i) => ({
        text: textOf(entry),
        tag: `t${entry.term}`,
        note: isRetry(entry, i) ? '↻' : undefined,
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
