// Event feed lines near the viewport, fetched in blocks and cached until the run changes.

import { useEffect, useMemo, useRef, useState } from 'react'
import type { FeedLine } from '../../../lab/run/frame.ts'
import { useLabPart, useWorkspace } from '../workspace.ts'

const BLOCK = 200

export interface FeedLines {
  readonly lineAt: (row: number) => FeedLine | undefined
  readonly want: (from: number, to: number) => void
}

export function useFeed(): FeedLines {
  const { lab } = useWorkspace()
  const run = useLabPart((state) => state.run)
  const [, setVersion] = useState(0)
  const blocks = useRef(new Map<number, readonly FeedLine[] | 'asked'>())

  // Deliberate extra dependency: clear the cache when the run changes
  useEffect(() => {
    blocks.current = new Map()
    setVersion((version) => version + 1)
  }, [run])

  return useMemo(() => {
    const fetchBlock = async (block: number, into: Map<number, readonly FeedLine[] | 'asked'>) => {
      into.set(block, 'asked')
      const lines = await lab.feed(block * BLOCK, (block + 1) * BLOCK)
      into.set(block, lines)
      if (into === blocks.current) setVersion((version) => version + 1)
    }
    return {
      lineAt: (row) => {
        const block = blocks.current.get(Math.floor(row / BLOCK))
        return block === undefined || block === 'asked' ? undefined : block[row % BLOCK]
      },
      want: (from, to) => {
        for (let block = Math.floor(Math.max(0, from) / BLOCK); block * BLOCK < to; block++) {
          if (!blocks.current.has(block)) void fetchBlock(block, blocks.current)
        }
      },
    }
  }, [lab])
}

/**
 * Returns the lines that match the filter, searching only the first `rows` rows. The result is updated as each block is
 * searched. Null if the filter is empty.
 */
export function useFiltered(filter: string, rows: number): readonly FeedLine[] | null {
  const { lab } = useWorkspace()
  const run = useLabPart((state) => state.run)
  const [found, setFound] = useState<readonly FeedLine[] | null>(null)
  // Deliberate extra dependency: search again when the run changes
  useEffect(() => {
    const wanted = filter.trim().toLowerCase()
    if (wanted === '') return setFound(null)
    let isStale = false
    const search = async () => {
      const hits: FeedLine[] = []
      for (let row = 0; row < rows && !isStale && hits.length < 5_000; row += 2_000) {
        const lines = await lab.feed(row, Math.min(row + 2_000, rows))
        hits.push(...lines.filter((line) => matches(line, wanted)))
        if (!isStale) setFound([...hits])
      }
    }
    void search()
    return () => {
      isStale = true
    }
  }, [lab, run, rows, filter])
  return found
}

function matches(line: FeedLine, wanted: string): boolean {
  return `${line.node} ${line.text} ${line.detail ?? ''} ${line.landmark ?? ''} ${line.also.join(' ')}`
    .toLowerCase()
    .includes(wanted)
}
