// Reads a step's operation and its options, as in `db.increment [by=-1, min=0]`.

import type { Hop } from '../design.ts'
import { type Kind, nounOf } from '../kinds.ts'
import {
  describeHome,
  HOP_OPTIONS,
  hopOptions,
  OPERATION_IDS,
  type OperationId,
  operationsAt,
} from '../operations.ts'
import { fail, failUnknown, quote, remove, replaceWith } from './problem.ts'
import { type OptionNodes, readOptions, takeOption } from './readOptions.ts'
import { childOf, type TextNode } from './syntax.ts'
import { optionName } from './vocabulary.ts'

/** Removes the operation's options from `nodes`. */
export function readOperation(
  target: TextNode,
  to: string,
  kind: Kind,
  nodes: OptionNodes,
): Pick<Hop, 'operation' | 'options'> {
  const word = childOf(target, 'Operation')
  if (!word) return {}
  const operation =
    OPERATION_IDS.find((each) => each === word.text) ?? failUnknown(word, 'operation', OPERATION_IDS)
  if (!operationsAt(kind).includes(operation))
    fail(
      target,
      `${quote(to)} is not ${describeHome(operation)}. Remove “.${operation}”`,
      replaceWith(target, to),
    )
  const options = readOptions(takeOwnOptions(nodes, operation, kind), HOP_OPTIONS, `.${operation}`)
  return { operation, ...(Object.keys(options).length > 0 && { options }) }
}

function takeOwnOptions(nodes: OptionNodes, operation: OperationId, kind: Kind): OptionNodes {
  const allowed = hopOptions(operation, kind).map(optionName)
  const own: OptionNodes = new Map()
  for (const name of HOP_OPTIONS.map(optionName)) {
    const node = takeOption(nodes, name)
    if (!node) continue
    if (!allowed.includes(name))
      fail(
        node,
        `${quote(name)} does not apply to .${operation} on this ${nounOf(kind)}. Its options are: ${allowed.join(', ') || 'none'}`,
        remove(node),
      )
    own.set(name, node)
  }
  return own
}
