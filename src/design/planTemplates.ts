// Turns option values into plan fields. A template has the fields that every released plan has, in their order. Any other
// field is written only if its option is not at the default, so a new option needs no change here and alters no stored run.

import type { Json, Plan } from '../kit/index.ts'
import { memoize } from '../kit/util/memoize.ts'
import type { Options } from './design.ts'
import { type Kind, type KindRole, kindSpecOf } from './kinds.ts'
import { ALL_OPTIONS } from './options/catalog.ts'
import { defaultOf, defaultsOf } from './options/spec.ts'
import type { BackupSchedule, CallPlan, OptionPlans, Scaling, TakePlan } from './plan.ts'

type Target = keyof OptionPlans

const SERVER_FIELDS =
  'limit burst limiter undelayed byUser places order workers workUs spread luck threads slower errors hangs'

const NODE_FIELDS: Readonly<Record<KindRole, string>> = {
  source: 'rate arrivals people thinkUs keys writes users jobs',
  router: SERVER_FIELDS,
  server: SERVER_FIELDS,
  store: SERVER_FIELDS,
  cache: `${SERVER_FIELDS} ttlUs size policy oneFill beta saveUs tellsOthers`,
  queue: 'visibleUs mostReceives partitions sessionUs isCooperative',
}

const CALL_FIELDS =
  'share optional counts choose timeoutUs tries backoffUs jitter budget deadline pool breakAt breakOf openUs probes ' +
  'hedgeUs breakEach checkUs fall rise ejectAfter ejectUs panic'

/** The fields that no default fills: only faults change them, or their option is unset. */
const UNSET: Plan = { slower: 1, hangs: false, workers: 0, workUs: 0, partitions: 0, budget: 0.1 }

const optionsOf = memoize((target: Target) => ALL_OPTIONS.filter(({ plan }) => plan?.[target]))

/** A copy of `template` with the options that have a field in this kind of plan. */
export function toPlan<Fields extends object>(target: Target, template: Fields, options: Options): Fields {
  const plan = { ...template } as Record<string, Json>
  for (const spec of optionsOf(target)) {
    const [field, value] = [spec.plan![target]!, options[spec.key]]
    if (value !== undefined && (field in template || value !== defaultOf(spec)))
      plan[field] = spec.toPlanValue?.(value) ?? value
  }
  return plan as Fields
}

function buildTemplate<Fields>(target: Target, fields: string, overrides: Options = {}): Fields {
  const blank = Object.fromEntries(fields.split(' ').map((field) => [field, UNSET[field]]))
  return toPlan(target, blank, defaultsOf(optionsOf(target), {}, overrides)) as Fields
}

export const nodeTemplateOf = memoize((kind: Kind) => {
  const { role, defaults } = kindSpecOf(kind)
  return buildTemplate<Plan>('node', NODE_FIELDS[role], defaults)
})

export const CALL_TEMPLATE = buildTemplate<Omit<CallPlan, 'to' | 'step'>>('call', CALL_FIELDS)
export const TAKE_TEMPLATE = buildTemplate<Omit<TakePlan, 'from'>>('take', 'extendUs')
export const SCALER_TEMPLATE = buildTemplate<Scaling>('scaler', 'min target lookUs windowUs startUs')
export const BACKUP_TEMPLATE = buildTemplate<BackupSchedule>(
  'backup',
  'snapshotIntervalUs archiveIntervalUs restoreRate replayRate',
)

/** The fields of this kind of plan that a running design can change. */
export function listLiveFields(target: Target): string[] {
  return optionsOf(target).flatMap(({ plan, isLive }) => (isLive ? plan![target]! : []))
}
