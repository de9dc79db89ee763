// Browser settings: a large default font and forced dark mode.

import { installedChromium, PLAIN_WINDOW, SHELL } from './chromium.js'
import { expect, openLab, test } from './page.ts'

const executablePath = installedChromium(SHELL)
const args = [
  '--no-sandbox',
  PLAIN_WINDOW,
  '--blink-settings=defaultFontSize=24,forceDarkModeEnabled=true',
  '--enable-features=WebContentsForceDark',
]
test.use({
  launchOptions: { args, ...(executablePath !== null && { executablePath }) },
  viewport: { width: 1366, height: 657 },
})

test('the main controls stay in the window', async ({ page }) => {
  await openLab(page)
  for (const name of ['Share', 'More', 'Back', 'Kill the leader'])
    await expect(page.getByRole('button', { name, exact: true })).toBeInViewport({ ratio: 1 })
  await expect(page.getByRole('switch', { name: 'Inspect' })).toBeInViewport({ ratio: 1 })
})

test('the page uses its dark theme, which the browser does not alter', async ({ page }) => {
  await openLab(page)
  const theme = () => page.evaluate(() => document.documentElement.dataset.theme)
  expect(await theme()).toBe('dark')
  await page.getByRole('button', { name: 'More', exact: true }).click()
  await page.getByRole('menu').getByText('Light', { exact: true }).click()
  expect(await theme()).toBe('dark')
})
