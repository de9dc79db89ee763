// Draws the current sagas as rows of steps with their compensations, from the logs and the requests in progress.

import type { StepPicture, StepsPicture } from '../../../src/kit/pictures/transactionsPicture.ts'
import type { SagaFate } from '../observer/truth.ts'
import type { Part } from '../protocol/messages.ts'
import { stepName } from '../protocol/site/step.ts'
import { isSite } from '../protocol/state.ts'
import type { PictureView } from '../system.ts'
import { hueOfName } from './hue.ts'
import { opText } from './names.ts'

/** The maximum number of sagas drawn. Sagas in progress take priority over finished ones. */
const MAX_SAGAS_SHOWN = 3

export function stepsOf(view: PictureView): readonly StepsPicture[] {
  const { truth } = view
  const known = truth.sagaNames.map((tx) => truth.sagas[tx]!).filter(hasWrites)
  const open = known.filter(({ ended }) => ended === null)
  const over = known.filter(({ ended }) => ended !== null)
  return [...over.slice(-MAX_SAGAS_SHOWN), ...open]
    .slice(-MAX_SAGAS_SHOWN)
    .map((saga) => pictureOf(saga, view))
}

/** Whether the saga writes anything. Read-only sagas have nothing to compensate and are not shown. */
function hasWrites({ parts }: SagaFate): boolean {
  return parts.some(({ ops }) => ops.some(({ kind }) => kind === 'add'))
}

function pictureOf(saga: SagaFate, view: PictureView): StepsPicture {
  const current = currentStep(saga, view)
  const hasPivot = view.settings.pivot === 'card' && saga.parts.length > 2
  return {
    ...{ of: saga.tx, hue: hueOfName(saga.tx), says: sagaStatusText(saga) },
    steps: saga.parts.map((part, i) => ({
      title: opsText(part, 1),
      node: part.site,
      state: stateOf(saga, i, current),
      undo: hasPivot && i >= 1 ? null : opsText(part, -1),
      isPivot: hasPivot && i === 1,
    })),
  }
}

function sagaStatusText({ ended, isGoingBack }: SagaFate): string {
  if (ended === 'commit') return 'done'
  if (ended === 'abort') return 'undone'
  return isGoingBack ? 'compensating' : 'running'
}

/** The index of the step or compensation in progress, or -1 if there is none. */
function currentStep({ tx, parts }: SagaFate, { nodes }: PictureView): number {
  for (const { memory } of nodes.filter(isSite)) {
    if (memory === null) continue
    const { sagas, errands } = memory
    if (sagas[tx] !== undefined) return sagas[tx].step
    const step = parts.findIndex(
      (_, i) => errands[stepName(tx, i)] !== undefined || errands[`${stepName(tx, i)} undo`] !== undefined,
    )
    if (step >= 0) return step
  }
  return -1
}

function stateOf(saga: SagaFate, place: number, current: number): StepPicture['state'] {
  const step = `s${place + 1}`
  const isNow = saga.ended === null && place === current
  if (saga.undone[step] === true) return 'undone'
  if (saga.refused === step) return 'failed'
  if ((saga.net[step] ?? 0) > 0) return isNow && saga.isGoingBack ? 'undoing' : 'done'
  return isNow ? 'running' : 'ahead'
}

/** Formats the writes of a saga step, such as "item −1, shop +$40". If `sign` is −1, formats their compensation. */
function opsText({ ops }: Part, sign: 1 | -1): string {
  return ops
    .filter(({ kind }) => kind !== 'read')
    .map((op) => opText(op, sign))
    .join(', ')
}
