// Tells an outage of the whole service from a period in which some clients were stuck and the others had nothing to ask.

import type { Operation, WorldView } from '../../engine/observer.ts'
import type { ClientOutage, RunOutcome } from './outcome.ts'
import { type IsAnswer, isDeclinedLocally, requestStatus } from './requests.ts'
import { findLongest, findLongestWait } from './stalls.ts'
import { measureTraffic } from './traffic.ts'

/** A request that succeeds in time counts as held up if it waits through this share of the outage. */
const MIN_WAIT_SHARE = 1 / 3
/** Clients never send at the same moment, so their outages always differ a little from the shared one. */
const MIN_EXTRA_MS = 500

export function findOutageScope(
  { longestOutageAtMs, longestOutageMs }: Pick<RunOutcome, 'longestOutageAtMs' | 'longestOutageMs'>,
  { history, nowUs }: Pick<WorldView, 'history' | 'nowUs'>,
  timeoutUs: number,
  isAnswer?: IsAnswer,
): Pick<RunOutcome, 'longestOutageClients' | 'recoveredAtMs' | 'clientOutage'> {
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
  const [worst] = [...new Set(history.map(({ client }) => client))]
    .map((client) =>
      measureClient(
        history.filter((each) => each.client === client),
        isPartial ? fromUs + lengthUs : null,
        nowUs,
        timeoutUs,
        isAnswer,
      ),
    )
    .sort((a, b) => b.durationMs - a.durationMs)
  const isHidden = worst!.durationMs > longestOutageMs! + (isPartial ? 0 : MIN_EXTRA_MS)
  return {
    recoveredAtMs: findNextAnswerMs(history, fromUs, isAnswer),
    ...(isPartial && { longestOutageClients: clients }),
    ...(isHidden && { clientOutage: worst! }),
  }
}

/** Another client's answer at `sharedEndUs` ends the shared outage, but not this client's wait. */
function measureClient(
  own: readonly Operation[],
  sharedEndUs: number | null,
  nowUs: number,
  timeoutUs: number,
  isAnswer?: IsAnswer,
): ClientOutage {
  const traffic = measureTraffic(own, nowUs, timeoutUs, isAnswer)
  const { longestOutageUs, outageFromUs, silences } = traffic
  const { fromUs, untilUs } = findLongest([
    { fromUs: outageFromUs, untilUs: outageFromUs + longestOutageUs },
    // Without stalls or faults, this finds only a wait of a second or more by a client that has been harmed.
    findLongestWait(traffic, [], []),
    ...silences.filter(
      (each) => sharedEndUs !== null && each.fromUs < sharedEndUs && sharedEndUs <= each.untilUs,
    ),
  ])
  return {
    client: own[0]!.client,
    atMs: fromUs / 1000,
    durationMs: (untilUs - fromUs) / 1000,
    recoveredAtMs: findNextAnswerMs(own, fromUs, isAnswer),
  }
}

function findNextAnswerMs(
  history: readonly Operation[],
  afterUs: number,
  isAnswer?: IsAnswer,
): number | null {
  const us = history
    .filter((each) => requestStatus(each, isAnswer) === 'answered' && each.completedUs! > afterUs)
    .filter((each) => !isDeclinedLocally(each))
    .reduce((first, each) => Math.min(first, each.completedUs!), Number.POSITIVE_INFINITY)
  return Number.isFinite(us) ? us / 1000 : null
}
