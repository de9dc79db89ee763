// Worker thread entry point for a command that runs a user's code, so that the watchdog can end it.

import { workerData } from 'node:worker_threads'
import { printErrorAndGetExitCode } from './exitCode.ts'
import { exportTo } from './export.ts'
import { allowLongRuns } from './heap.ts'
import { replay } from './replay.ts'
import { run } from './run.ts'
import { verify } from './verify.ts'
import { reportPulse } from './watchdog.ts'
import type { WatchedCommand } from './workers.ts'

const COMMANDS = { run, replay, verify, export: exportTo }
const { command, source, options } = workerData

allowLongRuns()
reportPulse()
process.exitCode = await COMMANDS[command as WatchedCommand](source, options).catch(printErrorAndGetExitCode)
