// What the cards of a payment provider and of a Raft server must show.

import type { Oracle, Value } from './oracle.ts'

type Node = Parameters<Oracle>[0]
type Card = ReturnType<Oracle>
type Rows = [string, Value][]

/** The first entry of each key, for as many keys as fit. */
function latest(rows: Rows, count = 2) {
  const unique = rows.filter(([key], i) => rows.findIndex((row) => row[0] === key) === i)
  return { rows: Object.fromEntries(unique.slice(0, count)) }
}

export function provider(node: Node): Card {
  const words: Readonly<Record<string, string>> = {
    onHold: 'authorized',
    captured: 'charged',
    voided: 'released',
  }
  const log: { key: string; amount: number; standing: string }[] = node.disk.log
  const charges = log
    .toReversed()
    .map(({ key, amount, standing }): Rows[number] => [
      key,
      `${amount > 0 ? `$${amount} ` : ''}${words[standing] ?? standing}`,
    ])
  return { 'charges by idempotency key': latest(charges, charges.length) }
}

export function raftServer({ disk, memory }: Node): Card {
  const log: { op: string; key: string; value: unknown; expect?: unknown }[] = disk.log
  const proposals = log.filter(({ op, expect }) => op === 'cas' && !expect)
  const decisions = proposals.toReversed().map(({ key }): Rows[number] => {
    const first = proposals.find((entry) => entry.key === key)!
    const state = !memory ? undefined : log.indexOf(first) < memory.commitIndex ? 'committed' : 'pending'
    return [key, { text: first.value === 'abort' ? 'abort' : 'commit', state }]
  })
  return { term: disk.currentTerm, decisions: latest(decisions) }
}
