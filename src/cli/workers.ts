// Starts a worker thread. A checkout runs the TypeScript source, and an installed package runs the built JavaScript.

import { Worker } from 'node:worker_threads'

/**
 * Starts the worker `name`, which is a file name without its extension. The file must be in this folder and be an entry
 * point of the Node build.
 */
export function startWorker(name: string, workerData?: unknown): Worker {
  const isBuilt = !import.meta.url.endsWith('.ts')
  const file = `${name}.${isBuilt ? 'js' : 'ts'}`
  const url = new URL(file, import.meta.url)
  if (isBuilt) return new Worker(url, { workerData })
  // Workers do not inherit the TypeScript loader, so each worker registers the loader itself.
  const loader = JSON.stringify(new URL('../../dev/stripTypes.js', url))
  const boot = `import(${loader}).then(({ install }) => { install(); return import(${JSON.stringify(url)}) })`
  return new Worker(boot, { workerData, eval: true })
}
