// Browser tests run against the built page, served from a folder of its own, as a static host would. Two runs on one
// machine stay apart by their ports: PORT=4174 npm run -s test:browser

import { defineConfig } from '@playwright/test'
// The systems that tests import are compiled already, for the unit tests.
import './dev/stripTypes.js'
import { installedChromium, PLAIN_WINDOW, SHELL } from './tests/e2e/chromium.js'

const executablePath = installedChromium(SHELL)
const PORT = Number(process.env.PORT ?? 4173)
const FOLDER = `dist/under-test-${PORT}`
// The tests that serve the page themselves find it here.
process.env.PAGE_FOLDER = FOLDER

export default defineConfig({
  testDir: 'tests/e2e',
  outputDir: `test-results/${PORT}`,
  timeout: 60_000,
  // A busy machine may hold a page up once. What passes only the second time is listed as flaky.
  retries: 1,
  // The gallery loads every system, which takes a busy machine more than the default of five seconds.
  expect: { timeout: 15_000 },
  workers: 2,
  fullyParallel: true,
  reporter: [['list']],
  use: {
    actionTimeout: 10_000,
    // Most tests are about what is there, not about the way to it; those of moving things ask for them.
    contextOptions: { reducedMotion: 'reduce' },
    baseURL: `http://localhost:${PORT}`,
    // What it fetches tests can neither see nor hold up; only its own test lets it be.
    serviceWorkers: 'block',
    // One window for all tests of a worker, emptied in between: a new one takes as long as opening the lab.
    reuseContext: true,
    launchOptions: {
      ...(executablePath === null ? {} : { executablePath }),
      args: [
        '--no-sandbox',
        PLAIN_WINDOW,
        '--disable-gpu',
        // Letters are as wide in the shell as in a window.
        '--font-render-hinting=none',
        // Most pages live for a second or two, too short for early optimising to pay.
        '--js-flags=--invocation-count-for-maglev=2000',
        '--disable-quic',
        '--no-first-run',
        '--disable-background-networking',
        '--disable-component-update',
        '--disable-sync',
        // Else a page that opens more than 200 links in ten seconds is not let.
        '--disable-ipc-flooding-protection',
      ],
    },
  },
  webServer: {
    command: `node dev/fresh.js && npx tsx tests/e2e/host.ts ${FOLDER} ${PORT}`,
    port: PORT,
    reuseExistingServer: false,
    timeout: 300_000,
  },
})
