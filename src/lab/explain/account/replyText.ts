// Describes how a user's own request ended: "c2 got x=3, which is stale: x=7 was acknowledged".

import type { World } from '../../../engine/world.ts'
import { faultsDuring } from '../../../kit/account/faultHistory.ts'
import { haltedStatusOf, listNodes } from '../../../kit/account/reachability.ts'
import type { AccountWords } from '../../../kit/account/words.ts'
import type { Operation } from '../../../kit/engineTypes.ts'
import type { WrongAnswer } from '../../../kit/pictures/picture.ts'
import type { Sim } from '../../../kit/system/sim.ts'
import { milliseconds } from '../../../kit/system/words.ts'
import type { Consequence } from './picture.ts'

interface Wording {
  readonly sim: Sim
  readonly words: AccountWords
}

export function describeReply(
  { sim, words }: Wording,
  operation: Operation,
  world: World,
): Pick<Consequence, 'text' | 'tone'> {
  const wrong = sim.wrong(world.truth, world.violations)[operation.id]
  const isAnswered = sim.isAnswer?.(operation) ?? operation.outcome === 'ok'
  const text =
    words.reply?.(operation, world) ?? (isAnswered ? describeAnswer : describeFailure)(sim, operation)
  if (wrong !== undefined) return { tone: 'harm', text: describeWrong(text, operation, wrong, world) }
  return { tone: isAnswered ? 'event' : 'harm', text }
}

/** Describes how a request ended after a fault began while the request was in progress. */
export function describeInterrupted(system: Wording, operation: Operation, world: World): string {
  const { client, outcome } = operation
  const request = nameRequest(system, operation)
  const own = outcome === 'ok' ? system.words.fate?.(operation, world) : null
  const clause = own ?? asClause(describeReply(system, operation, world).text, world.nodes)
  return `Outcome of ${client}’s pending ${request}: ${clause}`
}

export function describeLateAnswer({ client, invokedUs }: Operation, server: string, world: World): string {
  // The reply may have reached a paused client long before it was read.
  const wasPaused = haltedStatusOf(faultsDuring(world, invokedUs, world.nowUs), client) === 'paused'
  const ending = wasPaused ? `${client} read ${server}’s answer` : `${server} answered`
  return `In the end ${ending}, after ${milliseconds(world.nowUs - invokedUs)} ms.`
}

export function nameRequest({ sim, words }: Wording, operation: Operation): string {
  const own = words.requestName?.(operation)
  if (own) return own
  if (operation.f === 'write') return `write ${sim.operation(operation).label}`
  return operation.f === 'read' ? 'read' : 'request'
}

/** Prefixes a reply with the servers at which the client retried: "c1 retried at n2 and got x=3". */
export function describeRetried(
  client: string,
  servers: readonly string[],
  answeredBy: string | undefined,
  reply: string,
): string {
  const distinct = [...new Set(servers)]
  const last = distinct.at(-1) === servers.at(-1) ? '' : ` (last at ${servers.at(-1)})`
  const start = `${client} retried at ${listNodes(distinct)}${last}`
  if (answeredBy && answeredBy !== servers.at(-1))
    return `${start}, but the answer came from ${answeredBy}. ${reply}`
  if (!reply.startsWith(`${client} `)) return `${start.replace(' retried', ' had retried')}. ${reply}`
  return `${start}${distinct.length > 1 ? ', then' : ' and'}${reply.slice(client.length)}`
}

/** Lowercases the first word, unless it is a node name or an acronym. */
export function lowerFirst(text: string, nodes: readonly { readonly id: string }[]): string {
  return text.replace(/^[A-Z][a-z]*\b/, (word) =>
    nodes.some(({ id }) => id === word) ? word : word.toLowerCase(),
  )
}

/** Avoids a second colon in the sentence. */
function asClause(text: string, nodes: readonly { readonly id: string }[]): string {
  return lowerFirst(text, nodes).replace(/: (.*?)(\. |$)/, ' ($1)$2')
}

function describeAnswer(sim: Sim, operation: Operation): string {
  const { client, f, key, outcome, result } = operation
  const { answer } = sim.operation(operation)
  if (outcome !== 'ok') return `The request was declined${answer === 'refused' ? '' : `: ${answer}`}`
  const value = answer.startsWith(`${key}=`) ? answer : `${key}=${answer}`
  if (f === 'read') return result === null ? `${client} found no ${key}` : `${client} got ${value}`
  return answer === 'OK' ? `${client} got an acknowledgement` : `${client} got the reply “${answer}”`
}

function describeFailure(sim: Sim, operation: Operation): string {
  const { client, f, outcome } = operation
  const noun = f === 'read' || f === 'write' ? f : 'request'
  const isRefused = sim.operation(operation).answer.startsWith('refused')
  if (outcome === 'fail' || f === 'read') return `The ${noun} ${isRefused ? 'was rejected' : 'failed'}`
  return `${client} ${isRefused ? 'got an error' : 'gave up'}: the ${noun} may or may not have taken effect`
}

function describeWrong(
  got: string,
  operation: Operation,
  { word, truth, explanation }: WrongAnswer,
  world: World,
): string {
  if (word === 'lost' || word === 'dropped')
    return /\blost\b/.test(got) ? got : `${got}, but the write was already lost`
  if (word.startsWith('wrong')) return `${got}, which is wrong: it should be ${truth}`
  if (operation.f !== 'read')
    return `${got}, with an anomaly: ${word}${explanation ? `. ${explanation}` : ''}`
  if (truth === `${operation.key} exists`) return `${got}, although that key should exist`
  // A system that merges updates names a missed one, such as "add tea", rather than the latest value.
  const isUpdate = world.history.some(({ f }) => truth.startsWith(`${f} `))
  if (got.endsWith(truth)) return `${got}, which misses later writes that happen to leave the same value`
  if (isUpdate) return `${got}, which is stale: it misses at least one acknowledged write`
  const isAcknowledged = world.history.some(
    (each) =>
      each.outcome === 'ok' &&
      each.key === operation.key &&
      each.completedRow! < operation.invokedRow &&
      `${each.key}=${each.value}` === truth,
  )
  return `${got}, which is stale: ${isAcknowledged ? `${truth} was acknowledged` : `the latest is ${truth}`}`
}
