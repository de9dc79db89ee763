// The thumbnail of a single database: two sessions on either side of it, with their statements in time order.

import { LANES, type LanesStill, type StillNote } from '../../src/catalog/thumbnail.ts'
import { hueOf, type OperationPicture, type TrailPicture } from '../../src/kit/pictures/picture.ts'
import type { Frame } from '../../src/lab/run/frame.ts'
import { layOutLanes } from './lanes.ts'

const MAX_LABEL_LENGTH = 32
const LABEL_OFFSET = 13

export function drawSessions({ cluster, operations, lanes }: Frame): LanesStill {
  const server = cluster.nodes.find(({ glyph }) => glyph !== 'client')!
  const clients = cluster.nodes.filter(({ glyph }) => glyph === 'client').slice(0, 2)
  const sessions = clients.map(({ id }, i) => ({
    node: id,
    hue: hueOf(i + 1),
    statements: operations.filter(({ client }) => client === id),
  }))
  const trails = sessions
    .flatMap(({ hue, statements }) => statements.map((statement) => toTrail(statement, server.id, hue)))
    .sort((a, b) => a.id - b.id)
  const spans = sessions.flatMap(({ node, hue, statements }) =>
    statements.slice(0, 1).map(({ invokedUs }) => ({
      node,
      hue,
      fromUs: invokedUs,
      untilUs: statements.at(-1)!.completedUs,
      style: 'locks' as const,
    })),
  )
  const still = layOutLanes(clients.toSpliced(1, 0, server), trails, lanes, spans)
  const notes = sessions.flatMap(({ hue, statements }, i): StillNote[] => {
    const y = still.names[2 * i]![0] + (i === 0 ? -LABEL_OFFSET : LABEL_OFFSET)
    const text = findLongestLabel(statements)
    return text === undefined ? [] : [{ x: (LANES.left + LANES.right) / 2, y, text, hue }]
  })
  return { ...still, notes }
}

function toTrail(
  { id, client, invokedUs, completedUs }: OperationPicture,
  to: string,
  hue: TrailPicture['hue'],
): TrailPicture {
  return {
    id,
    from: client,
    to,
    sentUs: invokedUs,
    endUs: completedUs ?? invokedUs,
    mark: 'request',
    hue,
    lost: null,
  }
}

/** The longest statement that fits is the most specific one. */
function findLongestLabel(statements: readonly OperationPicture[]): string | undefined {
  return statements
    .map(({ label }) => label)
    .filter(({ length }) => length <= MAX_LABEL_LENGTH)
    .sort((a, b) => b.length - a.length)[0]
}
