// The design that a first visit opens. The database saturates near 1,000 req/s and the API at 2,400 req/s. Once the
// database is overloaded, it works on calls that have timed out, and their retries keep it overloaded at 300 req/s.

import { withDesign } from '../compile/builtIn.ts'
import type { Scenario } from '../system.ts'
import { own } from './own.ts'

const DESIGN = `
  users: users "Users" [rate=300/s, writes=15%]
  api: service "API" * 3 [workers=8, service-time=10ms]
  redis: redis "Redis" [ttl=10s]
  postgres: postgres "PostgreSQL" [workers=8, service-time=20ms, queue-size=500]
  users -> api [timeout=2s]
  api -> redis [timeout=500ms, retries=4]
  redis -> postgres [timeout=500ms, deadline-propagation=off]`

export const shop: Scenario = withDesign(DESIGN, {
  ...own,
  id: 'load/shop',
  title: 'Shop',
  blurb: 'Raise the load until the database saturates, then lower it and see whether the shop recovers.',
  durationUs: 8_000_000,
})
