// Display data for the list of recently lost messages on the stage.

/** A lost message, or the lost copies of one broadcast. */
export interface LossPicture {
  readonly from: string
  readonly to: readonly string[]
  readonly caption: string
  readonly atUs: number
  /** Why the message was lost, such as "receiver was down". */
  readonly reason: string
}

/** The messages that were lost in the last few seconds, excluding background traffic. */
export interface LossesPicture {
  /** The most informative losses, oldest first. */
  readonly listed: readonly LossPicture[]
  readonly total: number
}
