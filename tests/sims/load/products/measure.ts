// Small designs around one product, named `it`, and what their users experience.

import { between } from '../../../../src/kit/chaos/partitions.ts'
import type { Fault } from '../compile/running.ts'
import { run } from '../model/requestFlows/running.ts'
import { S } from '../running.ts'

type Run = ReturnType<typeof run>

const STEP_US = S / 10

export const stored = (type: string, workload: string): string =>
  `it: ${type}; flow f from users [${workload}] { users -> it }`

export const balanced = (type: string, workload: string, servers = ''): string =>
  `it: ${type}; api: service * 4 ${servers}; flow f from users [${workload}] { users -> it -> api }`

export const cut = (second: number, one: string[], other: string[]): Fault => [
  second,
  { kind: 'cut', name: 'partition', links: between(one, other) },
]

export const failedShare = ({ outcome: { failed, succeeded } }: Run): number => failed / (failed + succeeded)

export const p50Ms = ({ outcome }: Run): number => outcome.p50Ms!

/** The time from the first failed request to the last, in a run of this length. */
export function outageS(design: string, seconds: number, faults: readonly Fault[]): number {
  const { world, node } = run(design, 0, faults)
  const failingUs: number[] = []
  for (let failed = 0; world.nowUs < seconds * S;) {
    world.advanceTo(world.nowUs + STEP_US)
    const total = (node('users').state.memory as { failed: number }).failed
    if (total > failed) failingUs.push(world.nowUs)
    failed = total
  }
  return failingUs.length === 0 ? 0 : (failingUs.at(-1)! - failingUs[0]! + STEP_US) / S
}
