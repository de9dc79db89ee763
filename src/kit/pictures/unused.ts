// Leaves the nodes and card parts that a lesson or a question does not need out of its picture.

import type { NodePicture } from './picture.ts'

export interface Unused {
  /** Nodes that play no part. They still run, but are drawn only in the sandbox or if they fail. */
  readonly unusedNodes?: readonly string[]
  /** The titles of card parts that are not explained, such as "lease". They are drawn only in the sandbox. */
  readonly unusedParts?: readonly string[]
}

export function withoutUnused(
  node: NodePicture,
  { unusedNodes = [], unusedParts = [] }: Unused,
): NodePicture {
  if (unusedNodes.length + unusedParts.length === 0) return node
  const { headline, parts, ...rest } = node
  const isHealthy = node.status === 'up' && node.badges.length === 0
  return {
    ...rest,
    ...(headline && !unusedParts.includes(headline.title) && { headline }),
    ...(parts && { parts: parts.filter(({ title }) => !unusedParts.includes(title)) }),
    ...(isHealthy && unusedNodes.includes(node.id) && { isUnused: true }),
  }
}
