// This system's families of generated questions.

import type { Family } from '../../../src/kit/index.ts'
import { blocking } from './blocking.ts'
import { outbox } from './outbox.ts'
import { payment } from './payment.ts'

export const families = [blocking, payment, outbox] as readonly Family[]
