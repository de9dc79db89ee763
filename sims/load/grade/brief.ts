// Writes the text of a challenge. Figures come from the challenge's data, so the text always matches what is graded.

import { ACTIONS } from '../../../src/design/actions.ts'
import {
  type ChallengeBrief,
  type Component,
  componentOptions,
  type Figure,
} from '../../../src/design/index.ts'
import { KINDS, kindSpecOf } from '../../../src/design/kinds.ts'
import { withOldCapacity } from '../../../src/design/migrate.ts'
import { kindName } from '../../../src/design/text/vocabulary.ts'
import { formatThousands, joinWithAnd, type Scenario } from '../../../src/kit/index.ts'
import { S } from '../../../src/kit/util/time.ts'
import { MAX_UNSAMPLED_UNITS } from '../compile/sampleLayout.ts'
import type { Challenge, Given, Limit, Metric, Requirement } from './challenge.ts'
import { MANAGED_NODES } from './cost.ts'
import { DEFAULT_DEADLINE_S } from './drill.ts'
import { METRICS } from './metrics.ts'
import { describeOption } from './optionText.ts'
import { componentOf, sampleOfChallenge, serverOf, workloadOf } from './roles.ts'

const PREPOSITIONS: Partial<Record<Metric, string>> = {
  degraded: 'without',
  activeServers: 'of',
  outdatedWrites: 'from',
}

export function describeLimit(limit: Limit): Figure {
  const { metric, users, only, component, afterS } = limit
  const value = 'max' in limit ? limit.max : limit.min
  const figure = METRICS[metric].format(value)
  const whose = [users, only].filter((each) => each !== undefined).join(' ')
  const parts = [
    figure.startsWith('no ') ? figure : `at ${'max' in limit ? 'most' : 'least'} ${figure}`,
    whose && `for ${users && only ? `${only} of ${users}` : whose}`,
    component && `${PREPOSITIONS[metric] ?? 'to'} ${component}`,
    afterS && `after ${afterS} s`,
  ]
  return { value, text: parts.filter(Boolean).join(' ') }
}

/**
 * Formats a measured value. If the value misses its limit, the text is precise enough to tell the value and the limit
 * apart.
 */
export function formatMeasured(limit: Limit, value: number): string {
  const { format } = METRICS[limit.metric]
  const [bound, isMissed] = 'max' in limit ? [limit.max, value > limit.max] : [limit.min, value < limit.min]
  const text = format(value)
  return isMissed && text === format(bound) ? `just ${'max' in limit ? 'over' : 'under'} ${text}` : text
}

export function describeRequirement({ id, title, goal, limits }: Requirement) {
  return { id, title, text: `${goal}: ${joinWithAnd(limits.map((limit) => describeLimit(limit).text))}.` }
}

export function describeJob({ job }: Challenge) {
  return { id: 'job', title: 'Does the job', text: job.text }
}

export function describeBudget({ budget }: Challenge) {
  return { id: 'budget', title: 'Cost', text: `Stay within ${formatThousands(budget)} cost units.` }
}

export function writeBrief(challenge: Challenge, { id, title, line }: Scenario): ChallengeBrief {
  const { task, requirements, slice, givens = [], hints, notSimulated, answers, mistakes } = challenge
  const groups = workloadOf(challenge).components
  const rate = groups.reduce((sum, { count, options }) => sum + count * Number(options.rate), 0)
  return {
    id,
    title,
    task,
    requirements: [
      describeJob(challenge),
      ...requirements.map(describeRequirement),
      describeBudget(challenge),
    ],
    workload:
      challenge.flows?.map(
        ({ name, action, rate }) => `${name}: ${formatThousands(rate)} req/s. ${ACTIONS[action].help}`,
      ) ?? groups.map((users) => `${users.name}: ${describeOptions(users)}`),
    slice:
      slice === undefined
        ? null
        : `1:${formatThousands(slice)} slice: simulating ${formatThousands(rate)} of ${formatThousands(rate * slice)} req/s. Size the design and its cost for the slice.`,
    givens: [
      describeServer(challenge, 'service'),
      describeServer(challenge, 'store'),
      ...(challenge.servers?.cache ? [`Cache server: ${describeOptions(serverOf(challenge, 'cache'))}`] : []),
      ...givens.map(describeGiven),
      ...describeSample(challenge),
      ...(challenge.homeRegion === undefined
        ? []
        : [`Components without a region run in ${challenge.homeRegion}`]),
      ...(challenge.sessionUs
        ? [`Unless you set it, a log’s session timeout is ${challenge.sessionUs / S} s`]
        : []),
      ...(challenge.visibilityUs
        ? [`Unless you set it, a queue’s visibility timeout is ${challenge.visibilityUs / S} s`]
        : []),
      '“After 2 s” allows for recovery: that limit counts only requests sent from 2 s into the drill',
      `A request that takes over ${challenge.deadlineS ?? DEFAULT_DEADLINE_S} s counts as an error`,
    ],
    budget: {
      limit: challenge.budget,
      unitCosts: [
        ...KINDS.flatMap(({ unitCost }) => unitCost ?? []),
        ...(challenge.flows
          ? [{ title: 'Managed database', cost: MANAGED_NODES * kindSpecOf('store').unitCost!.cost }]
          : []),
      ],
    },
    hints,
    notSimulated: [
      ...notSimulated,
      `Failures and capacity limits of load balancers and queues${requirements.some(({ id }) => id === 'broker') ? ' other than Kafka' : ''}, which count as managed services`,
    ],
    start: line!,
    drills: requirements.map((each) => ({ id: each.id, title: each.title, text: each.drill.text })),
    answers,
    mistakes,
  }
}

function describeSample(challenge: Challenge): string[] {
  const sample = sampleOfChallenge(challenge)
  if (sample === 1) return []
  return [
    `Grading simulates 1 in ${formatThousands(sample)} requests. Rates and backlogs are real numbers, but lost, duplicated and other wrong results are counted in the sample`,
    `A fault on one server hits one simulated node. In a service with over ${MAX_UNSAMPLED_UNITS} servers, that is a tenth of them`,
  ]
}

function describeOptions(component: Component): string {
  const { options, placement } = component
  const specs = componentOptions(component).filter(({ key }) => key in options)
  return [
    ...specs.map((spec) => describeOption(spec, options[spec.key]!)),
    ...placement.map(({ region }) => `in ${region}`),
  ].join(', ')
}

function describeServer(challenge: Challenge, kind: 'service' | 'store'): string {
  const server = withOldCapacity(serverOf(challenge, kind))
  const { options } = server
  const capacityPerS = (Number(options.workers) * S) / Number(options.serviceUs)
  return `${kindSpecOf(kind).unitCost!.title}: ${describeOptions(server)} (${formatThousands(Math.round(capacityPerS))} req/s)`
}

function describeGiven(given: Given): string {
  const component = componentOf(given)
  return `${component.name} (${kindName(component.kind)}, ${describeOptions(component)}): ${given.text}`
}
