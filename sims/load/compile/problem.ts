// The description of a problem that prevents a design from running.

import type { DesignEditResult } from '../../../src/design/index.ts'
import { type Design, formatThousands } from '../../../src/design/index.ts'

export interface Problem {
  readonly error: string
  readonly component?: string
  readonly flow?: string
  /** An index into the flow's hops. */
  readonly hop?: number
  /** A corrected design that does not have this problem. */
  readonly fix?: Design | undefined
}

export function formatRate(perS: number): string {
  return `${formatThousands(perS >= 100 ? Math.round(perS) : Number(perS.toPrecision(2)))} req/s`
}

export const fixOf = (edited: DesignEditResult): Design | undefined => (edited.ok ? edited.value : undefined)
