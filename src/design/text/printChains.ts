// Joins connections or hops into chains, such as `a -> b -> (c + d)`, without changing their order.

import type { Hop, Options } from '../design.ts'
import { toStops } from '../visits.ts'

type Pair = Pick<Hop, 'from' | 'to'>
type Call = Omit<Hop, 'isParallel'>

interface Arrow extends Call {
  readonly isAsync?: true | undefined
  readonly isParallel: boolean
  /** The printed options. */
  readonly items: readonly string[]
}

export function isSamePair(a: Pair, b: Pair): boolean {
  return a.from === b.from && a.to === b.to
}

/** Two hops over one connection are clearly separate calls only if their operations or options differ. */
export function isSameHop(a: Call, b: Call): boolean {
  const isSameOperation = a.operation === b.operation && printSorted(a.options) === printSorted(b.options)
  return isSamePair(toStops(a), toStops(b)) && (!a.operation || !b.operation || isSameOperation)
}

function printSorted(options: Options = {}): string {
  return Object.entries(options).sort().join()
}

export function withOptions(head: string, items: readonly string[]): string {
  return items.length === 0 ? head : `${head} [${items.join(', ')}]`
}

export function printChains(arrows: readonly Arrow[]): string[] {
  const lines: string[] = []
  let end: string | null = null
  for (const stage of groupParallel(arrows)) {
    const { from, to, isAsync } = stage[0]!
    const targets = stage.map(printTarget).join(' + ')
    const start = from === end ? lines.pop() : from
    lines.push(`${start} ${isAsync ? '~>' : '->'} ${stage.length > 1 ? `(${targets})` : targets}`)
    end = stage.length > 1 ? null : to
  }
  return lines
}

function groupParallel(arrows: readonly Arrow[]): Arrow[][] {
  const stages: Arrow[][] = []
  arrows.forEach((arrow, i) => {
    const last = arrows[i - 1]
    if (arrow.isParallel && last?.from === arrow.from && last.isAsync === arrow.isAsync)
      stages.at(-1)!.push(arrow)
    else stages.push([arrow])
  })
  return stages
}

function printTarget({ to, operation, isParallel, items }: Arrow, index: number): string {
  return withOptions(
    operation ? `${to}.${operation}` : to,
    isParallel && index === 0 ? ['parallel', ...items] : items,
  )
}
