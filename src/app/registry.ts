// Loads all systems eagerly, for the package's API and the tests. This takes several times as long as a short run, so
// code that needs only one system uses `SYSTEMS.of`.

import { SYSTEMS } from './systems.ts'

export const SIMS = await SYSTEMS.all()
