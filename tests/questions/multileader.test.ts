// The generated questions on multi-leader replication, against textbook rules.

import { merge } from '../../sims/multileader/questions/merge.ts'
import { checkFamily } from './checks.ts'

checkFamily(merge, ({ resolution, cart, edits, gapMs, fastRegion, skewMs }) => {
  const holds = (item: string): boolean => {
    const [inEu, inUs] = edits.map((edit) => (edit.item === item ? edit.op === 'add' : cart.includes(item)))
    if (resolution === 'wallClock') return fastRegion === 'EU' && skewMs > gapMs ? inEu! : inUs!
    if (resolution === 'siblings') return inEu! || inUs!
    const ops = edits.filter((edit) => edit.item === item).map(({ op }) => op)
    return ops.length === 0 ? cart.includes(item) : ops.includes('add')
  }
  if (holds('jam')) return holds('tea') ? 'Jam and tea' : 'Only jam'
  return holds('tea') ? 'Only tea' : 'Nothing'
})
