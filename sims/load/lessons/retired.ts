// Lessons that others replaced. Only their runs remain, for released links and practice tasks.

import { retire } from '../../../src/kit/index.ts'
import { S } from '../../../src/kit/util/time.ts'
import { nodesFromText, withDesign } from '../compile/builtIn.ts'
import type { Scenario } from '../system.ts'
import { degrade } from './measure.ts'

const FAST_FAILURE = `
  users: users [rate=175/s, keys=none]
  lb: balancer [routing=least-connections, auto-health-checks=off, panic-mode]
  api: service * 10 [workers=1, service-time=40ms]
  users -> lb -> api`

export const retired: readonly Scenario[] = [
  withDesign(
    FAST_FAILURE,
    retire({
      id: 'load/fast-failure',
      title: 'Why does a failing server attract more traffic?',
      blurb:
        'Least connections favors servers with few active requests, and a server that fails fast has none.',
      seed: '1',
      topology: nodesFromText(FAST_FAILURE),
      settings: {},
      interventions: [degrade('faulty', 4, 'faulty', 'api3', { errors: 1 })],
      durationUs: 14 * S,
      opensAt: (story) => story.at(3 * S),
    }),
  ),
]
