// This system's families of generated questions.

import type { Family } from '../../../src/kit/index.ts'
import { merge } from './merge.ts'

export const families = [merge] as readonly Family[]
