// Display data for the list of everything that a fault affected.

/** One affected item, and the event that shows the effect. */
export interface ImpactLine {
  readonly row: number
  readonly atUs: number
  /** The affected item, such as "n1→n2 AppendEntries term=3 …", "the heartbeat timer of n1" or "c1: x=7". */
  readonly text: string
  /** The effect on the item: "n1 is down", "expired at 520 ms". */
  readonly how: string
}

export interface ImpactGroup {
  /** The group's heading, such as "5 messages lost". */
  readonly title: string
  readonly count: number
  /** The first affected items, up to a limit. */
  readonly lines: readonly ImpactLine[]
  /** The number of lines omitted from `lines`. */
  readonly rest: number
}

export interface ImpactPicture {
  readonly id: string
  /** The fault's title, such as "n1 crashed". */
  readonly title: string
  readonly row: number
  readonly atUs: number
  /** Empty if the fault affected nothing in this run. */
  readonly groups: readonly ImpactGroup[]
}
