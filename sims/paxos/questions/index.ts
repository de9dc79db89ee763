// This system's families of generated questions.

import type { Family } from '../../../src/kit/index.ts'
import { value } from './value.ts'

export const families = [value] as readonly Family[]
