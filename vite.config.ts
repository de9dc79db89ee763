// Builds the page and configures the unit tests. URLs are relative, so the page runs under any path of a static host.
import { availableParallelism } from 'node:os'
import { defineConfig } from 'vitest/config'
import { assetManifest, englishOnly, pageChunks, workerChunks, workerTreeshake } from './dev/bundling.ts'
import { hashGraderSources } from './dev/graderVersion.ts'
import { appendLicenses, collectLibraries, LICENSE_FILE } from './dev/workerLicenses.ts'
import { CpuBudgetReporter } from './tests/cpuBudget.ts'
import { IS_LONG } from './tests/effort.ts'
import { ISOLATED_FILES, SlowFirst, selectSuite } from './tests/suites.ts'

/** Tests run a lot of code briefly, so the default JIT thresholds cost more than they save. */
const JIT_FLAGS = [
  '--invocation-count-for-maglev=1500',
  '--invocation-count-for-turbofan=200000',
  '--max-inlined-bytecode-size-cumulative=300',
]
// Node refuses to start with an unknown flag, and a later V8 may drop one of these.
const jitFlags = process.versions.node.startsWith('26.') ? JIT_FLAGS : []

const HEAP_FLAGS = [
  // Runs make many short-lived objects, and a larger heap is collected less often.
  '--max-semi-space-size=64',
  '--initial-old-space-size=1000',
  // A later test file usually needs the same functions again.
  '--no-flush-bytecode',
]

// Vite loads this file too, with arguments of its own.
const suite = selectSuite(process.env.VITEST ? process.argv.slice(2) : [], process.env)
const isolated = IS_LONG ? [...ISOLATED_FILES] : []

export default defineConfig({
  base: './',
  plugins: [englishOnly, assetManifest, appendLicenses],
  define: { 'import.meta.env.GRADER_VERSION': JSON.stringify(hashGraderSources()) },
  build: {
    outDir: 'dist/page',
    emptyOutDir: true,
    license: { fileName: LICENSE_FILE },
    rolldownOptions: {
      input: { index: 'index.html', offline: 'src/app/offline.ts' },
      // A service worker's scope is its own directory, so it goes in the root.
      output: {
        entryFileNames: ({ name }) => (name === 'offline' ? 'offline.js' : 'assets/[name]-[hash].js'),
        codeSplitting: pageChunks,
      },
    },
  },
  worker: {
    format: 'es',
    plugins: () => [collectLibraries],
    rolldownOptions: { treeshake: workerTreeshake, output: { codeSplitting: workerChunks } },
  },
  test: {
    projects: [
      { extends: true, test: { name: 'isolated', include: isolated } },
      // Modules hold no state between tests, so each worker loads them once.
      {
        extends: true,
        test: { name: 'shared', include: [...suite.include], exclude: isolated, isolate: false },
      },
    ],
    exclude: ['tests/e2e/**', 'tests/bench/**', ...suite.exclude],
    testTimeout: 300_000,
    // The default would use one worker on a two-core machine.
    maxWorkers: Math.max(2, availableParallelism() - 1),
    reporters: IS_LONG ? ['default'] : ['default', new CpuBudgetReporter()],
    sequence: { sequencer: SlowFirst },
    setupFiles: ['tests/setup.ts'],
    execArgv: [...HEAP_FLAGS, ...jitFlags],
    // Node runs the simulations itself, because Vitest's loader calls a getter for each use of an import.
    server: {
      deps: { external: [/(?<!\/tests)\/(sims|src\/(engine|check|kit|design|document|lab))\/.*\.ts$/] },
    },
  },
})
