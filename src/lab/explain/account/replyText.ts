// Describes how a user's own request ended: "c2 got x=3, which is stale: x=7 was acknowledged".

import type { World } from '../../../engine/world.ts'
import type { AccountWords } from '../../../kit/account/words.ts'
import type { Operation } from '../../../kit/engineTypes.ts'
import type { WrongAnswer } from '../../../kit/pictures/picture.ts'
import type { Sim } from '../../../kit/system/sim.ts'
import type { Consequence } from './picture.ts'

export function describeReply(
  { sim, words }: { readonly sim: Sim; readonly words: AccountWords },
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
  if (word === 'lost' || word === 'dropped') return `${got}, but the write was already lost`
  if (word.startsWith('wrong')) return `${got}, which is wrong: it should be ${truth}`
  if (operation.f !== 'read')
    return `${got}, with an anomaly: ${word}${explanation ? `. ${explanation}` : ''}`
  const isAcknowledged = world.history.some(
    (each) =>
      each.outcome === 'ok' &&
      each.key === operation.key &&
      each.completedRow! < operation.invokedRow &&
      `${each.key}=${each.value}` === truth,
  )
  return `${got}, which is stale: ${isAcknowledged ? `${truth} was acknowledged` : `the latest is ${truth}`}`
}
