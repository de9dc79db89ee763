// Display data for the list of everything that a fault affected.

/** A message, timer or request that a fault affected, and the event that shows the effect. */
export interface ImpactLine {
  readonly row: number
  readonly atUs: number
  /** The affected item, such as "n1→n2 AppendEntries term=3 …", "the heartbeat timer of n1" or "c1: x=7". */
  readonly text: string
  /** How the item was affected, such as "n1 is down" or "expired at 520 ms". */
  readonly how: string
}

export interface ImpactGroup {
  /** The group's heading, such as "5 messages lost". */
  readonly title: string
  readonly count: number
  /** The first affected items, up to a limit. */
  readonly lines: readonly ImpactLine[]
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
