// The stage's record of recently lost messages.

/** A lost message, or the lost copies of one broadcast. */
export interface LossPicture {
  readonly from: string
  readonly to: readonly string[]
  readonly caption: string
  readonly atUs: number
  /** "receiver was down" */
  readonly reason: string
}

/** What was lost in the last few seconds, apart from background traffic. */
export interface LossesPicture {
  /** The most telling ones, the oldest first. */
  readonly listed: readonly LossPicture[]
  readonly total: number
}
