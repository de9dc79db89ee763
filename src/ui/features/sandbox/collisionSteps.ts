// Lays out the steps of a broken invariant in lanes, and moves between them.

import type { Harm } from '../../../kit/outcome/outcome.ts'
import type { AccountLine } from '../../../lab/explain/account/picture.ts'
import type { Workspace } from '../../state/workspace.ts'

export interface CollisionStep extends Pick<AccountLine, 'row' | 'atUs' | 'text'> {
  /** Null for a line that belongs to neither request, such as a crash. */
  readonly request: number | null
}

/** Adds the faults that struck in between, and the violation itself if it came after the last step. */
export function listCollisionSteps(
  { steps = [], event, atMs }: Harm,
  faults: readonly AccountLine[],
): CollisionStep[] {
  const own = steps.map(({ event, atMs, ...step }) => ({ ...step, row: event - 1, atUs: atMs * 1000 }))
  const violation = { row: event - 1, atUs: atMs * 1000, text: 'The violation becomes visible to users' }
  const others = [
    ...faults.filter(({ row }) => row > own[0]!.row && row < violation.row),
    ...(own.some(({ row }) => row === violation.row) ? [] : [violation]),
  ]
  return [...own, ...others.map((line) => ({ ...line, request: null }))].sort((a, b) => a.row - b.row)
}

export function findNeighbor(
  steps: readonly CollisionStep[],
  row: number,
  by: 1 | -1,
): CollisionStep | undefined {
  return by === 1 ? steps.find((step) => step.row > row) : steps.findLast((step) => step.row < row)
}

export async function stepThroughCollision(
  { lab, player }: Workspace,
  steps: readonly CollisionStep[],
  by: 1 | -1,
): Promise<void> {
  player.pause()
  await lab.settled()
  const step = findNeighbor(steps, lab.getState().frame.row, by)
  if (step) player.seek({ row: step.row })
}
