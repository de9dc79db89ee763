// This system's families of generated questions.

import type { Family } from '../../../src/kit/index.ts'
import { pause } from './pause.ts'

export const families = [pause] as readonly Family[]
