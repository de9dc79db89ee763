// Explains why a 3PC participant committed or aborted a transaction without its coordinator.

import { formatSeconds } from '../../../src/kit/index.ts'
import type { Takeover } from '../observer/ledger.ts'
import type { Outcome } from '../protocol/state.ts'
import type { PictureView } from '../system.ts'
import { isRecent } from './damage.ts'
import { nodeName, type Site } from './siteState.ts'

/**
 * Explains the last time that this participant took over from the coordinator. The text is shown while the takeover is
 * recent, or while the participant's last log record is the resulting commit or abort.
 */
export function explainTakeover(site: Site, { truth, nowUs }: PictureView): string | undefined {
  const takeover = truth.ledger.takeovers[site.node.id]
  if (takeover === undefined) return undefined
  const { tx, coordinator, atUs } = takeover
  const outcome = truth.fates[tx]?.ended[site.node.id]
  if (outcome === undefined || !(isRecent(atUs, nowUs) || site.recent[0]?.record.tx === tx)) return undefined
  const grounds = describeGrounds(site, takeover, outcome)
  const verb = outcome === 'commit' ? 'committed' : 'aborted'
  return (
    grounds &&
    `${nodeName(site, site.node.id)} timed out on ${nodeName(site, coordinator)} at ${formatSeconds(atUs)}, took over ${tx} and ${verb} it: ${grounds}`
  )
}

/**
 * Explains why a 3PC participant that took over from the coordinator chose this outcome. Returns undefined if the
 * outcome does not follow from what the participant knew, for example because the coordinator replied after all.
 */
function describeGrounds(
  site: Site,
  { coordinator, preCommitAt, standings }: Takeover,
  outcome: Outcome,
): string | undefined {
  const peers = Object.keys(standings)
  const finished = peers.find((peer) => standings[peer] === outcome)
  if (finished !== undefined) return `${nodeName(site, finished)} had already done so`
  if (preCommitAt !== undefined)
    return outcome === 'commit'
      ? `${nodeName(site, preCommitAt)} had received ${nodeName(site, coordinator)}’s pre-commit, which means that all voted yes`
      : undefined
  if (outcome === 'commit') return undefined
  return `it had no pre-commit, and ${peers.length === 0 ? 'no peer answered' : 'no peer that answered had one'}`
}
