// A lease counts on followers that do not vote while they hear their leader. Here a leader is silent for just as long as
// they wait. One of them stands for election, on a slow disk; the rest ask whether they could win, and then hear their
// leader again, whose lease now counts on them. What they asked is answered only after that, from a higher term: it must
// not free their votes.

import { alone, type Dice, mute, type Step } from '../../../src/kit/index.ts'
import type { FaultPlan, Target } from '../system.ts'
import {
  forEachLeader,
  hasNoSpares,
  type Leadership,
  QUIET,
  read,
  roundTripUs,
  timeout,
  write,
} from './leaders.ts'

export const leaseVotes: FaultPlan = {
  settings: [{ ...QUIET, heartbeatUs: 20_000, reads: 'lease', preVote: true }],
  suits: hasNoSpares,
  steps: (dice, target) => forEachLeader(dice, target, (leadership) => silence(dice, target, leadership)),
}

function silence(dice: Dice, target: Target, { leader, others, fromUs, value }: Leadership): readonly Step[] {
  const { servers, clients } = target
  const [writer, reader] = clients
  const [first, ...rest] = others
  const { electionMinUs } = target.settings
  const silentUs = fromUs + electionMinUs
  const standsUs = silentUs + electionMinUs
  const roundUs = roundTripUs(target)
  /** So many round trips after the first one stands. */
  const later = (least: number, most: number) => standsUs + dice.integer(least * roundUs, most * roundUs)
  const cutUs = later(6, 7)
  const writtenUs = later(11, 16)
  return [
    // A write makes a leader speak at once, and so does a read when its lease has run out: they last hear it now, and hear
    // it again without an entry that would make their logs longer.
    write(silentUs - roundUs, writer!, value, leader),
    { atUs: silentUs, do: { kind: 'cut', ...mute(leader, servers) }, forUs: electionMinUs + 2 * roundUs },
    timeout(silentUs + 1, first!),
    {
      atUs: standsUs - roundUs,
      do: { kind: 'slowDisk', node: first!, syncUs: 8 * roundUs },
      forUs: 6 * roundUs,
    },
    ...rest.map((id) => timeout(later(1, 2), id)),
    read(later(3, 4), reader!, leader),
    { atUs: cutUs, do: { kind: 'cut', ...alone(leader, servers) }, forUs: 2 * electionMinUs },
    write(writtenUs, writer!, value + 1, first!),
    read(writtenUs + dice.integer(2 * roundUs, 6 * roundUs), reader!, leader),
  ]
}
