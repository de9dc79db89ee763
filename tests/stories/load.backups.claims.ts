// What holds on every seed in the lessons of load.backups.facts.ts.

import { type Claims, showsSteps } from './claims.ts'

export const claims: Claims = {
  'load/backups': [
    { text: 'The delete empties every replica', holds: showsSteps('load/backups', 3) },
    { text: 'The restore loses the writes since the snapshot', holds: showsSteps('load/backups', 7) },
  ],
}
