// The settings of every exercise. Grading always uses the defaults.

import { commonSetting, MS, type Settings } from '../../src/kit/index.ts'

const LATENCY_US = { min: 10 * MS, max: 20 * MS }
const SYNC_US = 2 * MS
export const TIMEOUT_US = 500 * MS

export const TIMING_TEXT = `A message normally takes ${LATENCY_US.min / MS} to ${LATENCY_US.max / MS} ms. A client sends each request once, and waits ${TIMEOUT_US / MS} ms for the reply.`

export const settings = [
  commonSetting('latencyMinUs', { default: LATENCY_US.min }),
  commonSetting('latencyMaxUs', { default: LATENCY_US.max }),
  commonSetting('diskSyncUs', { default: SYNC_US }),
  commonSetting('workloadEveryUs'),
]

export function explainWaivedDeadline({ latencyMinUs, latencyMaxUs, diskSyncUs }: Settings): string | null {
  const isSlow =
    Math.max(Number(latencyMinUs), Number(latencyMaxUs)) > LATENCY_US.max || Number(diskSyncUs) > SYNC_US
  return isSlow ? 'the network or the disks are slower than the exercise assumes' : null
}
