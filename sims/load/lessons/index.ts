// The scenarios that load with the system: the first lesson, which is its default, and the editable designs.

import type { Scenario } from '../system.ts'
import { busy } from './overload/busy.ts'
import { own } from './own.ts'
import { designs } from './prompts.ts'
import { sandbox } from './sandbox.ts'
import { shop } from './shop.ts'

export const scenarios: readonly Scenario[] = [busy, own, shop, sandbox, ...designs]
