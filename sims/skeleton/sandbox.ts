// SKELETON: the sandbox options that this system offers in addition to the common faults.

import type { Sandbox } from '../../src/kit/index.ts'
import type { System } from './system.ts'

export const sandbox: Sandbox<System> = { guarantee: 'An acknowledged write survives a crash.' }
