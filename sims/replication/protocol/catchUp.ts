// Decides when a spare is close enough to the primary to rejoin the group. Under steady writes it never has the
// primary's whole log. As with Kafka's `replica.lag.time.max.ms`, it is enough to have what the primary had a moment ago.

/** The primary's log length at one moment, which the spare has to reach in time. */
export interface CatchUp {
  readonly epoch: number
  readonly length: number
  readonly atUs: number
  /** The spare has reached every such target since this time. */
  readonly sinceUs: number
}

/** Each change of the group interrupts writes, so a spare that is still behind must first keep up for this long. */
const MIN_STEADY_US = 2_000_000

/** Sets a new target once the spare has had `maxLagUs` to reach the previous one. */
export function advanceCatchUp(
  previous: CatchUp | undefined,
  { epoch, length, atUs }: Omit<CatchUp, 'sinceUs'>,
  matched: number,
  maxLagUs: number,
): CatchUp {
  if (previous?.epoch !== epoch) return { epoch, length, atUs, sinceUs: atUs }
  const elapsedUs = atUs - previous.atUs
  if (elapsedUs < maxLagUs) return previous
  // A late check means that the spare was silent in between.
  const hasKeptUp = matched >= previous.length && elapsedUs < 2 * maxLagUs
  return { epoch, length, atUs, sinceUs: hasKeptUp ? previous.sinceUs : atUs }
}

export function isSteady({ atUs, sinceUs }: CatchUp): boolean {
  return atUs - sinceUs >= MIN_STEADY_US
}
