// An oracle states what a node's card must show, straight from the node's disk, memory and timers. It must not call the
// system's view code, or the test would compare that code with itself.

import assert from 'node:assert/strict'
import type { LogEntryPicture, NodePart, PartValue } from '../../src/kit/pictures/nodeParts.ts'
import type { NodePicture } from '../../src/kit/pictures/picture.ts'
import type { PictureView } from '../../src/kit/system/sim.ts'

/** Plain text checks only the text. An object also checks the marks that it names; `undefined` means "not set". */
export type Value =
  | string
  | number
  | {
      readonly text: string | number
      readonly state?: PartValue['state'] | undefined
      readonly isVolatile?: boolean
      readonly tag?: string
      readonly note?: string | undefined
    }

export type Expected =
  /** A counter. Null is a dash. */
  | Value
  | null
  | { readonly dueUs: number | null }
  /** The whole log from index `first`, the whole table, or all items in any order. */
  | {
      readonly first: number
      readonly log: readonly Value[]
      /** An index that must be drawn if the log has it. Only that entry may be followed by a gap. */
      readonly pinned?: number | null
    }
  | { readonly rows: Readonly<Record<string, Value>> }
  | { readonly items: readonly Value[] }

/** By the title of each part, including the headline. */
export type Oracle = (
  node: PictureView['nodes'][number],
  view: PictureView,
  /** Only to find out what the card has chosen to show, such as which transaction. */
  card: NodePicture,
) => Readonly<Record<string, Expected>>

export function checkCard(card: NodePicture, expected: ReturnType<Oracle>): void {
  const parts = [...(card.headline ? [card.headline] : []), ...(card.parts ?? [])]
  assert.deepEqual(
    parts.map(({ title }) => title).sort(),
    Object.keys(expected).sort(),
    `the parts of ${card.id}`,
  )
  for (const part of parts) checkPart(part, expected[part.title]!, `${card.id}, ${part.title}`)
}

function matches(drawn: PartValue & Pick<LogEntryPicture, 'tag' | 'note'>, value: Value): boolean {
  const { text, ...marks } = typeof value === 'object' ? value : { text: value }
  const actual = {
    state: drawn.state,
    isVolatile: drawn.isVolatile ?? false,
    tag: drawn.tag,
    note: drawn.note,
  }
  return (
    drawn.text === String(text) &&
    Object.entries(marks).every(([key, mark]) => actual[key as keyof typeof actual] === mark)
  )
}

function checkPart(part: NodePart, expected: Expected, name: string): void {
  const check = (isTrue: boolean) =>
    isTrue ||
    assert.fail(`${name}: drew ${JSON.stringify(part)}, but the state is ${JSON.stringify(expected)}`)
  if (expected === null || typeof expected !== 'object' || 'text' in expected)
    check(part.kind === 'counter' && matches(part, expected ?? '–'))
  else if ('dueUs' in expected)
    check(part.kind === 'timer' && (part.span?.untilUs ?? null) === expected.dueUs)
  else if ('log' in expected) {
    const { first, log, pinned = null } = expected
    const last = log.length === 0 ? undefined : first + log.length - 1
    check(
      part.kind === 'log' &&
        part.entries.at(-1)?.index === last &&
        (pinned === null ||
          log[pinned - first] === undefined ||
          part.entries.some(({ index }) => index === pinned)) &&
        part.entries
          .slice(0, -1)
          .every(({ index }, i) => index === pinned || part.entries[i + 1]!.index === index + 1) &&
        part.entries.every((entry) => matches(entry, log[entry.index - first] ?? '?')),
    )
  } else if ('rows' in expected) {
    const total = Object.keys(expected.rows).length
    check(
      part.kind === 'table' &&
        part.total === total &&
        part.rows.length === Math.min(total, part.lines) &&
        part.rows.every((row) => matches(row, expected.rows[row.key] ?? '?')),
    )
  } else {
    const { items } = expected
    check(
      part.kind === 'queue' &&
        part.total === items.length &&
        part.items.length >= Math.min(1, items.length) &&
        part.items.every((item) => items.some((each) => matches(item, each))),
    )
  }
}
