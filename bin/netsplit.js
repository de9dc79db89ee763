#!/usr/bin/env node
// The command line. In a checkout the sources run, compiled as they are loaded, so that nothing is ever stale; an installed
// package has no sources, and runs what was built.
import { existsSync } from 'node:fs'

if (existsSync(new URL('../src', import.meta.url))) {
  process.setSourceMapsEnabled(true)
  await import('../dev/stripTypes.js')
  const { main } = await import('../src/cli/main.ts')
  await main(process.argv.slice(2))
} else await import('../dist/node/netsplit.js')
