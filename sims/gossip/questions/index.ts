// This system's families of generated questions.

import type { Family } from '../../../src/kit/index.ts'
import { suspicion } from './suspicion.ts'

export const families = [suspicion] as readonly Family[]
