// Measures a drill by what users were told: the domain invariants, and whether results arrived in time.

import type { Measurement } from '../../../src/design/index.ts'
import { formatThousands, pluralize } from '../../../src/kit/index.ts'
import { type InvariantId, listViolations } from '../measure/invariants/index.ts'
import { listSteps } from '../measure/invariants/steps.ts'
import { auditLedger, findLosses } from '../measure/ledger/partitions.ts'
import { describeFanOut, evidenceOf, STALLED_US } from './evidence.ts'
import { type Finding, observeBacklog, reportErrors, type Span, withFaults } from './facts.ts'

export function measureInvariant(span: Span, id: InvariantId): Measurement {
  const violations = listViolations(id, evidenceOf(span.run))
  const [first] = violations
  if (first === undefined) return { value: 0, atUs: span.from.atUs, explanation: null, component: null }
  const explanation = first.explain()
  const { atUs } = first.at
  const label = violations.length > 1 ? `First of ${formatThousands(violations.length)} violations: ` : ''
  return {
    value: violations.length,
    steps: listSteps(explanation),
    atUs,
    ...reportMoment(span, label + explanation.text, atUs),
  }
}

/** Adds what was recorded up to this moment: faults, lost writes, and a stalled queue. */
function reportMoment(drilled: Span, summary: string, atUs: number): Finding {
  const samples = drilled.samples.filter((each, i) => i === 0 || each.atUs <= atUs)
  const to = samples.at(-1)!
  const span = { ...drilled, samples, to, strikes: drilled.strikes.filter((each) => each.atUs < atUs) }
  const { lostWrites } = to.counts
  const { nodes, truth } = span.run
  const losses = findLosses(auditLedger(truth.ledger.entries, nodes), nodes).incidents
  const backlog = to.oldest && to.atUs - to.oldest.atUs >= STALLED_US ? observeBacklog(span, to) : null
  return withFaults(
    span,
    [
      summary,
      lostWrites > 0 && `By then, the system had lost ${pluralize(lostWrites, 'acknowledged write')}.`,
      // The loss may be more recent than the latest sample.
      losses.first !== null && losses.first.atUs <= atUs && losses.explanation,
      ...(backlog ? [...backlog.facts, describeFanOut(span.run, atUs)] : []),
    ],
    backlog?.component,
  )
}

/** The share of requests that were neither confirmed nor declined within the deadline. */
export function measureUnanswered(span: Span): Measurement {
  const { run, from, to, deadlineUs, graded } = span
  const isInSpan = (atUs: number) => atUs >= from.atUs && atUs < to.atUs
  const requests = evidenceOf(run)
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
      ? reportErrors(span, errors)
      : reportMoment(span, 'Requests were accepted, but push did not get their results in time.', atUs)
  return { value: requests.length === 0 ? null : late.length / requests.length, atUs, ...finding }
}
