// Classifies how a run ended, based on whether the success rate has recovered.

import type { Sim } from '../../../src/kit/index.ts'
import { S } from '../../../src/kit/util/time.ts'
import { gaugeOffsetsOf, usersBetween } from '../measure/gauges.ts'

export const ending: NonNullable<Sim['ending']> = {
  afterUs: 30 * S,
  overUs: 3 * S,
  titleOf(before, now, nodes) {
    const all = gaugeOffsetsOf(nodes).users.map(({ at }) => usersBetween(before, now, at))
    const inTime = all.reduce((sum, one) => sum + one.inTime, 0)
    const over = inTime + all.reduce((sum, one) => sum + one.failed, 0)
    if (over === 0) return 'no traffic'
    if (inTime >= 0.95 * over) return 'nearly all requests succeed'
    return inTime < 0.05 * over ? 'nearly all requests fail' : 'some requests fail'
  },
}
