// This system's families of generated questions.

import type { Family } from '../../../src/kit/index.ts'
import { durability } from './durability.ts'
import { ordering } from './ordering.ts'
import { rebalance } from './rebalance.ts'

export const families = [durability, ordering, rebalance] as readonly Family[]
