// Explains a coordinator's timeout by the faults that first kept its participants from replying.

import {
  type AccountView,
  canTalk,
  faultsDuring,
  hasFault,
  joinWithAnd,
  type NodeId,
  unavailabilityReason,
} from '../../../src/kit/index.ts'
import type { Setback } from '../observer/setbacks.ts'
import type { TransactionsSystem } from '../system.ts'
import { describeSlowness } from '../view/blockers.ts'
import { describeTooSlowLink } from './slowLinks.ts'

type View = AccountView<TransactionsSystem>

interface Absence {
  readonly site: NodeId
  readonly state: string
  readonly sinceUs: number
}

/** The first outage of each silent participant during a wait, oldest first. */
export function listAbsences(
  { coordinator, silent, phase, askedUs, atUs }: Setback,
  view: View,
): readonly Absence[] {
  const { workOrder, latencyMaxUs } = view.settings
  const asked = phase === 'works' && workOrder === 'inOrder' ? silent.slice(0, 1) : silent
  // On a lossy network, a reply that was overdue before the outage began may have been dropped instead.
  const isLossy = faultsDuring(view, askedUs).faults.some(({ command }) => command.kind === 'loss')
  const { faults } = faultsDuring(view, askedUs, isLossy ? Math.min(atUs, askedUs + 2 * latencyMaxUs) : atUs)
  const others = faults.filter((fault) => canTalk({ faults: [fault] }, coordinator, coordinator))
  return asked
    .flatMap((site) => {
      const outages = others.filter((fault) => !canTalk({ faults: [fault] }, coordinator, site))
      // A pause drops no message, so it counts only if it lasts until the next outage or the end of the wait.
      const first = outages.find(
        ({ command }, i) =>
          command.kind !== 'pause' ||
          hasFault(
            faultsDuring(view, (outages[i + 1]?.sinceUs ?? atUs) - 2 * latencyMaxUs, atUs),
            'pause',
            site,
          ),
      )
      if (first === undefined) return []
      const { sinceUs } = first
      const then = { faults: others.filter((each) => each.sinceUs <= Math.max(sinceUs, askedUs)) }
      return { site, sinceUs, state: unavailabilityReason(then, site, coordinator) }
    })
    .sort((a, b) => a.sinceUs - b.sinceUs)
}

export function describeState({ state }: Absence): string {
  return state === 'down' ? 'had crashed' : `was ${state}`
}

function describeAll(absences: readonly Absence[]): string {
  const { state } = absences[0]!
  return absences.every((each) => each.state === state)
    ? `${joinWithAnd(absences.map(({ site }) => site).sort())} were ${state}`
    : joinWithAnd(absences.map((each) => `${each.site} ${describeState(each)}`))
}

export function explainTimeout(setback: Setback, view: View): string | null {
  const { tx, coordinator, silent, phase, sentUs, askedUs, dueUs, atUs } = setback
  const absences = listAbsences(setback, view)
  const missed = absences.filter(({ sinceUs }) => sinceUs <= askedUs)
  const awaited = phase === 'votes' ? 'vote' : 'reply'
  if (missed.length > 1) return `${describeAll(missed)}, so ${coordinator} timed out and aborted ${tx}`
  for (const site of phase === 'works' && missed.length === 0 ? silent : []) {
    const link = describeTooSlowLink({ coordinator, site, sentUs, dueUs, roundTrips: 1 }, view)
    if (link !== '')
      return `${coordinator} timed out waiting for a reply from ${site}${link} and aborted ${tx}`
  }
  const effect = `${coordinator} timed out waiting for its ${awaited} and aborted ${tx}`
  const [first] = absences
  if (first?.state === 'down') return `${first.site} had crashed, so ${effect}`
  if (first && missed.length > 0 && phase === 'works')
    return `${first.site} was ${first.state} when its operations were sent, so ${effect}`
  const past = faultsDuring(view, sentUs, atUs)
  if (!canTalk(past, coordinator, coordinator)) return null
  if (first) return `${first.site} was ${first.state}, and ${effect}`
  const slowness = describeSlowness(past, [coordinator, ...silent])
  if (slowness === '' || silent.length === 0 || past.faults.some(({ command }) => command.kind === 'loss'))
    return null
  return `${coordinator} timed out waiting for a ${awaited} from ${joinWithAnd(silent)}${slowness} and aborted ${tx}`
}
