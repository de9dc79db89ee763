// The generated questions about failure detection, against textbook rules.

import { suspicion } from '../../sims/gossip/questions/suspicion.ts'
import { checkFamily } from './checks.ts'

const PROBE_MS = 200

checkFamily(suspicion, ({ fault, faultMs, hasIndirectProbes, suspicionMs }) => {
  const isAcked = fault === 'pause' ? faultMs < PROBE_MS : hasIndirectProbes
  if (isAcked) return 'It stays listed as alive'
  const canRefute = suspicionMs > 0 && (fault === 'cut' || faultMs < PROBE_MS + suspicionMs)
  return canRefute ? 'It is suspected, and then cleared' : 'It is declared dead'
})
