// Explains how a particular write was lost, or how a particular read came to be stale.

import {
  type AccountView,
  ALL_COPIES_LOST,
  haltedStatusOf,
  joinWithAnd,
  milliseconds,
  nodesRunning,
  type WrongOperation,
} from '../../../src/kit/index.ts'
import { isLastWriteWins } from '../protocol/resolution.ts'
import { formatTask } from '../protocol/text.ts'
import { hasSeen, regionOf, type Write } from '../protocol/writes.ts'
import type { System } from '../system.ts'

type View = AccountView<System>

export function explainHarm(topic: string, row: number, view: View): string | null {
  const word = topic === 'staleReads' ? 'stale' : topic === 'lostWrites' ? 'lost' : null
  const wrong = view.truth.wrong.find((each) => each.incident.row === row && each.word === word)
  if (wrong === undefined) return null
  return word === 'stale' ? explainStaleRead(wrong, view) : explainLoss(wrong, view)
}

function nameOf(write: Write): string {
  return write.op === 'write' ? formatTask(write) : `“${formatTask(write)}”`
}

function writesIn({ truth }: View): readonly Write[] {
  return truth.lineage.flatMap((each) => (each ? [each.write] : []))
}

function explainStaleRead({ operation, incident }: WrongOperation, view: View): string | null {
  const { client } = view.history[operation]!
  const region = nodesRunning(view.nodes, 'client').find(({ id }) => id === client)?.memory?.region
  if (region === undefined) return null
  const record = view.truth.missedWrites.find(({ read }) => read === operation)
  if (record === undefined) return null
  const { missed, wasCut } = record
  const source = regionOf(missed)
  if (source === region)
    return `${region} answered ${client} without ${nameOf(missed)}, which it had lost with its disk.`
  const answer = `${region} answered ${client} before it had ${nameOf(missed)} from ${source}`
  const then = { faults: view.faults.filter(({ sinceUs }) => sinceUs <= incident.atUs) }
  if (wasCut) return `${answer}, because the link between them was cut.`
  const halt = haltedStatusOf(then, source)
  if (halt !== null) return `${answer}, which was ${halt}.`
  const ageUs = incident.atUs - view.history[missed.id]!.completedUs!
  const repair = view.broken?.noAntiEntropy ? ' Without anti-entropy, a missed write is never resent.' : ''
  return `${answer}, which had acknowledged that write ${milliseconds(ageUs)} ms earlier.${repair}`
}

function explainLoss({ operation, incident }: WrongOperation, view: View): string | null {
  const lost = view.truth.lineage[operation]!.write
  const { resolution } = view.settings
  const accepted = `${regionOf(lost)} accepted ${nameOf(lost)}`
  if (incident.explanation === ALL_COPIES_LOST)
    return `${accepted} and lost it before any other region kept a copy.`
  if (!isLastWriteWins(resolution)) return null
  const stampOf = (write: Write) => (resolution === 'wallClock' ? write.wallUs : write.lamport)
  const rivals = writesIn(view).filter(
    (write) =>
      write.key === lost.key &&
      view.history[write.id]!.invokedRow < incident.row &&
      !hasSeen(write.vector, lost) &&
      stampOf(write) >= stampOf(lost),
  )
  const older = rivals.findLast((write) => hasSeen(lost.vector, write))
  if (older !== undefined)
    return `${accepted} after ${nameOf(older)} from ${regionOf(older)}, but gave it a lower timestamp.${describeSkew(lost, older, view)}`
  const rival = rivals.find((write) => stampOf(write) > stampOf(lost)) ?? rivals[0]
  if (rival === undefined) return null
  return `${accepted} and ${regionOf(rival)} accepted ${nameOf(rival)}, each without seeing the other write.${describeSkew(lost, rival, view)}`
}

/** Returns a sentence, with a leading space, about a clock offset that favored the winner. Empty if there was none. */
function describeSkew(lost: Write, winner: Write, { faults, history, settings }: View): string {
  if (settings.resolution !== 'wallClock' || regionOf(lost) === regionOf(winner)) return ''
  const skews = [lost, winner].flatMap((write) =>
    faults.flatMap(({ command, sinceUs }) => {
      if (command.kind !== 'clock' || command.node !== regionOf(write) || command.driftPpm !== 0) return []
      const { offsetUs } = command
      if (sinceUs > history[write.id]!.invokedUs || (write === lost ? offsetUs >= 0 : offsetUs <= 0))
        return []
      return `${command.node}’s clock was ${milliseconds(Math.abs(offsetUs))} ms ${offsetUs < 0 ? 'behind' : 'ahead'}`
    }),
  )
  if (skews.length === 0) return ''
  const stamps = `${milliseconds(lost.wallUs)} ms against ${milliseconds(winner.wallUs)} ms`
  return ` ${joinWithAnd(skews)}, and ${nameOf(lost)} lost with a timestamp of ${stamps}.`
}
