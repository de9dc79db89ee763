// The totals of each kind of harm since the start of a run. Unlike findings, they do not depend on where a replay began.

import type { World } from '../../../engine/world.ts'
import type { Findings } from '../../../kit/outcome/findings.ts'
import { clientTimeoutUs } from '../../../kit/outcome/measure.ts'
import { DATA_HARMS } from '../../../kit/outcome/outcome.ts'
import { isUnknownWrite, requestStatus } from '../../../kit/outcome/requests.ts'
import { HARM_TITLES } from '../../../kit/outcome/text.ts'
import type { Sim } from '../../../kit/system/sim.ts'
import { type Total, VIOLATION } from './findings.ts'

/** Returns the totals by the topic of their lines, most severe first. */
export function measureTotals(sim: Sim, world: World, findings: Findings): ReadonlyMap<string, Total> {
  const { errors, unknown, late } = countRequests(sim, world, findings)
  const violated = new Set(world.violations.map(({ invariant }) => invariant))
  const totals = new Map([[VIOLATION, { title: 'violated guarantees', count: violated.size }]])
  for (const kind of DATA_HARMS)
    totals.set(kind, { title: HARM_TITLES[kind]!, count: findings[kind]?.count ?? 0 })
  for (const { id, title, harm } of findings.details ?? [])
    if (harm) totals.set(id, { title: harm.title ?? title, count: harm.count })
  return totals
    .set('errors', { title: 'unsuccessful requests', count: errors })
    .set('unknown', { title: 'unknown outcomes', count: unknown })
    .set('slow', { title: 'requests delayed past the timeout', count: late })
}

function countRequests(
  { isAnswer }: Sim,
  { history, settings, nowUs }: World,
  { traffic }: Findings,
): { errors: number; unknown: number; late: number } {
  if (traffic)
    return { errors: traffic.errors.count, unknown: 0, late: traffic.slow.count + traffic.overdue.count }
  const timeoutUs = clientTimeoutUs(settings)
  const counts = { errors: 0, unknown: 0, late: 0 }
  for (const operation of history) {
    if (isUnknownWrite(operation)) counts.unknown++
    const endUs = operation.completedUs ?? operation.abandonedUs ?? nowUs
    if (requestStatus(operation, isAnswer) === 'failed') counts.errors++
    else if (endUs - operation.invokedUs > timeoutUs) counts.late++
  }
  return counts
}
