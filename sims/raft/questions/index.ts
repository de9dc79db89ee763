// This system's families of generated questions.

import type { Family } from '../../../src/kit/index.ts'
import { election } from './election.ts'
import { partition } from './partition.ts'

export const families = [election, partition] as readonly Family[]
