// Finds the Chromium that the tests use, and lists the features they disable.
import { spawnSync } from 'node:child_process'

/** Starts faster than full Chromium, because it has no browser UI. */
export const SHELL = 'chromium-headless-shell'
const NAMES = ['chromium', 'chromium-browser', 'google-chrome-stable', 'google-chrome', SHELL]

/**
 * The omnibox popup takes as long to load as the lab, in every window. Only the last --disable-features flag applies,
 * so Playwright's own list is repeated here.
 */
export const PLAIN_WINDOW = `--disable-features=${[
  'WebUIOmniboxPopup',
  'WebUIOmniboxAimPopup',
  'SpareRendererForSitePerProcess',
  // With these two off, a page load reuses the frame and the compiled scripts, and takes a fifth less CPU time.
  'RenderDocument',
  'ScriptStreaming',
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

/**
 * Returns null if none is on the PATH; Playwright then uses its own download.
 * @param {string[]} preferred
 */
export function installedChromium(...preferred) {
  for (const name of [...preferred, ...NAMES]) {
    const { status, stdout } = spawnSync('which', [name], { encoding: 'utf8' })
    if (status === 0) return stdout.trim()
  }
  return null
}
