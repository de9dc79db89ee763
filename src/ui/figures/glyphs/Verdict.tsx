// The status icon of a guarantee: a check mark if it holds, a dashed ring if unknown, and a red triangle if violated.

import { alarm } from './paths.ts'

export type Verdict = 'holds' | 'unknown' | 'broken'

const WORDS: Readonly<Record<Verdict, string>> = {
  holds: 'holds',
  unknown: 'not known yet',
  broken: 'broken',
}

export function VerdictMark({ verdict, size = 14 }: { readonly verdict: Verdict; readonly size?: number }) {
  return (
    <svg
      className="fig"
      width={size}
      height={size}
      viewBox="-7 -7 14 14"
      role="img"
      aria-label={WORDS[verdict]}
    >
      {verdict === 'holds' && <path d="M-5 0L-1.5 4L5 -4.5" className="op" />}
      {verdict === 'unknown' && <circle r="5" className="op open" />}
      {verdict === 'broken' && <path d={alarm(6)} className="alarm" />}
    </svg>
  )
}
