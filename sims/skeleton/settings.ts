// SKELETON: the settings that a user can configure. The type of `ctx.settings` is derived from this list.

import * as kit from '../../src/kit/index.ts'

export const settings = kit.defineSettings([
  kit.commonSetting('latencyMinUs', { default: 1_000 }),
  kit.commonSetting('latencyMaxUs', { default: 3_000 }),
  kit.commonSetting('diskSyncUs', { default: 10_000 }),
  kit.commonSetting('clientTimeoutUs', { default: 50_000, help: 'A client retries after this long.' }),
  kit.commonSetting('workloadEveryUs'),
])
