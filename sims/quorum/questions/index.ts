// This system's families of generated questions.

import type { Family } from '../../../src/kit/index.ts'
import { availability } from './availability.ts'
import { partition } from './partition.ts'

export const families = [availability, partition] as readonly Family[]
