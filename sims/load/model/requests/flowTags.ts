// The tags that a flow's request carries from hop to hop. Unless a request has data or a job of its own, its tags depend
// only on its path, so all requests on one path share one frozen object.

import type { FlowPlan } from '../../../../src/design/flowPlan.ts'
import type { Tags } from './messages.ts'
import { type Draft, withLeg } from './requestMetadata.ts'

/** What a hop changes in the tags. */
interface Step {
  readonly operation: Tags['operation']
  /** Added to the lineage. */
  readonly pathId: number
  readonly leg: number | undefined
}

const firstTags = new WeakMap<FlowPlan, readonly [read: Tags, write: Tags]>()
/** For each shared object, the steps that requests have taken from it. */
const successors = new WeakMap<Tags, { readonly step: Step; readonly tags: Tags }[]>()

export function firstTagsOf(plan: FlowPlan, flow: number, isWrite: boolean): Tags {
  let known = firstTags.get(plan)
  if (known?.[0].flow !== flow) {
    known = [share({ flow }), share({ flow, operation: 'write' })]
    firstTags.set(plan, known)
  }
  return known[isWrite ? 1 : 0]
}

export function tagsAfter(tags: Tags, step: Step): Tags {
  const known = successors.get(tags)
  if (known === undefined) return applyStep(tags, step)
  const { pathId, operation, leg } = step
  for (const { step: taken, tags: next } of known)
    if (taken.pathId === pathId && taken.operation === operation && taken.leg === leg) return next
  const next = share(applyStep(tags, step))
  known.push({ step, tags: next })
  return next
}

function applyStep(tags: Tags, { pathId, operation, leg }: Step): Tags {
  const next: Draft<Tags> = Object.assign({}, withLeg(tags, leg))
  next.lineage = ((tags.lineage ?? 0) + pathId) >>> 0
  if (operation) next.operation = operation
  return next
}

function share(tags: Tags): Tags {
  successors.set(tags, [])
  return Object.freeze(tags)
}
