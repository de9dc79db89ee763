// Draws the "See as one node" view: one node's card, based only on that node's state and not on what the observer
// knows.

import { hueOf, type KnownNode, PLAIN_NODE } from '../../../src/kit/index.ts'
import type { Knowing, OwnPast } from '../system.ts'
import { NO_VERDICTS } from './copies.ts'
import {
  countKeyLines,
  drawCache,
  drawDatabase,
  drawDirectory,
  isDataNode,
  label,
  untilRetry,
} from './picture.ts'
import { describeClientStatus } from './status.ts'
import { drawStore } from './storeCard.ts'

export const knowing: Knowing = { self }

function self({ self: node, nodes, settings, nowUs }: OwnPast): KnownNode {
  const hue = hueOf(nodes.filter(isDataNode).findIndex(({ id }) => id === node.id) + 1)
  switch (node.process) {
    case 'store': {
      const keyLines = countKeyLines(node.disk.view?.now.keys, settings)
      const unknown = { verdicts: NO_VERDICTS, latestEpoch: 0, queued: 0, isAwaited: false }
      return drawStore(node, { hue, keyLines, retryInUs: untilRetry(node, nowUs), ...unknown })
    }
    case 'cache':
      return drawCache(node, hue)
    case 'directory':
      return drawDirectory(node)
    case 'database':
      return drawDatabase(node, 0)
    case 'client': {
      const { memory } = node
      const caption = memory?.task
        ? label(memory.task)
        : memory?.view
          ? `has map ${memory.view.epoch}`
          : 'client'
      return {
        ...PLAIN_NODE,
        glyph: 'client',
        letter: 'c',
        caption,
        detail: memory && describeClientStatus(memory, 0),
      }
    }
  }
}
