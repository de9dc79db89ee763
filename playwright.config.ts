// Browser tests run against a copy of the built page on a static server. Set PORT to run two suites on one machine.

import { defineConfig } from '@playwright/test'
import { installedChromium, PLAIN_WINDOW, SHELL } from './tests/e2e/chromium.js'
import { IS_LONG, IS_NIGHTLY } from './tests/effort.ts'

const executablePath = installedChromium(SHELL)
const PORT = Number(process.env.PORT ?? 4173)
const FOLDER = `dist/under-test-${PORT}`
// Read by the specs that start their own server.
process.env.PAGE_FOLDER = FOLDER

const V8_FLAGS = [
  // Most pages live for a second or two, too short to benefit from early JIT compilation.
  '--invocation-count-for-maglev=4000',
  '--invocation-count-for-turbofan=60000',
  // The workers leave no core free for the collector's threads.
  '--single-threaded-gc',
  '--min-semi-space-size=16',
]

/** `npm test` covers the main paths, and LONG=1 all but the slowest tests. A spec that the command line names runs whole. */
function selectTests(): { grep?: RegExp; grepInvert?: RegExp } {
  if (IS_NIGHTLY || process.argv.some((arg) => arg.includes('.spec'))) return {}
  return IS_LONG ? { grepInvert: /@nightly/ } : { grep: /@main/ }
}

export default defineConfig({
  testDir: 'tests/e2e',
  outputDir: `test-results/${PORT}`,
  ...selectTests(),
  timeout: 60_000,
  // Retries would hide races.
  retries: 0,
  // The gallery loads every system, which takes a busy machine more than the default of five seconds.
  expect: { timeout: 15_000 },
  workers: 2,
  fullyParallel: true,
  reporter: [['list']],
  use: {
    actionTimeout: 10_000,
    // Specs that test animation turn it back on.
    contextOptions: { reducedMotion: 'reduce' },
    baseURL: `http://localhost:${PORT}`,
    // Tests cannot intercept a service worker's requests. Only the offline spec enables it.
    serviceWorkers: 'block',
    // Creating a context takes as long as opening the lab, so each worker resets and reuses one.
    reuseContext: true,
    launchOptions: {
      ...(executablePath === null ? {} : { executablePath }),
      args: [
        '--no-sandbox',
        PLAIN_WINDOW,
        '--disable-gpu',
        // Gives the headless shell the same text metrics as desktop Chromium.
        '--font-render-hinting=none',
        `--js-flags=${V8_FLAGS.join(' ')}`,
        '--disable-quic',
        '--no-first-run',
        '--disable-background-networking',
        '--disable-component-update',
        '--disable-sync',
        // Chromium throttles rapid navigation.
        '--disable-ipc-flooding-protection',
      ],
    },
  },
  webServer: {
    command: `node dev/fresh.js && node tests/e2e/host.ts ${FOLDER} ${PORT}`,
    port: PORT,
    reuseExistingServer: false,
    timeout: 300_000,
  },
})
