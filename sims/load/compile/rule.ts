// A rule inspects one component of a design and returns its notes or warnings.

import { type Component, labelOf, type Notice } from '../../../src/design/index.ts'
import { labelVisit } from '../../../src/design/visits.ts'
import type { Wired } from './defaults.ts'
import type { Estimates } from './demand.ts'
import type { Stop } from './wire.ts'
import { type Wire, wiresFrom, wiresTo } from './wiring.ts'

interface Subject {
  readonly component: Component
  readonly name: string
  /** The name to use in messages. */
  readonly label: string
  readonly incoming: readonly Wire[]
  readonly outgoing: readonly Wire[]
  readonly wired: Wired
  readonly estimates: Estimates
}

export type Rule = (subject: Subject) => readonly (string | false | Pick<Notice, 'text' | 'code'>)[]

export const namesOf = (wires: readonly Wire[]): string[] =>
  wires.flatMap(({ targets }) => targets.map(labelOf))

export function applyRules(
  rules: readonly Rule[],
  create: (text: string, component: string) => Notice,
  wired: Wired,
  estimates: Estimates,
): Notice[] {
  return wired.design.components.flatMap((component: Stop) => {
    const { name } = component
    const [incoming, outgoing] = [wiresTo(wired.wires, component), wiresFrom(wired.wires, component)]
    return rules
      .flatMap((rule) =>
        rule({
          component,
          name,
          label: labelVisit(labelOf(component), component.visit),
          incoming,
          outgoing,
          wired,
          estimates,
        }),
      )
      .filter((found) => found !== false)
      .map((found) =>
        typeof found === 'string' ? create(found, name) : { ...create(found.text, name), ...found },
      )
  })
}
