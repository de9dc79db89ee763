// Every table of measured figures in its short form: each figure within what it may be off, and the first of them the same
// when they are measured again.

import { describe, expect, test } from 'vitest'
import { TABLES } from '../../src/app/systems.ts'
import { isWithinTolerance } from '../../src/kit/metrics/table.ts'
import { tries } from '../effort.ts'

describe.each(Object.entries(TABLES))('%s', (id, load) => {
  test('its figures are what is published', async () => {
    const table = await load()
    expect(table.id).toBe(id)
    const rows = [...table.rows('short')]
    expect(rows.length).toBeGreaterThan(3)
    expect(rows.filter((row) => !isWithinTolerance(row))).toEqual([])
    const again = table.rows('short')[Symbol.iterator]()
    for (const row of rows.slice(0, tries(3))) expect(again.next().value).toEqual(row)
  }, 60_000)
})
