// This system's families of generated questions.

import type { Family } from '../../../src/kit/index.ts'
import { durability } from './durability.ts'
import { increments } from './increments.ts'
import { writeSkew } from './writeSkew.ts'

export const families = [increments, writeSkew, durability] as readonly Family[]
