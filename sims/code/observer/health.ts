// Decides when the cluster is healthy enough for a deadline to apply. In any doubt, the deadline does not apply.

import { isCut, isDisconnected, majoritySize, type NodeView, type WorldView } from '../../../src/kit/index.ts'

const CLEAN_FAULTS = ['crash', 'pause', 'cut']

export const secondsText = (us: number): string => `${Math.floor(us / 100_000) / 10} s`

export const listServers = ({ nodes }: WorldView): NodeView[] =>
  nodes.filter(({ process }) => process === 'node')

const listRunning = (world: WorldView): string[] =>
  listServers(world).flatMap(({ id, up, paused }) => (up && !paused ? id : []))

/** True if no fault has started or ended since `us`, and each node and link either works fully or not at all. */
export function isSteadySince({ disturbedUs, faults, held = [] }: WorldView, us: number): boolean {
  return (
    disturbedUs <= us &&
    held.length === 0 &&
    faults.every(({ command }) => CLEAN_FAULTS.includes(command.kind))
  )
}

/** True if there has been no fault since `us`, which may be before the start of the run. */
export function isHealthySince(world: WorldView, us: number): boolean {
  return world.faults.length === 0 && isSteadySince(world, Math.max(0, us))
}

export function canReach(world: WorldView, client: string, node: string): boolean {
  return listRunning(world).includes(node) && !isDisconnected(world, client, node)
}

/** The running nodes that are linked to this one in either direction, directly or through others. */
export function listSide(world: WorldView, node: string): string[] {
  const running = listRunning(world)
  const side = new Set([node])
  for (const a of side) for (const b of running) if (!isCut(world, a, b) || !isCut(world, b, a)) side.add(b)
  return running.filter((id) => side.has(id))
}

export function isMajority(world: WorldView, side: readonly string[]): boolean {
  return side.length >= majoritySize(listServers(world).length)
}

/** The node's side, if since `us` it has been a fully connected majority that no other node can disrupt. */
export function findStableMajority(world: WorldView, node: string, us: number): string[] | null {
  if (!isSteadySince(world, us)) return null
  const side = listSide(world, node)
  const isConnected = side.every((a) => side.every((b) => !isCut(world, a, b)))
  return side.includes(node) && isConnected && isMajority(world, side) ? side : null
}

export function describeHealth({ disturbedUs, nowUs }: WorldView): string {
  return disturbedUs === 0
    ? 'in a run without faults'
    : `${secondsText(nowUs - disturbedUs)} after the last fault`
}
