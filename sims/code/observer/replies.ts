// Checks of single replies: echoes and generated IDs.

import type { Operation, WorldView } from '../../../src/kit/index.ts'
import { showValue } from '../protocol/requests.ts'
import type { Finding, Requirement, Truth } from '../system.ts'

/** Builds a check of the successful replies to one kind of request. */
export function onReplyTo(
  op: string,
  check: (operation: Operation, node: string, world: WorldView, truth: Truth) => Finding,
): NonNullable<Requirement['checkRequest']> {
  return ({ operation, node }, world, truth) =>
    operation.f === op && operation.outcome === 'ok' ? check(operation, node, world, truth) : null
}

export const sameText: Requirement = {
  id: 'sameText',
  title: 'The reply is the request’s text',
  formal: 'Validity',
  text: 'Each reply is exactly the `text` of its own request.',
  checkRequest: onReplyTo('echo', ({ client, value, result }, node) =>
    result === value ? null : `${client} sent ${showValue(value)}, but ${node} replied ${showValue(result)}`,
  ),
}

export const uniqueIds: Requirement = {
  id: 'uniqueIds',
  title: 'No ID is issued twice',
  formal: 'Uniqueness',
  text: 'Every ID is a whole number below 2⁵³, and no two replies have the same ID.',
  checkRequest: onReplyTo('generate', ({ id, client, result }, node, { history }) => {
    if (!Number.isSafeInteger(result))
      return `${node} issued the ID ${showValue(result)}, which is not a whole number below 2⁵³`
    const twin = history.find((other) => other.result === result && other.id !== id)
    return twin
      ? {
          text: `${node} gave ${client} the ID ${result}, which ${twin.key === node ? 'it' : twin.key} had already given to ${twin.client}`,
          requests: [twin.id],
        }
      : null
  }),
}

export const increasingIds: Requirement = {
  id: 'increasingIds',
  title: 'Each node’s IDs increase',
  formal: 'Monotonicity',
  text: 'A node never issues a smaller ID than it did before, even after a restart. Gaps are fine.',
  checkRequest: onReplyTo('generate', ({ invokedRow, result }, node, { history }) => {
    if (typeof result !== 'number') return null
    const larger = history.findLast(
      (other) =>
        other.key === node &&
        typeof other.result === 'number' &&
        other.completedRow! <= invokedRow &&
        other.result > result,
    )
    return larger
      ? {
          text: `${node} issued the ID ${showValue(result)} after the larger ID ${showValue(larger.result)}`,
          requests: [larger.id],
        }
      : null
  }),
}
