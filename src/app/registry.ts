// Loads all systems eagerly, for the command line and the tests, where download time does not matter.

import { SYSTEMS } from './systems.ts'

export const SIMS = await SYSTEMS.all()
