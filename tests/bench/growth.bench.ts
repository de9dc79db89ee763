// What an event of Raft costs as the cluster and the run grow, recorded with checkpoints and with every guarantee watched, as
// in the page. Each length is measured on a stretch that begins after so many events.

import { Timeline } from '../../src/lab/run/timeline/timeline.ts'
import { below, type Figure, median } from './measure.ts'
import { raftSpec } from './raftWorld.ts'

const SERVERS = [3, 9, 30]
const LENGTHS = [1e3, 1e4, 1e5, 1e6]
const ROUNDS = 3
/** Level: within the noise of these machines. */
const LEVEL = 1.5

export function measure(): readonly Figure[] {
  for (const servers of SERVERS) costsOf(servers, LENGTHS.slice(0, -1))
  const rounds = Array.from({ length: ROUNDS }, () => SERVERS.map((servers) => costsOf(servers, LENGTHS)))
  const table = SERVERS.map((_, s) => LENGTHS.map((_, l) => median(rounds.map((round) => round[s]![l]!))))
  const line = (head: string, cells: readonly number[]) =>
    console.log(
      head.padEnd(24) + cells.map((cell) => Math.round(cell).toLocaleString('en').padStart(11)).join(''),
    )
  line('ns an event, after', LENGTHS)
  for (const [s, servers] of SERVERS.entries()) line(`  ${servers} servers`, table[s]!)
  return [
    below(
      'Cost of an event with 30 servers, to 3',
      median(table.at(-1)!.map((ns, l) => ns / table[0]![l]!)),
      LEVEL,
      '×',
    ),
    below(
      'Cost of an event after 1,000,000, to after 1,000',
      median(table.map((row) => row.at(-1)! / row[0]!)),
      LEVEL,
      '×',
    ),
  ]
}

/** Nanoseconds an event. A stretch is long enough to have its share of checkpoints. */
function costsOf(servers: number, lengths: readonly number[]): readonly number[] {
  const timeline = new Timeline(raftSpec({ invariants: true }, servers))
  const record = (rows: number) => timeline.extendTo(Number.MAX_SAFE_INTEGER, rows)
  return lengths.map((length) => {
    record(length - timeline.rows)
    const [before, beginMs] = [timeline.rows, performance.now()]
    record(Math.max(8_000, length / 4))
    return ((performance.now() - beginMs) * 1e6) / (timeline.rows - before)
  })
}
