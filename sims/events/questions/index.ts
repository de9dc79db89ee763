// This system's families of generated questions.

import type { Family } from '../../../src/kit/index.ts'
import { offsets } from './offsets.ts'

export const families = [offsets] as readonly Family[]
