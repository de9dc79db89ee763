// This system's families of generated questions.

import type { Family } from '../../../src/kit/index.ts'
import { fanOut } from './fanOut.ts'
import { keysMoved } from './keysMoved.ts'

export const families = [keysMoved, fanOut] as readonly Family[]
