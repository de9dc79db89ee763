// Checks the multi-leader guarantees after every event, and reports the outcome of the run.

import * as kit from '../../../src/kit/index.ts'
import { formatMoney } from '../protocol/text.ts'
import type { System } from '../system.ts'
import { observeClient } from './clients.ts'
import { describeResurrections } from './data.ts'
import { observeRegion } from './regions.ts'
import { startTruth, type Truth } from './truth.ts'

export const observer: kit.Observer<Truth, System> = {
  start: startTruth,
  after(truth, world, index, report) {
    const node = world.nodes[index]!
    if (node.process === 'client') observeClient({ truth, world, report }, node)
    else observeRegion({ truth, world, report }, node)
  },
}

export function outcome(view: kit.OutcomeView<Truth, System>): kit.Findings {
  const { conflictingReads, duplicateWrites, resurrections, overdrafts, lowestBalance } = view.truth
  const returned = describeResurrections(resurrections.count)
  const howOften = overdrafts.count > 1 ? `${overdrafts.count} times, by up to` : 'by'
  const overdrawn = `Account overdrawn ${howOften} ${formatMoney(-lowestBalance)}${view.truth.balance >= 0 ? ' (no longer overdrawn)' : ''}`
  return {
    ...kit.countWrongAnswers(view),
    conflictingReads,
    duplicateWrites,
    details: [
      kit.harmfulDetail('resurrectedItems', 'resurrected items', resurrections, returned),
      kit.harmfulDetail('overdrafts', 'overdrafts', overdrafts, overdrawn),
    ],
  }
}
