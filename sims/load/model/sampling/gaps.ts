// The gaps between sampled requests. A million requests per second vary far less than two thousand do, so every block
// of time gets exactly its share. Within a block the requests fall at random, so that they still race and bunch up.

import { exp, ln } from '../../../../src/kit/index.ts'

/** What is left of the current block: its requests, and its time in mean gaps. */
export interface Block {
  requests: number
  gaps: number
}

const BLOCK_REQUESTS = 64

/** Returns the time until the next request, in mean gaps. `u` is a uniform draw. */
export function drawGap(block: Block, u: number): number {
  const carried = block.requests === 0 ? block.gaps : 0
  if (block.requests === 0) Object.assign(block, { requests: BLOCK_REQUESTS, gaps: BLOCK_REQUESTS })
  // The earliest of the remaining requests.
  const gap = block.gaps * (1 - exp(ln(1 - u) / block.requests--))
  block.gaps -= gap
  return carried + gap
}
