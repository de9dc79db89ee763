// On paper a moment is one page: the stage, its caption and its link.

import { expect, openLab, test } from './page.ts'

const SIZES = [
  { width: 1366, height: 657 },
  { width: 390, height: 800 },
]

for (const size of SIZES)
  test(`a moment is printed on one page, from a window ${size.width} wide`, async ({ page }) => {
    await page.setViewportSize(size)
    await page.emulateMedia({ colorScheme: 'dark' })
    await openLab(page, '#/raft/two-leaders?dice=2&t=900ms')
    await page.evaluate(() => {
      addEventListener('beforeprint', () => {
        const shown = ['.area-stage', '.lesson-caption [role=status]', '.printed'].map(
          (part) => document.querySelector(part)?.textContent,
        )
        Object.assign(window, { shown })
      })
    })
    const pages = (await page.pdf({ preferCSSPageSize: true })).toString('latin1').match(/\/Type\s*\/Page\b/g)
    expect(pages).toHaveLength(1)
    const shown = await page.evaluate(() => (window as unknown as { shown: readonly string[] }).shown)
    expect(shown).toEqual([
      expect.stringContaining('n1'),
      expect.stringMatching(/\.$/),
      expect.stringMatching(/#\/raft\/two-leaders\?dice=2&t=900ms/),
    ])
    await expect(page.locator('.printed')).toHaveCount(0)
  })
