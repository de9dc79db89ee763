// Runs the command line in a child process. It is built first, because the build starts about three times as fast as
// the sources do, in the main thread and in every worker thread.

import { spawn } from 'node:child_process'
import { build } from 'vite'
import type { CommandResult } from './netsplit.ts'

// Test workers build concurrently, so each needs its own folder.
const FOLDER = `dist/under-test-${process.env.VITEST_POOL_ID}`
let built: Promise<unknown> | null = null

async function buildProgram(): Promise<string> {
  built ??= build({ configFile: 'dev/vite.node.config.ts', logLevel: 'error', build: { outDir: FOLDER } })
  await built
  return `${FOLDER}/netsplit.js`
}

export async function spawnBuilt(args: readonly string[], interruptAfterMs?: number): Promise<CommandResult> {
  return spawnNode([await buildProgram(), ...args], interruptAfterMs)
}

export async function spawnWithHeap(megabytes: number, args: readonly string[]): Promise<CommandResult> {
  return spawnNode([`--max-old-space-size=${megabytes}`, await buildProgram(), ...args])
}

/** Runs the launcher of a checkout, which compiles the sources as it loads them. */
export function spawnFromSources(args: readonly string[]): Promise<CommandResult> {
  return spawnNode(['bin/netsplit.js', ...args])
}

function spawnNode(args: readonly string[], interruptAfterMs?: number): Promise<CommandResult> {
  return new Promise((resolve) => {
    const child = spawn('node', args, { env: { ...process.env, NO_COLOR: '1' } })
    let [out, err] = ['', '']
    child.stdout.on('data', (text) => {
      out += text
    })
    child.stderr.on('data', (text) => {
      err += text
    })
    if (interruptAfterMs !== undefined) setTimeout(() => child.kill('SIGINT'), interruptAfterMs)
    child.on('close', (status) => resolve({ status, out, err }))
  })
}
