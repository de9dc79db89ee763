// The sandbox starts with a typical web service, in which breaking any component has an interesting effect.

import { withDesign } from '../compile/builtIn.ts'
import type { Scenario } from '../system.ts'
import { OWN_FIELDS } from './own.ts'

const DESIGN = `
  users: users [rate=300/s, writes=10%, keys=100]
  lb: balancer [health-check=500ms, panic-mode]
  api: service * 3
  cache: cache
  db: database [replication=async, replicas=2, workers=2]
  users -> lb -> api -> cache -> db`

export const sandbox: Scenario = withDesign(DESIGN, {
  ...OWN_FIELDS,
  id: 'load/sandbox',
  durationUs: 8_000_000,
})
