// Two servers stand for election in the same term. One gets the votes, but nobody hears that it has won, and all who voted
// restart. Then the other one reaches them at last, and asks for theirs: they must not have forgotten whom they gave it.

import { alone, type Dice, mute, type Step } from '../../../src/kit/index.ts'
import type { FaultPlan, Target } from '../system.ts'
import { hasNoSpares, QUIET, roundTripUs, timeout } from './leaders.ts'

export const restartedVoters: FaultPlan = {
  settings: [{ ...QUIET, heartbeatUs: 20_000, reads: 'readIndex', preVote: false, checkQuorum: false }],
  suits: hasNoSpares,
  steps(dice, target) {
    const { servers, fromUs, untilUs } = target
    if (servers.length < 3) return []
    const { electionMaxUs, heartbeatUs } = target.settings
    const steps: Step[] = []
    // Between two elections all hear the same leader again, and are in the same term.
    const pauseUs = 2 * electionMaxUs + 4 * heartbeatUs
    for (let atUs = fromUs; atUs + pauseUs < untilUs; atUs += pauseUs)
      steps.push(...election(dice, target, atUs))
    return steps
  },
}

function election(dice: Dice, target: Target, atUs: number): readonly Step[] {
  const { servers } = target
  const first = dice.integer(0, servers.length - 1)
  const [winner, rival, ...voters] = [...servers.slice(first), ...servers.slice(0, first)]
  const { diskSyncUs, latencyMaxUs, heartbeatUs } = target.settings
  // By then its requests for votes are past the middle of their way, where a cut stops messages.
  const hasAskedUs = atUs + diskSyncUs + Math.ceil(latencyMaxUs / 2)
  const restartUs = atUs + 2 * roundTripUs(target)
  const restarts = voters.map(
    (node): Step => ({ atUs: restartUs, do: { kind: 'crash', node }, forUs: 1_000 }),
  )
  return [
    { atUs, do: { kind: 'cut', ...alone(rival!, servers) }, forUs: restartUs - atUs },
    timeout(atUs, winner!),
    timeout(atUs, rival!),
    { atUs: hasAskedUs, do: { kind: 'cut', ...mute(winner!, servers) }, forUs: 4 * heartbeatUs },
    ...restarts,
  ]
}
