// Measures a drill by what users were told: the domain invariants, and whether results arrived in time.

import type { Measurement } from '../../../src/design/index.ts'
import { S } from '../../../src/kit/util/time.ts'
import { checkInvariant, gatherEvidence, type InvariantId } from '../invariants/index.ts'
import { auditLedger, findLosses } from '../ledger/partitions.ts'
import {
  describeOpenBreaker,
  explainBacklog,
  explainErrors,
  type Finding,
  type Span,
  withCause,
} from './explain.ts'

/** The invariants that a stalled queue can break. */
const TIME_BOUND_INVARIANTS: readonly InvariantId[] = [
  'undeliveredMessages',
  'missingCharges',
  'missingResults',
  'staleFeeds',
]
const STALLED_US = 1.5 * S

export function measureInvariant(span: Span, id: InvariantId): Measurement {
  const { count, first, explanation, steps } = checkInvariant(
    id,
    gatherEvidence(span.run.truth.ledger.history!, span.run.nowUs),
  ).harm
  const cause =
    first && TIME_BOUND_INVARIANTS.includes(id)
      ? explainDelay(span, first.atUs)
      : first && explainLoss(span, first.atUs)
  // A race needs no fault, so a fault is named only if the explanation involves it.
  const strikes = span.strikes.filter(
    ({ atUs, component }) =>
      first && atUs < first.atUs && (cause || (component && explanation!.includes(component.name))),
  )
  const text = [explanation, cause?.explanation].filter(Boolean).join(' ')
  return {
    value: count,
    ...(steps && { steps }),
    atUs: first?.atUs ?? span.from.atUs,
    ...withCause({ ...span, strikes }, text, cause?.component ?? undefined),
  }
}

function explainLoss({ run: { nodes, truth } }: Span, atUs: number): Finding | null {
  const { first, explanation } = findLosses(auditLedger(truth.ledger.entries, nodes), nodes).incidents
  return first !== null && first.atUs <= atUs ? { explanation, component: null } : null
}

function explainDelay(drilled: Span, atUs: number): Finding | null {
  const span = { ...drilled, strikes: drilled.strikes.map((strike) => ({ ...strike, text: '' })) }
  const breaker = describeOpenBreaker(span)
  if (breaker !== null) return { explanation: breaker, component: null }
  const sample = span.run.samples.findLast((each) => each.atUs <= atUs)
  if (sample?.oldest && sample.atUs - sample.oldest.atUs >= STALLED_US) return explainBacklog(span, sample)
  const loss = explainLoss(span, atUs)
  if (loss !== null) return loss
  const hasDrops = Object.values(span.run.truth.ledger.tally.dropped).some((count) => count > 0)
  return hasDrops
    ? { explanation: 'Fire-and-forget calls failed, and nothing repeats those.', component: null }
    : null
}

/** The share of requests that were neither confirmed nor declined within the deadline. */
export function measureUnanswered(span: Span): Measurement {
  const { run, from, to, deadlineUs, graded } = span
  const isInSpan = (atUs: number) => atUs >= from.atUs && atUs < to.atUs
  const requests = gatherEvidence(run.truth.ledger.history!, run.nowUs)
    .requestsOf(...graded.challenge.flows!.map(({ action }) => action))
    .filter(({ sent }) => isInSpan(sent.atUs))
  const late = requests.filter(({ sent, told }) => told === undefined || told.atUs - sent.atUs > deadlineUs)
  const typical = late[late.length >> 1]
  const atUs = typical ? Math.min(run.nowUs, typical.sent.atUs + deadlineUs) : from.atUs
  const errors = run.requests.filter(
    ({ startUs, endUs, why }) =>
      isInSpan(startUs) && (why !== '' || (endUs ?? run.nowUs) - startUs >= deadlineUs),
  )
  const finding =
    2 * errors.length >= late.length
      ? explainErrors(span, errors)
      : withCause(
          span,
          `Requests were accepted, but push did not get their results in time. ${explainDelay(span, atUs)?.explanation ?? ''}`,
        )
  return { value: requests.length === 0 ? null : late.length / requests.length, atUs, ...finding }
}
