// The design that a first visit opens: a shop with about three million daily users, on default servers. The API saturates
// at 4,000 req/s. It then works on requests that have timed out, and their retries keep it overloaded at 1,200 req/s.
// With enough API servers, the database is the next bottleneck.

import { withExample } from '../compile/builtIn.ts'
import type { Scenario } from '../system.ts'
import { OWN_FIELDS } from './own.ts'

const DESIGN = `
  users: users "Users" [rate=1200/s, writes=10%, keys=1000]
  api: service "API" * 2 [queue-size=1000]
  redis: redis "Redis" [ttl=10s]
  postgres: postgres "PostgreSQL"
  users -> api [timeout=300ms, retries=3, deadline-propagation=off]
  api -> redis [timeout=200ms] -> postgres [timeout=100ms]`

/** Stored runs without a design of their own still run this one. */
const FORMER_DESIGN = `
  users: users "Users" [rate=300/s, writes=15%]
  api: service "API" * 3 [workers=8, service-time=10ms]
  redis: redis "Redis" [ttl=10s]
  postgres: postgres "PostgreSQL" [workers=8, service-time=20ms, queue-size=500]
  users -> api [timeout=2s]
  api -> redis [timeout=500ms, retries=4]
  redis -> postgres [timeout=500ms, deadline-propagation=off]`

export const shop: Scenario = withExample(FORMER_DESIGN, DESIGN, {
  ...OWN_FIELDS,
  id: 'load/shop',
  title: 'Shop',
  blurb: 'Raise the load until the API saturates, then lower it and see whether the shop recovers.',
  durationUs: 8_000_000,
})
