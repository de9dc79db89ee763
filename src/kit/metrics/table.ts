// Tables that compare values measured in simulation with published values. The command line prints the tables, and the
// test suite checks a short version of each table.

export interface TableRow {
  readonly label: string
  readonly measured: number
  readonly published: number
  /** The maximum allowed difference between `measured` and `published`. */
  readonly allowed: number
  /** The unit, such as "ms", "%" or "req/s". Empty for plain numbers. */
  readonly unit: string
}

export interface Table {
  /** The table's name on the command line. */
  readonly id: string
  readonly title: string
  /** The source of the published values. */
  readonly source: string
  /**
   * Measures the rows one at a time. `full` is the printed version. `short` is fast enough for the test suite and may
   * use wider tolerances.
   */
  readonly rows: (effort: 'short' | 'full') => Iterable<TableRow>
}

export function isWithinTolerance({ measured, published, allowed }: TableRow): boolean {
  return Math.abs(measured - published) <= allowed
}
