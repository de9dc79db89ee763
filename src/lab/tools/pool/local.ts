// Runs search tasks in the current thread. Used by tests, scripts, and pages that cannot start a worker.

import type { Registry } from '../../../document/registry.ts'
import { SearchHost } from './host.ts'
import type { Runner } from './tasks.ts'

export function createLocalRunner(registry: Registry): Runner {
  const host = new SearchHost(registry)
  return (task) => host.run(task)
}
