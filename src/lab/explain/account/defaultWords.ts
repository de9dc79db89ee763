// The words of a system that has none of its own: its landmarks, told by the sentences of their notes.

import type { AccountWords } from '../../../kit/account/words.ts'
import type { Scalar } from '../../../kit/engineTypes.ts'
import type { Sim } from '../../../kit/system/sim.ts'
import { sentence } from '../../run/words/narrate.ts'

export function defaultWords(sim: Sim): AccountWords {
  // Commits are routine, and the outcome counts client errors.
  const codes = Object.keys(sim.landmarks).filter((code) =>
    ['election', 'change'].includes(sim.landmarks[code]!),
  )
  const describe = (code: string) => (fields: Readonly<Record<string, Scalar>>, node: string) => ({
    text: sentence(sim, { node, code, params: Object.values(fields) }),
  })
  return {
    events: Object.fromEntries(codes.map((code) => [code, describe(code)])),
    role: (node, { nodes }) =>
      sim.leadership !== undefined && sim.leader(nodes) === node ? 'the leader' : null,
  }
}
