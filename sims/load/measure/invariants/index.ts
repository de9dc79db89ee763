// Checks the domain invariants of a run's actions against its history.

import { type Detail, firstWhere, incidentsAt, pluralize } from '../../../../src/kit/index.ts'
import { GRACE_US } from '../../model/actions/population.ts'
import { numberOf } from '../../model/actions/request.ts'
import { listFlows } from '../../model/users/flows.ts'
import type { NodeView } from '../../system.ts'
import { misorderedMessages, undeliveredMessages, wrongPresence } from './chat.ts'
import { doubleAssignments, falseDeclines, falseSellOuts, lostUpdates, oversold } from './claims.ts'
import { brokenCodes } from './codes.ts'
import { staleFeeds } from './feeds.ts'
import { type History, listRequests, type Recorded } from './history.ts'
import type { Evidence, Violation } from './invariant.ts'
import { doubleCharges, missingCharges, stuckPayments, unrecordedCharges } from './payments.ts'
import { missingResults } from './results.ts'
import { listSteps } from './steps.ts'

export const INVARIANTS = {
  lostUpdates,
  oversold,
  falseSellOuts,
  doubleAssignments,
  falseDeclines,
  missingResults,
  brokenCodes,
  misorderedMessages,
  undeliveredMessages,
  wrongPresence,
  doubleCharges,
  missingCharges,
  unrecordedCharges,
  stuckPayments,
  staleFeeds,
}

export type InvariantId = keyof typeof INVARIANTS

export function gatherEvidence({ pages, latest }: History, nowUs: number, extraUs = 0): Evidence {
  const events = ([] as Recorded[]).concat(...pages, latest)
  const requests = listRequests(events)
  return {
    events,
    requestsOf: (...actions) => requests.filter(({ action }) => actions.includes(action)),
    deadlineFor({ atUs: startUs }) {
      const atUs = startUs + GRACE_US + extraUs
      const last = events[firstWhere(events.length, (i) => events[i]!.atUs > atUs) - 1]!
      return atUs < nowUs ? { row: last.row, atUs: atUs + 1 } : undefined
    },
  }
}

export function listViolations(id: InvariantId, evidence: Evidence): Violation[] {
  return INVARIANTS[id].check(evidence).sort((a, b) => a.at.row - b.at.row)
}

function checkInvariant(id: InvariantId, evidence: Evidence, { interventionRows }: History): Detail {
  const { noun } = INVARIANTS[id]
  const violations = listViolations(id, evidence)
  const first = violations[0]?.explain()
  // An explanation is costly, and the account shows only the first violation after each action.
  const shown = new Set([0, ...interventionRows].map((row) => violations.find(({ at }) => at.row >= row)))
  const incidents = violations.map((each, i) => {
    const { row, atUs } = each.at
    // The harm's explanation describes the first violation, so it must not be shown for a later one.
    const incident = { row, atUs, ...(i > 0 && { explanation: '' }) }
    if (!shown.has(each)) return incident
    const { summary, requests } = i === 0 ? first! : each.explain()
    return { ...incident, mechanism: summary, request: numberOf(requests.at(-1)!.id) }
  })
  const harm = {
    ...incidentsAt(incidents),
    describe: (n: number) => pluralize(n, noun),
    ...(first && { explanation: first.text, steps: listSteps(first) }),
  }
  return { id, title: `${noun}s`, value: violations.length, harm }
}

export function checkInvariants(
  history: History | null,
  nodes: readonly NodeView[],
  nowUs: number,
): Detail[] {
  if (history === null) return []
  const flows = listFlows(nodes)
  const isCountImplied = flows.every(({ action, isActionImplied }) => action !== 'count' || isActionImplied)
  const evidence = { ...gatherEvidence(history, nowUs), isCountImplied }
  const actions = flows.map(({ action }) => action)
  return (Object.keys(INVARIANTS) as InvariantId[])
    .filter((id) => [INVARIANTS[id].action].flat().some((action) => actions.includes(action)))
    .map((id) => checkInvariant(id, evidence, history))
}
