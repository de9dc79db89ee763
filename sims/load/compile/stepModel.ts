// Describes the steps of a flow with an action for the editor: the row that each one uses, and the options that matter.

import { ACTIONS, type ActionId } from '../../../src/design/actions.ts'
import { type Design, type Flow, findComponent, type Hop, type Options } from '../../../src/design/design.ts'
import type { DataStep } from '../../../src/design/flowPlan.ts'
import { isQueueKind, type Kind } from '../../../src/design/kinds.ts'
import type { OptionField, StepModel } from '../../../src/design/model.ts'
import { actionOf, HOP_OPTIONS, hopDefaults, hopOptions } from '../../../src/design/operations.ts'
import type { Choice, OptionSpec } from '../../../src/design/options/spec.ts'
import { endOf, findStopsFrom, startOf, toStops } from '../../../src/design/visits.ts'
import { keyOfStep } from '../model/actions/logic.ts'
import { type Table, tableOf } from '../model/actions/rows.ts'
import { defaultOperation } from './dataSteps.ts'

interface Step extends DataStep {
  readonly action: ActionId
  readonly generator: string
  /** The step runs in a job that a fan-out made for one follower. */
  readonly isForFollower: boolean
}

type DescribeOption = (spec: OptionSpec, values: Options, written: Options) => OptionField

export function describeSteps(design: Design, flow: Flow, describeOption: DescribeOption): StepModel[] {
  const action = actionOf(flow)
  if (action === undefined) return []
  const stops = flow.hops.map(toStops)
  return flow.hops.map((hop, i) => {
    const { kind } = findComponent(design, hop.to)!
    const implied = isQueueKind(kind) ? 'publish' : defaultOperation(design, stops, stops[i]!, action)
    const { operation = implied, options: written = {} } = hop
    if (operation === undefined) return { operation: null, isOptional: true, row: '', options: [] }
    const values = { ...hopDefaults(action), ...written }
    const step = toStep(flow, { ...hop, operation })
    const options = hopOptions(operation, kind)
      .map((spec) => ({ ...spec, choices: listChoices(spec, step, values) }))
      .filter((spec) => spec.key in written || isRelevant(spec, step, kind))
      .map((spec) => describeOption(spec, values, written))
    return { operation, isOptional: implied === undefined, row: nameRow(step), options }
  })
}

function toStep(flow: Flow, hop: Hop): Step {
  const action = actionOf(flow)
  const { operation, options } = hop
  return {
    ...hopDefaults(action),
    ...options,
    operation,
    action,
    isForFollower: followsFanOut(flow, hop),
  } as Step
}

/** The options that the flow's steps state in vain, each with the reason. */
export function findIdleStepOptions(flow: Flow): { hop: Hop; spec: OptionSpec; reason: string }[] {
  return flow.hops.flatMap((hop) =>
    HOP_OPTIONS.filter(({ key }) => hop.options?.[key]).flatMap((spec) => {
      const reason = explainIdle(spec, toStep(flow, hop))
      return reason === null ? [] : { hop, spec, reason }
    }),
  )
}

function followsFanOut({ hops }: Flow, hop: Hop): boolean {
  return hops.some(
    (each) => each.options?.each === 'followers' && findStopsFrom(hops, endOf(each)).has(startOf(hop)),
  )
}

function findTable(step: Step): Table {
  const data = { action: step.action, request: 1, subject: 1, ...(step.isForFollower && { follower: 1 }) }
  return tableOf(keyOfStep(data, step))!
}

function nameSubject(step: Step): string {
  if (step.isForFollower || step.each === 'followers') return 'follower'
  const isMessageRow = step.operation !== 'publish' && findTable({ ...step, key: 'subject' }) === 'message'
  return isMessageRow ? 'message' : ACTIONS[step.action].subject
}

const FAN_OUT_ROWS = {
  followers: 'each follower’s feed',
  followees: 'each followee’s posts',
  celebrities: 'each celebrity’s posts',
}

const ROW_NOUNS: Partial<Record<Table, string>> = {
  counter: 'value',
  stock: 'stock',
  driver: 'assignment',
  code: 'URL',
  online: 'presence',
  posts: 'posts',
  feed: 'feed',
  list: 'list',
  sequence: 'sequence number',
}

function nameRow(step: Step): string {
  if (step.each !== 'once') return FAN_OUT_ROWS[step.each]
  const table = findTable(step)
  if (table === 'request') return 'this request’s row'
  if (table === 'record') return 'the generated id’s row'
  return `the ${nameSubject(step)}${table in ROW_NOUNS ? `’s ${ROW_NOUNS[table]}` : ''}`
}

/** Leaves out the choices that would be refused or would change nothing, unless one is already chosen. */
function listChoices({ key, choices }: OptionSpec, step: Step, values: Options): Choice[] {
  const subject = nameSubject(step)
  const title = subject[0]!.toUpperCase() + subject.slice(1)
  const help = `One key per ${subject}`
  return choices
    .filter(({ value }) => value === values[key] || isOffered(value, step))
    .map((choice) => (choice.value === 'subject' ? { ...choice, title, help } : choice))
}

function isOffered(value: Choice['value'], step: Step): boolean {
  const { action, operation } = step
  if (value === 'request' || value === 'id')
    return (
      ACTIONS[action].writes && findTable({ ...step, key: value }) !== findTable({ ...step, key: 'subject' })
    )
  if (value === 'followers')
    return ACTIONS[action].subject === 'author' && operation !== 'read' && !step.isForFollower
  if (value === 'followees' || value === 'celebrities') return action === 'read-feed' && operation === 'read'
  return true
}

function explainIdle({ key }: OptionSpec, step: Step): string | null {
  if (key === 'clockGuard' && step.generator !== 'snowflake')
    return 'only a Snowflake generator reads the clock'
  if (key === 'attempts' && step.operation !== 'update' && !['code', 'record'].includes(findTable(step)))
    return 'this insert declines the request if it finds a row'
  return null
}

function isRelevant(spec: OptionSpec, step: Step, callee: Kind): boolean {
  // A job queue has no partitions, so a key would suggest an order that it does not keep.
  if (spec.key === 'key' && callee === 'queue') return false
  return spec.choices.length !== 1 && explainIdle(spec, step) === null
}
