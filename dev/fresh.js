// Builds the lab if it was never built, or if something has changed since: `npm start` and the browser tests need it.

import { execSync } from 'node:child_process'
import { readdirSync, statSync, utimesSync } from 'node:fs'
import { join } from 'node:path'

const SOURCES = ['src', 'sims', 'dev', 'oldest.ts', 'tsconfig.json', 'tsconfig.types.json', 'index.html', 'package.json', 'package-lock.json', 'vite.config.ts', 'vite.file.config.ts', 'vite.node.config.ts']
const BUILT = ['dist/page/index.html', 'dist/netsplit.html', 'dist/node/netsplit.js', 'dist/types/src/cli/api.d.ts']

function changedMs(path) {
  const stats = statSync(path, { throwIfNoEntry: false })
  if (stats === undefined) return 0
  if (!stats.isDirectory()) return stats.mtimeMs
  // The folder's own time tells of files that were removed or renamed.
  return Math.max(stats.mtimeMs, ...readdirSync(path).map((name) => changedMs(join(path, name))))
}

const builtMs = Math.min(...BUILT.map(changedMs))
if (SOURCES.some((path) => changedMs(path) > builtMs)) {
  console.log('Building the lab …')
  const begun = new Date()
  execSync('npm run -s build', { stdio: ['ignore', 'ignore', 'inherit'] })
  // What was saved meanwhile may not be in it.
  utimesSync(BUILT[0], begun, begun)
}
