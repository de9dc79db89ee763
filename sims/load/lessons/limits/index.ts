// The lessons on rate limiting.

import type { Scenario } from '../../system.ts'
import { edgeOfWindow } from './edgeOfWindow.ts'
import { politeLimiter } from './politeLimiter.ts'
import { threeGates } from './threeGates.ts'

export const limits: readonly Scenario[] = [edgeOfWindow, threeGates, politeLimiter]
