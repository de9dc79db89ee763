// Builds the page (relative paths, so that it runs from any folder of a static host) and configures the unit tests.
import { createHash } from 'node:crypto'
import { availableParallelism } from 'node:os'
import type { Plugin, Rolldown } from 'vite'
import { defineConfig } from 'vitest/config'
import { OLDEST } from './oldest.ts'
import { HOME } from './src/app/home.ts'
import { LongFirst } from './tests/longFirst.ts'

const HOME_SYSTEM = HOME.split('/')[0]!

type Bundle = Parameters<Extract<Plugin['generateBundle'], (...args: never) => unknown>>[1]

/** The widgets bring their few words in 34 languages; the page speaks one. They fall back on it where a list is null. */
const englishOnly = {
  name: 'english-only',
  enforce: 'pre' as const,
  load: (id: string) =>
    /react-(aria|stately).*\/intl\/.*[a-z]{2}-[A-Z]{2}\.mjs$/.test(id) && !id.endsWith('en-US.mjs')
      ? 'export default null'
      : null,
}

/**
 * Names what was built: for the page, what its worker will ask for, so that it is on its way from the start; for the
 * service worker, all that there is to keep.
 */
const listed: Plugin = {
  name: 'listed',
  enforce: 'post',
  generateBundle(_, bundle) {
    const worker = bundle['offline.js']
    const page = bundle['index.html']
    if (worker?.type !== 'chunk' || page?.type !== 'asset') return
    const files = Object.keys(bundle).filter((name) => name.startsWith('assets/'))
    page.source = String(page.source).replace('</title>', `</title>\n    <script>${ahead(bundle)}</script>`)
    const built = { page: String(page.source), files }
    const id = createHash('sha256').update(JSON.stringify(built)).digest('hex').slice(0, 12)
    worker.code = `const BUILD=${JSON.stringify({ id, ...built })};${worker.code}`
  },
}

function ahead(bundle: Bundle): string {
  const files = Object.keys(bundle)
  const worker = files.find((name) => name.startsWith('assets/worker-'))
  const systems = Object.fromEntries(
    files.flatMap((name) => {
      const system = /^assets\/system-(\w+)-/.exec(name)?.[1]
      return system === undefined ? [] : [[system, [name, ...importedBy(bundle[name]!)]]]
    }),
  )
  if (worker === undefined || systems[HOME_SYSTEM] === undefined)
    throw new Error('The page has no worker, or no system to open')
  return `{
      const systems = ${JSON.stringify(systems)}
      for (const href of new Set(['${worker}', ...(systems[location.hash.split(/[/?]/)[1]] || systems.${HOME_SYSTEM})]))
        document.head.append(Object.assign(document.createElement('link'), { rel: 'modulepreload', crossOrigin: '', href }))
    }`
}

function importedBy(file: Bundle[string]): readonly string[] {
  const text = file.type === 'chunk' ? file.code : String(file.source)
  return [...text.matchAll(/\bfrom\s*["']\.\/([^"']+\.js)["']/g)].map(([, name]) => `assets/${name}`)
}

/** What is loaded at the start comes as one file: on a slow line each one more is waited for. */
const together = {
  groups: [
    { name: 'start', tags: ['$initial' as const], test: (id: string) => !id.endsWith('/app/offline.ts') },
  ],
}

/**
 * The system that opens first is one file, and what it shares with the others comes with the worker. By itself the bundler
 * makes ten files of them, which pack worse.
 */
const homeTogether = {
  includeDependenciesRecursively: false,
  groups: [{ name: fileInWorker }],
}

function fileInWorker(id: string, graph: Rolldown.ChunkingContext): string | null {
  const needing = new Set([id])
  for (const each of needing)
    for (const importer of graph.getModuleInfo(each)?.importers ?? []) needing.add(importer)
  const isNeededBy = (path: string) => [...needing].some((each) => each.endsWith(path))
  if (isNeededBy('/src/app/worker.ts')) return 'start'
  if (!isNeededBy(`/sims/${HOME_SYSTEM}/sim.ts`)) return null
  return id.includes(`/sims/${HOME_SYSTEM}/`) ? `system-${HOME_SYSTEM}` : 'start'
}

const target = Object.entries(OLDEST).map(([browser, version]) => `${browser}${version}`)

/** Tests run much code for a short while each: left to itself, Node 20 spends more on optimising it than that saves. */
const LESS_COMPILING = process.version.startsWith('v20.')
  ? ['--interrupt-budget=600000', '--max-inlined-bytecode-size-cumulative=300']
  : []

export default defineConfig({
  base: './',
  plugins: [englishOnly, listed],
  build: {
    target,
    outDir: 'dist/page',
    emptyOutDir: true,
    license: { fileName: 'third-party-licenses.md' },
    rolldownOptions: {
      input: { index: 'index.html', offline: 'src/app/offline.ts' },
      // A service worker has no say over folders above its own.
      output: {
        entryFileNames: ({ name }) => (name === 'offline' ? 'offline.js' : 'assets/[name]-[hash].js'),
        // The first file names all the others: short names keep it small.
        chunkFileNames: 'assets/[hash].js',
        codeSplitting: together,
      },
    },
  },
  worker: {
    format: 'es',
    rolldownOptions: {
      output: {
        codeSplitting: homeTogether,
        chunkFileNames: ({ facadeModuleId }) => {
          const system = /\/sims\/(\w+)\/sim\.ts$/.exec(facadeModuleId ?? '')?.[1]
          return `assets/${system === undefined ? '[name]' : `system-${system}`}-[hash].js`
        },
      },
    },
  },
  test: {
    include: ['tests/**/*.test.ts', 'tests/**/*.test.tsx'],
    exclude: ['tests/e2e/**', 'tests/bench/**'],
    testTimeout: 300_000,
    // Both cores of a small machine; by itself it would leave one idle.
    maxWorkers: Math.max(2, availableParallelism() - 1),
    sequence: { sequencer: LongFirst },
    setupFiles: ['tests/setup.ts'],
    // Modules keep nothing between tests: loading them once is enough.
    isolate: false,
    // Runs make many short-lived objects: a larger young generation is collected less often.
    execArgv: ['--import', './dev/stripTypes.js', '--max-semi-space-size=64', ...LESS_COMPILING],
    server: { deps: { external: [/(?<!\/tests)\/(sims|src\/(engine|check|sim|lab))\/.*\.ts$/] } },
  },
})
