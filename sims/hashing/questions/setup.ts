// What the sharding questions have in common: a store without background traffic, and a stage that shows only the keys.

import { WITHOUT_DIRECTORY } from '../scenarios/cluster.ts'

export const START_MS = 100

export const STAGE = {
  scenario: 'hashing/own',
  ...WITHOUT_DIRECTORY,
  askMs: START_MS - 10,
}

export const QUIET_STORE = { copies: 1, workloadEveryUs: 0 }
