// Progress indicators, shown only when standard error is a terminal.

import { Presets, SingleBar } from 'cli-progress'
import { escapeControls } from './output.ts'

export interface Bar {
  update(done: number): void
  stop(): void
}

export function progressBar(total: number, isWanted: boolean): Bar {
  if (!isWanted || !process.stderr.isTTY) return { update() {}, stop() {} }
  const bar = new SingleBar(
    { format: '{bar} {value}/{total} seeds{left}', clearOnComplete: true },
    Presets.shades_grey,
  )
  const begun = performance.now()
  // There is no time estimate until the first seeds have finished.
  bar.start(total, 0, { left: '' })
  const leftAfter = (done: number) => {
    const seconds = (((performance.now() - begun) / done) * (total - done)) / 1000
    return `, ${Math.ceil(seconds)} s left`
  }
  return { update: (done) => bar.update(done, { left: leftAfter(done) }), stop: () => bar.stop() }
}

/** A single status line that is overwritten on each update and erased at the end. */
export interface ProgressLine {
  say(text: string): void
  end(): void
}

export function progressLine(): ProgressLine {
  const { stderr } = process
  if (!stderr.isTTY) return { say() {}, end() {} }
  return {
    say: (text) => stderr.write(`\r\u001b[K${escapeControls(text)}`),
    end: () => stderr.write('\r\u001b[K'),
  }
}

/** The exit code that shells report after Ctrl-C. */
export const INTERRUPTED = 130

/** Runs `work` with a signal that Ctrl-C aborts. The process keeps running, so that partial results can be printed. */
export async function interruptibly<T>(work: (signal: AbortSignal) => Promise<T>): Promise<T> {
  const controller = new AbortController()
  const abort = () => controller.abort()
  process.once('SIGINT', abort)
  try {
    return await work(controller.signal)
  } finally {
    process.removeListener('SIGINT', abort)
  }
}
