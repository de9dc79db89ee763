// Logical clocks as labels on the lanes of the sequence diagram.

export interface ClockLabel {
  /** The label text, such as "x=3 L3 [2,1]" for a write with Lamport time 3 and vector clock [2,1]. */
  readonly text: string
  /**
   * True for a local event, false for the receipt of another node's event. Local labels take priority when space is
   * tight.
   */
  readonly isLocal: boolean
}

export interface ClockPicture extends ClockLabel {
  readonly row: number
  readonly atUs: number
  readonly node: string
}
