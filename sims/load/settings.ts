// System-wide settings. All other options are set per component.

import { commonSetting, defineSettings, MS, type SettingsFrom } from '../../src/kit/index.ts'

export const settings = defineSettings([
  commonSetting('latencyMinUs', { default: 500 }),
  commonSetting('latencyMaxUs', { default: 1_500 }),
  commonSetting('lossProbability'),
  commonSetting('diskSyncUs'),
  {
    key: 'goalUs',
    title: 'p99 latency target',
    help: 'Shown on the latency chart, and the outcome reports a miss. It changes neither the run nor the capacity limit.',
    type: 'time',
    default: 300 * MS,
    min: 1 * MS,
    max: 60_000 * MS,
  },
  {
    key: 'recoveryUs',
    title: 'Recovery time limit',
    help: 'How soon requests must succeed again after the last fault is healed.',
    type: 'time',
    default: 30_000 * MS,
    min: 1_000 * MS,
    max: 600_000 * MS,
  },
])

export type LoadSettings = SettingsFrom<typeof settings>
