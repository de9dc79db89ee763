// The default "What happened" text for a system that does not define its own. It reports the system's notable events,
// using their note templates.

import type { AccountWords } from '../../../kit/account/words.ts'
import type { Scalar } from '../../../kit/engineTypes.ts'
import type { Sim } from '../../../kit/system/sim.ts'
import { renderNote } from '../../run/words/narrate.ts'

export function defaultWords(sim: Sim): AccountWords {
  // Skip commits, which are routine, and client errors, which the outcome already counts.
  const codes = Object.keys(sim.landmarks).filter((code) =>
    ['election', 'change'].includes(sim.landmarks[code]!),
  )
  const describe = (code: string) => (fields: Readonly<Record<string, Scalar>>, node: string) => ({
    text: renderNote(sim, { node, code, params: Object.values(fields) }),
  })
  return {
    events: Object.fromEntries(codes.map((code) => [code, describe(code)])),
    role: (node, { nodes }) =>
      sim.leadership !== undefined && sim.leader(nodes) === node ? 'the leader' : null,
  }
}
