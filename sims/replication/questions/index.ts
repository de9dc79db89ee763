// This system's families of generated questions.

import type { Family } from '../../../src/kit/index.ts'
import { lostWrite } from './lostWrite.ts'
import { readYourWrites } from './readYourWrites.ts'

export const families = [lostWrite, readYourWrites] as readonly Family[]
