// Component names: the label as typed, and the identifier that is derived from it.

import { MAX_NAME_LENGTH, nameProblem } from '../kit/topology/topology.ts'
import { quoted } from '../kit/util/result.ts'
import {
  type Component,
  type Design,
  findComponent,
  fullLabelOf,
  labelOf,
  MAX_LABEL_LENGTH,
} from './design.ts'

// Stored text depends on `NAME`, `toName` and `idsOf`, because the frozen grammars use them too.
export const NAME = /^[\p{L}_][\p{L}\p{N}_]*(?:-[\p{L}\p{N}_]+)*$/u

/** Node ids contain no spaces, so the words of a name are joined by hyphens. */
export function toName(text: string): string {
  const words = text.replace(/^3rd/, 'third').match(/[\p{L}\p{N}_]+/gu) ?? []
  return words.join('-').replace(/^[^\p{L}_]+/u, '')
}

/** The node ids of a component: api*3 gives api1, api2 and api3. */
export function idsOf({ name, count }: Pick<Component, 'name' | 'count'>): readonly string[] {
  return count === 1 ? [name] : Array.from({ length: count }, (_, i) => `${name}${i + 1}`)
}

function isTaken({ components }: Design, name: string): boolean {
  return components.some((component) => component.name.toLowerCase() === name.toLowerCase())
}

/**
 * Returns an unused component name: "api", then "api-2". The form "api2" is avoided because it could collide with the
 * id of api's second server.
 */
export function findFreeName(design: Design, name: string): string {
  let free = name
  for (let n = 2; isTaken(design, free); n++) free = `${name}-${n}`
  return free
}

/** Derives a valid, unused component name from any text. */
export function toIdentifier(design: Design, typed: string): string {
  const stem = toName(typed) || toName(`c-${typed}`)
  for (let n = 1; ; n++) {
    const suffix = n === 1 ? '' : `-${n}`
    const name = toName(stem.slice(0, MAX_NAME_LENGTH - suffix.length)) + suffix
    if (!isTaken(design, name) && nameProblem(name) === null) return name
  }
}

export function checkName(name: string): string | null {
  return NAME.test(name) ? nameProblem(name) : `“${quoted(name)}” is not a name: begin with a letter`
}

export function checkLabel(label: string): string | null {
  if (label === '') return 'A component needs a name'
  return label.length > MAX_LABEL_LENGTH ? `A name can have ${MAX_LABEL_LENGTH} characters` : null
}

export function toNames(design: Design, label: string): Pick<Component, 'name' | 'label'> {
  const name = toIdentifier(design, label)
  return name === label ? { name } : { name, label }
}

export function hasLabel({ components }: Design, label: string): boolean {
  return components.some((component) => fullLabelOf(component).toLowerCase() === label.toLowerCase())
}

export function labelIn(design: Design, name: string): string {
  return labelOf(findComponent(design, name) ?? { name })
}
