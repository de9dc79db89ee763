// This system's families of generated questions.

import type { Family } from '../../../src/kit/index.ts'
import { balancing } from './balancing.ts'
import { goodput } from './goodput.ts'
import { queueWait } from './queueWait.ts'
import { rateLimit } from './rateLimit.ts'
import { retries } from './retries.ts'
import { threads } from './threads.ts'

export const families = [goodput, balancing, queueWait, rateLimit, retries, threads] as readonly Family[]
