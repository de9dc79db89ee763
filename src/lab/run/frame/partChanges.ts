// Marks what changed on each node card, by comparing the card's parts with the same parts at an earlier moment of the
// run.

import type {
  CounterPart,
  LogEntryPicture,
  LogPart,
  NodePart,
  PartValue,
} from '../../../kit/pictures/nodeParts.ts'
import type { DrawnNode } from '../../../kit/pictures/picture.ts'

export function markChanges<Node extends DrawnNode>(node: Node, earlier: DrawnNode | undefined): Node {
  if (earlier === undefined) return node
  const { headline, parts } = node
  return {
    ...node,
    ...(headline && { headline: markCounter(headline, earlier.headline) }),
    ...(parts && { parts: parts.map((part, i) => markPart(part, earlier.parts?.[i])) }),
  }
}

function markPart(part: NodePart, earlier: NodePart | undefined): NodePart {
  if (part.kind === 'counter' && earlier?.kind === 'counter') return markCounter(part, earlier)
  if (part.kind === 'log' && earlier?.kind === 'log') return markLog(part, earlier)
  if (part.kind === 'table' && earlier?.kind === 'table') {
    const wasComplete = earlier.total === earlier.rows.length
    const rows = part.rows.map((row) => {
      const old = earlier.rows.find(({ key }) => key === row.key)
      return markIf(old ? old.text !== row.text : wasComplete, row)
    })
    return { ...part, rows }
  }
  if (part.kind === 'queue' && earlier?.kind === 'queue' && earlier.total === earlier.items.length) {
    const known = new Set(earlier.items.map(({ text }) => text))
    return { ...part, items: part.items.map((item) => markIf(!known.has(item.text), item)) }
  }
  return part
}

function markCounter(counter: CounterPart, earlier: CounterPart | undefined): CounterPart {
  return markIf(earlier !== undefined && earlier.text !== counter.text, counter)
}

/**
 * Marks new and replaced log entries. The current and the earlier picture each hold only the tail of the log, so an
 * entry is not compared if it comes before the start of either tail.
 */
function markLog(log: LogPart, earlier: LogPart): LogPart {
  const find = ({ entries }: LogPart, { index }: LogEntryPicture) =>
    entries.find((each) => each.index === index)
  const isReplaced = (entry: LogEntryPicture, other: LogPart) => {
    const twin = find(other, entry)
    if (twin !== undefined) return twin.text !== entry.text || twin.tag !== entry.tag
    return entry.index > (other.entries.at(-1)?.index ?? -1)
  }
  // If a log has no entries but has an `empty` label, it was compacted, so its old entries do not count as discarded.
  const discarded =
    log.entries.length === 0 && log.empty ? [] : earlier.entries.filter((old) => isReplaced(old, log))
  return {
    ...log,
    entries: log.entries.map((entry) => markIf(isReplaced(entry, earlier), entry)),
    ...(discarded.length > 0 && { discarded }),
  }
}

function markIf<Value extends PartValue>(isChanged: boolean, value: Value): Value {
  return isChanged ? { ...value, isChanged } : value
}
