// Measures a drill by what users were told: the domain invariants, and whether results arrived in time.

import type { Measurement } from '../../../src/design/index.ts'
import { formatThousands } from '../../../src/kit/index.ts'
import { type InvariantId, listViolations } from '../invariants/index.ts'
import { listSteps } from '../invariants/steps.ts'
import { type Blame, blame, type MissingEffect } from './blame.ts'
import { evidenceOf } from './evidence.ts'
import { explainErrors, type Finding, type Span, withCause } from './explain.ts'

const PUSH: MissingEffect = { kind: 'push', isTimed: true }
const WRITE: MissingEffect = { kind: 'write' }

/** The invariants that a request can break by leaving something undone. */
const MISSING_EFFECTS: Partial<Record<InvariantId, MissingEffect>> = {
  undeliveredMessages: PUSH,
  missingResults: PUSH,
  missingCharges: { kind: 'charge', isTimed: true },
  staleFeeds: { ...WRITE, isTimed: true },
  oversold: WRITE,
  doubleAssignments: WRITE,
  brokenCodes: WRITE,
  wrongPresence: WRITE,
  unrecordedCharges: WRITE,
  stuckPayments: WRITE,
}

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
    ...withBlame(span, label + explanation.text, blame(span, explanation, atUs, MISSING_EFFECTS[id])),
  }
}

function withBlame(span: Span, summary: string, { strikes, text, component }: Blame): Finding {
  return withCause({ ...span, strikes }, `${summary} ${text ?? ''}`, component ?? undefined)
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
      ? explainErrors(span, errors)
      : withBlame(
          span,
          'Requests were accepted, but push did not get their results in time.',
          blame(span, { requests: [typical!] }, atUs, PUSH),
        )
  return { value: requests.length === 0 ? null : late.length / requests.length, atUs, ...finding }
}
