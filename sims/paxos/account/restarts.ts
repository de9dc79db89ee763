// Describes what an acceptor remembers, or has forgotten, after a restart.

import {
  type AccountEvent,
  type AccountView,
  faultsAtLastCrash,
  faultsDuring,
  hasDiskWipe,
  hasFault,
  listNodes,
  type NodeId,
  nodesRunning,
  pluralize,
} from '../../../src/kit/index.ts'
import { quorumSize } from '../protocol/proposer.ts'
import type { LogRecord, System } from '../system.ts'

type View = AccountView<System>

export function describeRestart(node: NodeId, view: View): AccountEvent {
  const { nodes, truth, broken } = view
  const { log } = nodesRunning(nodes, 'acceptor').find(({ id }) => id === node)!.disk
  const forgotten = truth.forgotten[node] ?? []
  const isSafe = !truth.hasLostState && !broken?.skipsFsync
  const text =
    forgotten.length === 0
      ? describeRecovery(log)
      : `${describeLoss(log, forgotten)}${isSafe ? ' (safe: an acceptor replies only after fsync)' : ''}`
  const isUnsynced =
    broken?.skipsFsync && forgotten.length > 0 && !hasDiskWipe(faultsDuring(view, 0, view.nowUs), node)
  const mechanism = [
    isUnsynced &&
      'With the deliberate bug, acceptors reply without an fsync, so a crash can erase what they promised and accepted.',
    !isUnsynced && forgotten.length > 0 && wasIgnoringSync(node, view) && 'Its disk had ignored fsync.',
    describeExposure(forgotten, view),
  ]
    .filter(Boolean)
    .join(' ')
  return {
    topic: text,
    subject: node,
    text,
    isMinor: forgotten.length === 0,
    ...(mechanism && { mechanism }),
  }
}

function wasIgnoringSync(node: NodeId, view: View): boolean {
  const then = faultsAtLastCrash(view, node)
  return hasFault(then, 'lyingDisk', node) && !hasDiskWipe(then, node)
}

function describeRecovery(log: readonly LogRecord[]): string {
  if (log.length === 0) return 'had no promises or accepted values to recover'
  return `recovered promises${log.some(({ value }) => value !== null) ? ' and accepted values' : ''} from disk`
}

/** Newest first, but the user's registers come before those of the workload, which are r1, r2 and so on. */
function sortByInterest(records: readonly LogRecord[]): readonly LogRecord[] {
  const rank = ({ key }: LogRecord) => Number(/^r\d+$/.test(key))
  return [...records].reverse().sort((a, b) => rank(a) - rank(b))
}

function describeLoss(log: readonly LogRecord[], forgotten: readonly LogRecord[]): string {
  const start = `had lost ${log.length === 0 ? 'all' : 'some'} acceptor state and forgotten`
  const isOnDisk = ({ key, value }: LogRecord) => log.some((each) => each.key === key && each.value === value)
  const acceptances = forgotten.filter(({ value }) => value !== null)
  const accepted = sortByInterest(acceptances)
    .filter((each) => !isOnDisk(each))
    .map(({ key, value }) => `${key}=${value}`)
  const again = acceptances.at(-1)
  if (again === undefined) return `${start} promising ballot ${forgotten.at(-1)!.ballot}`
  if (accepted.length === 0)
    return `${start} ballot ${again.ballot}, but still had ${again.key}=${again.value} from an earlier ballot`
  const others = new Set(accepted).size - 1
  return `${start} accepting ${accepted[0]}${others > 0 ? ` and ${pluralize(others, 'other value')}` : ''}`
}

/** Warns of forgotten values that were chosen, if a whole quorum of acceptors now lacks them. */
function describeExposure(forgotten: readonly LogRecord[], view: View): string | null {
  const acceptors = nodesRunning(view.nodes, 'acceptor')
  for (const { key, value } of sortByInterest(forgotten)) {
    if (view.truth.registers[key]?.chosen[0] !== value) continue
    const lacking = acceptors.filter(
      ({ disk }) => !disk.log.some((each) => each.key === key && each.value === value),
    )
    if (lacking.length >= quorumSize(acceptors.length, view.broken ?? {}))
      return `${key}=${value} had been chosen, but ${listNodes(lacking.map(({ id }) => id))} now had no record of it, so a quorum could miss it.`
  }
  return null
}
