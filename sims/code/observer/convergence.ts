// Checks of eventually consistent reads: a read has nothing that was never sent, and everything that is old enough.

import type { Json, Operation, WorldView } from '../../../src/kit/index.ts'
import type { NodeMemory } from '../protocol/node.ts'
import { showValue } from '../protocol/requests.ts'
import type { Requirement } from '../system.ts'
import { describeHealth, isHealthySince, listServers, secondsText } from './health.ts'
import { onReplyTo } from './replies.ts'

/** Updates that may have taken effect. */
function listSent({ history }: WorldView, op: string): Operation[] {
  return history.filter(({ f, outcome }) => f === op && outcome !== 'fail')
}

function listAcknowledged(world: WorldView, op: string, byUs: number): Operation[] {
  return listSent(world, op).filter(({ outcome, completedUs }) => outcome === 'ok' && completedUs! <= byUs)
}

export function findListProblem(node: string, result: Json): string | null {
  if (!Array.isArray(result))
    return `${node} answered a read with ${showValue(result)}, which is not an array`
  if (new Set(result).size === result.length) return null
  return `A read at ${node} returned ${showValue(result.find((value, i) => result.indexOf(value) < i))} twice`
}

export const itemsOf = (result: Json): readonly Json[] => (Array.isArray(result) ? result : [])

export const onlyBroadcastValues: Requirement = {
  id: 'integrity',
  title: 'Reads return only broadcast values',
  formal: 'Integrity',
  text: 'A read returns an array of values that clients have broadcast, in any order, each at most once.',
  checkRequest: onReplyTo('read', ({ result }, node, world) => {
    const sent = new Set(listSent(world, 'broadcast').map(({ value }) => value))
    const invented = itemsOf(result).find((value) => !sent.has(value))
    if (invented === undefined) return findListProblem(node, result)
    if (invented === null)
      return `A read at ${node} lists undefined or null. Check the field names where you store values: onBroadcast gets request.value`
    const hint = typeof invented === 'number' ? '' : '. Values are numbers'
    return `A read at ${node} returned ${showValue(invented)}, which is not the value of an accepted broadcast${hint}`
  }),
}

export const deliveredWithin = (ageUs: number, recoveryUs: number): Requirement => ({
  id: 'delivery',
  title: 'Every value reaches every node',
  formal: 'Eventual delivery',
  text: `A read returns every value that any node acknowledged at least ${secondsText(ageUs)} earlier. This is not checked during a fault, or for ${secondsText(recoveryUs)} after it.`,
  hasDeadline: true,
  checkRequest: onReplyTo('read', ({ result, invokedUs }, node, world) => {
    if (!isHealthySince(world, invokedUs - recoveryUs)) return null
    const values = new Set(itemsOf(result))
    const missing = listAcknowledged(world, 'broadcast', invokedUs - ageUs).find(
      ({ value }) => !values.has(value),
    )
    if (missing === undefined) return null
    return {
      text: `${node} still lacks the value ${missing.value} (${describeHealth(world)}). ${missing.key} acknowledged it ${secondsText(world.nowUs - missing.completedUs!)} ago`,
      requests: [missing.id],
    }
  }),
})

const countSent = (memory: NodeMemory | null): number => memory?.runtime.sent ?? 0

export const messageBudget = (maxMessages: number, intervalUs: number): Requirement => ({
  id: 'messageBudget',
  title: 'Nodes stay within the message budget',
  formal: 'Message complexity',
  text: `Until the first fault, all nodes together send each other at most ${maxMessages} messages in each ${secondsText(intervalUs)}. A message can be large, and replies to clients are free.`,
  hasDeadline: true,
  checkNode({ id }, world, truth) {
    if (!isHealthySince(world, 0)) return null
    const sent = listServers(world).reduce((sum, { memory }) => sum + countSent(memory), 0)
    const interval = Math.floor(world.nowUs / intervalUs)
    if (interval > truth.budget.interval) truth.budget = { interval, sentBefore: sent }
    const spent = sent - truth.budget.sentBefore
    if (spent <= maxMessages) return null
    return `With ${id}’s latest, the nodes have sent ${spent} messages in ${Math.ceil((world.nowUs % intervalUs) / 1000)} ms. The budget is ${maxMessages} per ${secondsText(intervalUs)}`
  },
})

const sumOf = (adds: readonly Operation[]): number => adds.reduce((sum, { value }) => sum + Number(value), 0)

export const noOvercount: Requirement = {
  id: 'noOvercount',
  title: 'Nothing is counted twice',
  formal: 'Integrity',
  text: 'A read returns a whole number from 0 to the sum of all amounts sent so far.',
  checkRequest: onReplyTo('read', ({ result }, node, world) => {
    if (!Number.isInteger(result) || Number(result) < 0)
      return `${node} answered a read with ${showValue(result)}, which is not a count`
    const adds = listSent(world, 'add')
    const sum = sumOf(adds)
    return Number(result) > sum
      ? {
          text: `${node} reports ${result}, but clients have added only ${sum}`,
          requests: adds.map(({ id }) => id),
        }
      : null
  }),
}

export const countedWithin = (recoveryUs: number): Requirement => ({
  id: 'noUndercount',
  title: 'Every addition reaches every node',
  formal: 'Convergence',
  text: `A read includes every amount that any node acknowledged at least ${secondsText(recoveryUs)} earlier. This is not checked during a fault, or for ${secondsText(recoveryUs)} after it.`,
  hasDeadline: true,
  checkRequest: onReplyTo('read', ({ result, invokedUs }, node, world) => {
    if (!isHealthySince(world, invokedUs - recoveryUs)) return null
    const adds = listAcknowledged(world, 'add', invokedUs - recoveryUs)
    const sum = sumOf(adds)
    if (typeof result !== 'number' || result >= sum) return null
    return {
      text: `${node} reports ${showValue(result)}, ${describeHealth(world)}. Additions totaling ${sum} were acknowledged over ${secondsText(recoveryUs)} ago`,
      requests: adds.map(({ id }) => id),
    }
  }),
})
