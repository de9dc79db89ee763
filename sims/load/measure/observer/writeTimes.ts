// The time at which each version of a key was written. The list grows with every write, so it is kept in blocks, and
// checkpoints share the full ones.

export interface WriteTimes {
  readonly blocks: (readonly number[])[]
  tail: number[]
}

const BLOCK = 32

export function noWriteTimes(): WriteTimes {
  return { blocks: [], tail: [] }
}

export function writtenUs({ blocks, tail }: WriteTimes, version: number): number | undefined {
  const block = Math.floor((version - 1) / BLOCK)
  return (block === blocks.length ? tail : blocks[block])?.[(version - 1) % BLOCK]
}

/** Records the key's latest version. Versions that were on the initial disk count as written at time 0. */
export function recordWriteTime(times: WriteTimes, version: number, atUs: number): void {
  forgetAfter(times, version - 1)
  for (let next = times.blocks.length * BLOCK + times.tail.length + 1; next <= version; next++) {
    if (times.tail.push(next === version ? atUs : 0) < BLOCK) continue
    times.blocks.push(Object.freeze(times.tail))
    times.tail = []
  }
}

export function forgetAfter(times: WriteTimes, version: number): void {
  const block = Math.floor(version / BLOCK)
  if (block < times.blocks.length) times.tail = [...times.blocks.splice(block)[0]!]
  if (block === times.blocks.length && times.tail.length > version % BLOCK)
    times.tail.length = version % BLOCK
}
