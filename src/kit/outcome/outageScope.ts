// Tells an outage of the whole service from a period in which some clients were stuck and the others had nothing to ask.

import type { Operation, WorldView } from '../../engine/observer.ts'
import type { RunOutcome } from './outcome.ts'
import { type IsAnswer, requestStatus } from './requests.ts'
import { measureTraffic } from './traffic.ts'

/** A request that succeeds in time counts as held up if it waits through this share of the outage. */
const MIN_WAIT_SHARE = 1 / 3

export function findOutageScope(
  { longestOutageAtMs, longestOutageMs }: RunOutcome,
  { history, nowUs }: Pick<WorldView, 'history' | 'nowUs'>,
  timeoutUs: number,
  isAnswer?: IsAnswer,
): Pick<RunOutcome, 'longestOutageClients' | 'recoveredAtMs'> {
  if (longestOutageAtMs === undefined) return {}
  const [fromUs, lengthUs] = [Math.round(longestOutageAtMs * 1000), Math.round(longestOutageMs! * 1000)]
  const isHeldUp = (operation: Operation) => {
    const endUs = operation.completedUs ?? operation.abandonedUs ?? nowUs
    const overlapUs = Math.min(endUs, fromUs + lengthUs) - Math.max(operation.invokedUs, fromUs)
    const isHarmed =
      endUs - operation.invokedUs > timeoutUs || requestStatus(operation, isAnswer) === 'failed'
    return overlapUs > (isHarmed ? 0 : MIN_WAIT_SHARE * lengthUs)
  }
  const clients = [...new Set(history.filter(isHeldUp).map(({ client }) => client))].sort()
  const isPartial = clients.length > 0 && history.some(({ client }) => !clients.includes(client))
  const measure = (client: string) => {
    const own = history.filter((each) => each.client === client)
    return { client, longestOutageMs: measureTraffic(own, nowUs, timeoutUs, isAnswer).longestOutageUs / 1000 }
  }
  const answerUs = history
    .filter((each) => requestStatus(each, isAnswer) === 'answered' && each.completedUs! > fromUs)
    .reduce((first, each) => Math.min(first, each.completedUs!), Number.POSITIVE_INFINITY)
  return {
    recoveredAtMs: Number.isFinite(answerUs) ? answerUs / 1000 : null,
    ...(isPartial && { longestOutageClients: clients.map(measure) }),
  }
}
