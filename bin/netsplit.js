#!/usr/bin/env node
// Launches the command line: from the sources in a checkout, so it is never stale, or from dist in an installed package.
import { existsSync } from 'node:fs'
import { enableCompileCache } from 'node:module'

if (existsSync(new URL('../src', import.meta.url))) {
  // The cache also saves stripping the types on each start. Worker threads find it through the variable.
  process.env.NODE_COMPILE_CACHE ??= enableCompileCache().directory ?? ''
  const { main } = await import('../src/cli/main.ts')
  await main(process.argv.slice(2))
} else await import('../dist/node/netsplit.js')
