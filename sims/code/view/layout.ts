// Chooses the parts of a program's cards from its syntax tree. They never depend on values, so a card keeps its size.

import type { SyntaxNode } from '@lezer/common'
import { type Outline, outlineOf } from '../vm/compile.ts'

export interface Slot {
  readonly name: string
  /** True for a property of the field `disk`. */
  readonly isOnDisk: boolean
  /** Any kind can show any value. A counter takes half a line. */
  readonly kind: 'counter' | 'list' | 'log'
  readonly isArray: boolean
}

export interface Layout {
  readonly term: Slot | undefined
  readonly slots: readonly Slot[]
  readonly timers: readonly string[]
  /** The number of fields that do not fit. */
  readonly hidden: number
  /** The array that the log table shows. */
  readonly log: Slot | undefined
}

const LINES = { counter: 0.5, list: 1, log: 2 }
const MAX_FIELD_LINES = 5
const MAX_TIMERS = 2
const MAX_COUNTER_TITLE = 13
const SCALARS = ['Number', 'String', 'BooleanLiteral', 'null', 'UnaryExpression']

export const titleOf = ({ name, isOnDisk }: Pick<Slot, 'name' | 'isOnDisk'>): string =>
  isOnDisk ? `disk.${name}` : name

export function layoutOf(source: string): Layout {
  const outline = outlineOf(source)
  const all = listFields(outline)
  const [term] = ['term', 'view', 'epoch'].flatMap((name) =>
    all
      .filter((slot) => slot.name === name && slot.kind === 'counter')
      .sort((a, b) => +a.isOnDisk - +b.isOnDisk),
  )
  const rest = all.filter((slot) => slot !== term && slot.name !== 'role')
  const shown = takeFitting(rest.sort((a, b) => +b.isOnDisk - +a.isOnDisk))
  return {
    term,
    // A small card shows only the first part. Counters stay together, because two share a line.
    slots: [...new Set(['log', ...shown.map(({ kind }) => kind)])].flatMap((kind) =>
      shown.filter((slot) => slot.kind === kind),
    ),
    timers: listTimers(outline).slice(0, MAX_TIMERS),
    hidden: rest.length - shown.length,
    log: all.find(({ kind }) => kind === 'log') ?? all.find(({ isOnDisk, isArray }) => isOnDisk && isArray),
  }
}

function takeFitting(slots: readonly Slot[]): Slot[] {
  let free = MAX_FIELD_LINES
  return slots.filter(({ kind }) => {
    if (LINES[kind] > free) return false
    free -= LINES[kind]
    return true
  })
}

/** The declared fields, followed by those that only methods assign. */
function listFields({ nodes, textOf }: Outline): Slot[] {
  const declared = nodes.filter(
    ({ name, parent }) => name === 'PropertyDefinition' && parent!.name === 'PropertyDeclaration',
  )
  const assigned = nodes.filter(
    ({ name, parent }) =>
      name === 'PropertyName' &&
      parent!.firstChild!.name === 'this' &&
      parent!.nextSibling?.name === 'Equals',
  )
  const fields = new Map<string, Slot[]>()
  for (const field of [...declared, ...assigned]) {
    const name = textOf(field)
    const value = withoutCast(
      (field.parent!.getChild('Equals') ?? (assigned.includes(field) ? field.parent!.nextSibling : null))
        ?.nextSibling,
    )
    const keys =
      name === 'disk'
        ? (value?.getChildren('Property') ?? []).flatMap((each) => each.getChild('PropertyDefinition') ?? [])
        : []
    const onDisk = keys.map((key) => toSlot(textOf(key), true, withoutCast(key.parent!.lastChild)))
    if (!fields.has(name)) fields.set(name, keys.length > 0 ? onDisk : [toSlot(name, false, value)])
  }
  return [...fields.values()].flat()
}

function withoutCast(value: SyntaxNode | null = null): SyntaxNode | null {
  return value?.getChild('as') || value?.getChild('satisfies') ? withoutCast(value.firstChild) : value
}

function toSlot(name: string, isOnDisk: boolean, value: SyntaxNode | null): Slot {
  const isArray = value?.name === 'ArrayExpression'
  const isCounter =
    SCALARS.includes(value?.name ?? 'null') && titleOf({ name, isOnDisk }).length <= MAX_COUNTER_TITLE
  return { name, isOnDisk, isArray, kind: isCounter ? 'counter' : isArray && name === 'log' ? 'log' : 'list' }
}

function listTimers({ nodes, textOf }: Outline): string[] {
  const calls = nodes.filter(
    ({ name, prevSibling }) => name === 'ArgList' && prevSibling && textOf(prevSibling) === 'this.after',
  )
  return [
    ...new Set(calls.flatMap((call) => call.getChildren('String')).map((name) => textOf(name).slice(1, -1))),
  ]
}
