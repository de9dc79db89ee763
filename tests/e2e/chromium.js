// The Chromium of the tests: where it stands, and what it does without.
import { spawnSync } from 'node:child_process'

/** The same engine without a window around it, which would be drawn for every test. */
export const SHELL = 'chromium-headless-shell'
const NAMES = ['chromium', 'chromium-browser', 'google-chrome-stable', 'google-chrome', SHELL]

/**
 * Suggestions under the address bar are a page of the browser’s own, which takes as long to open as the lab, for every
 * window. Of several such switches only the last counts, so what Playwright turns off is named again.
 */
export const PLAIN_WINDOW = `--disable-features=${[
  'WebUIOmniboxPopup',
  'WebUIOmniboxAimPopup',
  'SpareRendererForSitePerProcess',
  'AimEnabled',
  'AvoidCorsURLLoaderRestartOnRedirect',
  'AvoidUnnecessaryBeforeUnloadCheckSync',
  'DestroyProfileOnBrowserClose',
  'HttpsFirstBalancedModeAutoEnable',
  'HttpsUpgrades',
  'LensOverlay',
  'MediaRouter',
  'NetworkTimeServiceQuerying',
  'OptimizationHints',
  'PaintHolding',
  'PreconnectToSearch',
  'ThirdPartyStoragePartitioning',
].join(',')}`

/** Null leaves the choice to Playwright. */
export function installedChromium(...preferred) {
  for (const name of [...preferred, ...NAMES]) {
    const { status, stdout } = spawnSync('which', [name], { encoding: 'utf8' })
    if (status === 0) return stdout.trim()
  }
  return null
}
