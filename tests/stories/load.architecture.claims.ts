// What holds on every seed in the lessons of load.architecture.facts.ts.

import * as leaderVsBalancer from '../../sims/load/lessons/architecture/leaderVsBalancer.ts'
import { type Claims, showsSteps } from './claims.ts'

export const claims: Claims = {
  'load/leader-vs-balancer': [
    { text: 'All three servers write', holds: (story) => leaderVsBalancer.utilizations(story).length === 3 },
    {
      text: 'The crash fails a third of the requests until lb removes the server',
      holds: showsSteps('load/leader-vs-balancer', 5, 7, 9),
    },
  ],
  'load/monolith-vs-services': [
    { text: '96% of requests succeed', holds: showsSteps('load/monolith-vs-services', 8) },
    { text: 'The p99 is more than three times the p50', holds: showsSteps('load/monolith-vs-services', 9) },
  ],
}
