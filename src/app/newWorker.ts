// Creates a worker from the worker script. The single-file build replaces this module with an inline version.

export function newWorker(name: string): Worker {
  return new Worker(new URL('./worker.ts', import.meta.url), { type: 'module', name })
}
