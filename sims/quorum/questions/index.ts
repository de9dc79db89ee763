// This system's families of generated questions.

import type { Family } from '../../../src/kit/index.ts'
import { availability } from './availability.ts'

export const families = [availability] as readonly Family[]
