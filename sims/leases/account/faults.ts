// Names the faults that block or slow an exchange between two nodes, and the one that let a lease expire.

import {
  type AccountEvent,
  type AccountView,
  canTalk,
  dropsOnlyReplies,
  faultsDuring,
  haltedStatusOf,
  hasFault,
  hasLinkBetween,
  isCut,
  joinWithAnd,
  meanRoundTripUs,
  milliseconds,
  type NodeId,
  nodesRunning,
} from '../../../src/kit/index.ts'
import type { LeasesSystem } from '../system.ts'

type View = AccountView<LeasesSystem>
type Faults = Pick<View, 'faults'>

/** Says what stops `from` from getting a reply from `to`. */
export function describeBlock(at: Faults, from: NodeId, to: NodeId): string | null {
  if (canTalk(at, from, to)) return null
  const halted = [from, to].find((id) => haltedStatusOf(at, id) !== null)
  if (halted !== undefined) return `${halted} was ${haltedStatusOf(at, halted)}`
  return isCut(at, to, from) && !isCut(at, from, to)
    ? `${to}’s replies could not reach ${from}`
    : `${from} could not reach ${to}`
}

/** Lists what slows an exchange between two nodes. Only `to` uses its disk. */
export function describeSlowness({ faults }: Faults, from: NodeId, to: NodeId): string | null {
  const causes = faults.flatMap(({ command }) => {
    if (command.kind === 'slow' && [from, to].includes(command.node)) return `${command.node} was slow`
    if (command.kind === 'slowDisk' && command.node === to) return `${to}’s disk was slow`
    if (command.kind !== 'latency' && command.kind !== 'loss' && command.kind !== 'reorder') return []
    const { kind, links } = command
    if (!hasLinkBetween(links, from, to)) return []
    if (kind !== 'latency') return `the network was ${kind === 'loss' ? 'dropping' : 'reordering'} messages`
    return links === 'all' ? 'the network was slow' : `the link between ${from} and ${to} was slow`
  })
  return causes.length === 0 ? null : joinWithAnd([...new Set(causes)])
}

/** Without renewals, no job can finish once its read takes longer than the lease. */
export function explainSlowRead(view: View, worker: NodeId): Pick<AccountEvent, 'mechanism'> {
  const { renews, ttlUs } = view.settings
  const readUs = meanRoundTripUs(view, worker, nodesRunning(view.nodes, 'storage')[0]!.id)
  if (renews || readUs <= ttlUs) return {}
  return {
    mechanism: `Reading the file takes a round trip of ${milliseconds(readUs)} ms, which is longer than the ${milliseconds(ttlUs)} ms lease.`,
  }
}

/** When the lease term that ends now began: at the grant, or one TTL ago if it was renewed. */
function findTermStartUs({ nowUs, settings, truth }: View, worker: NodeId): number {
  return Math.max(nowUs - settings.ttlUs, truth.grants.findLast((each) => each.worker === worker)?.atUs ?? 0)
}

/** The forward jump of the lock server's wall clock during the worker's current lease term. */
function findJump(view: View, worker: NodeId, lock: NodeId): View['faults'][number] | undefined {
  const { nowUs, settings } = view
  const startUs = findTermStartUs(view, worker)
  return faultsDuring(view, startUs, nowUs).faults.find(
    ({ command, sinceUs }) =>
      settings.clock === 'wall' &&
      command.kind === 'clock' &&
      command.node === lock &&
      command.offsetUs > 0 &&
      sinceUs > startUs,
  )
}

/** A jump of a whole TTL ends a lease at once, but no timer of the lock server fires for that. */
export function explainLateNotice(view: View, worker: NodeId, lock: NodeId): Pick<AccountEvent, 'mechanism'> {
  const { command, sinceUs = 0 } = findJump(view, worker, lock) ?? {}
  if (command?.kind !== 'clock' || command.offsetUs < view.settings.ttlUs) return {}
  return {
    mechanism: `The jump at ${milliseconds(sinceUs)} ms had put the lease past its deadline, which the lock server noticed only now. ${worker} had no way to know.`,
  }
}

/** Says why the worker's lease has just expired, as a suffix that may be empty. */
export function explainExpiry(view: View, worker: NodeId, lock: NodeId): string {
  const { nowUs, settings, truth } = view
  const grant = truth.grants.findLast((each) => each.worker === worker)
  const term = faultsDuring(view, findTermStartUs(view, worker), nowUs)
  if (findJump(view, worker, lock))
    return ` after ${lock}’s clock jumped ahead${grant?.isLetGo ? `. ${worker} had already sent its release` : ''}`
  if (haltedStatusOf(faultsDuring(view, nowUs - 1), lock) === 'paused')
    return `: ${lock} had been paused, and could process no renewal or release`
  if (grant?.isLetGo && grant.token === truth.expiredToken)
    return ', because its release had not reached the lock server'
  if (hasFault(term, 'crash', worker) && haltedStatusOf(view, worker) !== 'down')
    return `: ${worker} had forgotten it in the crash, and so neither renewed nor released it`
  if (!settings.renews) return ' (renewals are turned off)'
  // The oldest fault that blocked the last renewal. One that had ended by then, or began later, did not decide it.
  const block = faultsDuring(view, nowUs - settings.ttlUs / 3)
    .faults.map((fault) => ({ faults: [fault] }))
    .find((each) => !canTalk(each, worker, lock) && !dropsOnlyReplies(each, worker, lock))
  const cause = describeBlock(block ?? term, worker, lock) ?? describeSlowness(term, worker, lock)
  return cause === null ? '' : `: ${cause}, and no renewal came in time`
}
