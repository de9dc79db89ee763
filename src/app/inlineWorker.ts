// Creates workers in the single-file build, where the worker script is embedded in the page.

import InlineWorker from './worker.ts?worker&inline'

export function newWorker(name: string): Worker {
  return new InlineWorker({ name })
}
