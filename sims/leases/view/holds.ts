// Draws lock ownership as bars on the node lanes, according to both the lock server and each worker. A bar is stippled
// while a worker wrongly believes that it still holds the lock.

import { type HoldPicture, hueOf } from '../../../src/kit/index.ts'
import type { Span, SpanKind } from '../observer/truth.ts'
import type { PictureView } from '../system.ts'

const STYLES: Readonly<Record<SpanKind, HoldPicture['style']>> = {
  asks: 'waits',
  given: 'locks',
  holds: 'locks',
  believes: 'doubts',
}

const SPAN_LABELS: Readonly<Record<SpanKind, string>> = {
  asks: 'requests the lock',
  given: 'has granted the lock',
  holds: 'holds the lock',
  believes: 'stale holder',
}

export function holdsOf({ truth }: PictureView): readonly HoldPicture[] {
  const { past, open } = truth
  return [...past, ...open].map(hold)
}

function hold({ node, kind, token, fromUs, untilUs }: Span): HoldPicture {
  return {
    ...{ node, of: kind === 'asks' ? 'no token yet' : `token ${token}`, fromUs },
    ...{
      untilUs: untilUs < 0 ? null : untilUs,
      style: STYLES[kind],
      hue: hueOf(token),
      text: SPAN_LABELS[kind],
    },
  }
}
