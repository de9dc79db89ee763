// What the register's card must show.

import { sim } from '../../sims/skeleton/sim.ts'
import { testCards } from './checkCards.ts'
import type { Oracle } from './oracle.ts'

const oracle: Oracle = ({ process, disk, unsyncedWrites }) =>
  process === 'register'
    ? { version: disk.version, x: { text: disk.value, isVolatile: unsyncedWrites > 0 } }
    : {}

testCards(sim, oracle, [{ scenario: 'skeleton/sandbox' }])
