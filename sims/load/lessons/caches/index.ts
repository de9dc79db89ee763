// Lessons on caches: misses, stale values and write policies.

import type { Scenario } from '../../system.ts'
import { coldCache } from './coldCache.ts'
import { lateFill } from './lateFill.ts'
import { stampede } from './stampede.ts'
import { writePolicies } from './writePolicies.ts'

export const caches: readonly Scenario[] = [stampede, coldCache, lateFill, writePolicies]
