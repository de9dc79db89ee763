// This system's families of generated questions.

import type { Family } from '../../../../src/kit/index.ts'
import { backups } from './backups.ts'
import { balancing } from './balancing.ts'
import { cacheLoss } from './cacheLoss.ts'
import { goodput } from './goodput.ts'
import { lateFill } from './lateFill.ts'
import { queueWait } from './queueWait.ts'
import { rateLimit } from './rateLimit.ts'
import { retries } from './retries.ts'
import { stampede } from './stampede.ts'
import { threads } from './threads.ts'
import { writePolicy } from './writePolicy.ts'

export const families = [
  goodput,
  balancing,
  queueWait,
  rateLimit,
  retries,
  threads,
  stampede,
  cacheLoss,
  lateFill,
  writePolicy,
  backups,
] as readonly Family[]
