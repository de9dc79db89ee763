// A system's settings come from their specs. sims/leases/system.test-d.ts checks their types.

import { expect, test } from 'vitest'
import { commonSetting } from '../../../src/kit/system/commonSettings.ts'
import { defaultsOf, defineSettings } from '../../../src/kit/system/settings.ts'

test('the specs give each setting its default', () => {
  const choices = [
    { value: 'sync', title: '' },
    { value: 'async', title: '' },
  ] as const
  const specs = defineSettings([
    { key: 'mode', title: '', help: '', type: 'choice', choices, default: 'sync' },
    { key: 'hints', title: '', help: '', type: 'switch', default: true },
    commonSetting('clientRetries', { default: 3 }),
  ])
  expect(defaultsOf(specs)).toEqual({ mode: 'sync', hints: true, clientRetries: 3 })
})
