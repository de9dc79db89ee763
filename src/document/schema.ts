// Schemas for all external input: links, saved runs, the scripting API and the command line. They check shapes and
// bounds only. `readDocument` checks that the nodes and rules exist in the system.

import * as v from 'valibot'
import type { Distribution } from '../engine/distribution.ts'
import type { Command, Intervention } from '../engine/intervention.ts'
import type { Json } from '../engine/json.ts'
import type { Order, Plan } from '../engine/process.ts'
import { MAX_LINE_LENGTH } from '../kit/topology/topology.ts'
import { formatThousands } from '../kit/util/result.ts'
import { MAX_MARKS } from './links/marks.ts'
import { MAX_SEED_LENGTH } from './seed.ts'

/** Runs are limited to ten simulated minutes, so that a corrupted time cannot start an hour of computation. */
export const MAX_RUN_TIME_US = 600_000_000
export const MAX_INTERVENTIONS = 10_000
const MAX_JSON_DEPTH = 7

const timeUs = v.pipe(v.number(), v.integer(), v.minValue(0), v.maxValue(MAX_RUN_TIME_US))
const signedUs = v.pipe(v.number(), v.integer(), v.minValue(-MAX_RUN_TIME_US), v.maxValue(MAX_RUN_TIME_US))
const share = v.pipe(v.number(), v.minValue(0), v.maxValue(1))
const count = v.pipe(v.number(), v.integer(), v.minValue(0), v.maxValue(10_000_000))
const name = v.pipe(v.string(), v.minLength(1), v.maxLength(100))
const text = v.pipe(v.string(), v.maxLength(1_000))
const link = v.strictTuple([name, name])
const someLinks = v.pipe(v.array(link), v.maxLength(1_000))
const links = v.union([v.literal('all'), someLinks])
const settingValue = v.union([v.pipe(v.number(), v.finite()), v.boolean(), text])

function isJson(value: unknown, depth = 0): value is Json {
  if (value === null || typeof value === 'boolean' || typeof value === 'string') return true
  if (typeof value === 'number') return Number.isFinite(value)
  if (typeof value !== 'object' || depth >= MAX_JSON_DEPTH) return false
  return Object.values(value).every((part) => isJson(part, depth + 1))
}

function isOrder(value: unknown): boolean {
  const name =
    isJson(value) && typeof value === 'object' && value !== null && 'name' in value ? value.name : null
  return typeof name === 'string' && name.length <= 100
}

const PLAIN_VALUES = `plain values, nested at most ${MAX_JSON_DEPTH} levels deep`
const order = v.custom<Order>(isOrder, `an order with a name and ${PLAIN_VALUES}`)

function isPlan(value: unknown): boolean {
  return isJson(value) && typeof value === 'object' && value !== null && !Array.isArray(value)
}

const plan = v.custom<Plan>(isPlan, `options by name, with ${PLAIN_VALUES}`)

const plainDistribution = v.variant('kind', [
  v.strictObject({ kind: v.literal('constant'), us: timeUs }),
  v.strictObject({ kind: v.literal('uniform'), minUs: timeUs, maxUs: timeUs }),
  v.strictObject({ kind: v.literal('exponential'), minUs: timeUs, meanUs: timeUs }),
  v.strictObject({
    kind: v.literal('lognormal'),
    medianUs: timeUs,
    sigma: v.pipe(v.number(), v.minValue(0), v.maxValue(4)),
  }),
  v.strictObject({ kind: v.literal('bimodal'), fastUs: timeUs, slowUs: timeUs, slowShare: share }),
  v.strictObject({
    kind: v.literal('pareto'),
    minUs: timeUs,
    shape: v.pipe(v.number(), v.minValue(0.1), v.maxValue(100)),
    plusUs: v.exactOptional(timeUs),
  }),
])
const distribution: v.GenericSchema<unknown, Distribution> = v.variant('kind', [
  plainDistribution,
  v.strictObject({
    kind: v.literal('mixture'),
    share,
    first: plainDistribution,
    second: plainDistribution,
  }),
])

const nodes = v.pipe(v.array(name), v.minLength(1), v.maxLength(1_000))
const onNode = { node: name }
const kind = <K extends string>(value: K) => v.literal(value)

const commandSchema = v.variant('kind', [
  v.strictObject({ kind: kind('crash'), ...onNode, loseDisk: v.exactOptional(v.literal(true)) }),
  v.strictObject({ kind: kind('restart'), ...onNode }),
  v.strictObject({ kind: kind('pause'), ...onNode }),
  v.strictObject({ kind: kind('resume'), ...onNode }),
  v.strictObject({ kind: kind('slow'), ...onNode, serviceUs: timeUs }),
  v.strictObject({ kind: kind('slowDisk'), ...onNode, syncUs: timeUs }),
  v.strictObject({ kind: kind('lyingDisk'), ...onNode }),
  v.strictObject({
    kind: kind('clock'),
    ...onNode,
    offsetUs: signedUs,
    driftPpm: v.pipe(v.number(), v.integer(), v.minValue(-500_000), v.maxValue(500_000)),
  }),
  v.strictObject({ kind: kind('cut'), name: text, links: someLinks }),
  v.strictObject({ kind: kind('latency'), links, latency: distribution }),
  v.strictObject({ kind: kind('loss'), links, probability: share }),
  v.strictObject({ kind: kind('duplicate'), links, probability: share }),
  v.strictObject({ kind: kind('reorder'), links, probability: share, extraUs: timeUs }),
  v.strictObject({ kind: kind('hold'), links: someLinks }),
  v.strictObject({
    kind: kind('message'),
    act: v.picklist(['drop', 'hold', 'deliver', 'duplicate']),
    message: v.strictObject({ from: name, to: name, nth: count }),
  }),
  v.strictObject({ kind: kind('manual') }),
  v.strictObject({ kind: kind('timer'), ...onNode, timer: name }),
  v.strictObject({ kind: kind('tell'), ...onNode, order }),
  v.strictObject({
    kind: kind('align'),
    timer: name,
    nodes: v.pipe(v.array(name), v.maxLength(100)),
    inUs: timeUs,
  }),
  v.strictObject({ kind: kind('set'), key: name, value: settingValue }),
  v.strictObject({ kind: kind('plan'), name: text, nodes, plan }),
  v.strictObject({
    kind: kind('reconfigure'),
    name: text,
    joins: v.pipe(
      v.array(v.strictObject({ id: name, like: name, label: v.exactOptional(text) })),
      v.maxLength(1_000),
    ),
    plans: v.pipe(v.array(v.strictObject({ nodes, plan })), v.maxLength(1_000)),
  }),
  v.strictObject({ kind: kind('degrade'), name: text, ...onNode, plan }),
  v.strictObject({ kind: kind('rule'), rule: name, broken: v.boolean() }),
  v.strictObject({ kind: kind('dice'), salt: name }),
  v.strictObject({ kind: kind('heal'), fault: v.exactOptional(name) }),
])

export const interventionSchema = v.strictObject({
  id: name,
  atUs: timeUs,
  after: v.exactOptional(count),
  do: commandSchema,
})

const mark = v.pipe(v.string(), v.regex(/^[\w-]{3}$/, '3 characters'))
const moved = v.strictObject({ atUs: timeUs, after: v.exactOptional(count) })

export const documentSchema = v.object({
  v: v.picklist([1, 2, 3, 4, 5, 6, 7, 8, 9]),
  sim: name,
  scenario: name,
  line: v.exactOptional(v.pipe(v.string(), v.maxLength(MAX_LINE_LENGTH))),
  grammar: v.optional(v.picklist([1, 2]), 1),
  seed: v.pipe(v.string(), v.minLength(1), v.maxLength(MAX_SEED_LENGTH)),
  // Runs saved before this field existed use random stream version 1.
  dice: v.optional(v.picklist([1, 2]), 1),
  settings: v.record(name, settingValue),
  broken: v.pipe(v.array(name), v.maxLength(100)),
  planned: v.record(name, v.nullable(moved)),
  added: v.pipe(
    v.array(v.unknown()),
    v.check(
      (list) => list.length <= MAX_INTERVENTIONS,
      `at most ${formatThousands(MAX_INTERVENTIONS)} interventions`,
    ),
  ),
  // Missing from runs saved before interventions could be disabled.
  disabled: v.optional(v.pipe(v.array(name), v.maxLength(MAX_INTERVENTIONS)), []),
  at: v.nullable(
    v.strictObject({ us: timeUs, row: v.nullable(v.pipe(v.number(), v.integer(), v.minValue(-1))) }),
  ),
  fingerprint: v.nullable(v.pipe(v.string(), v.regex(/^[0-9a-f]{16}$/, '16 hex digits'))),
  marks: v.optional(v.pipe(v.array(mark), v.maxLength(MAX_MARKS)), []),
  // Validated separately, so that one damaged part does not invalidate the run.
  design: v.optional(v.unknown()),
  startDesign: v.optional(v.unknown()),
  code: v.optional(v.unknown()),
  canvas: v.optional(v.unknown()),
  draft: v.optional(v.unknown()),
  story: v.optional(v.unknown()),
  handout: v.optional(v.unknown()),
  puzzle: v.optional(v.unknown()),
})

/** Formats the first issue of a failed parse, such as "do.probability is 7: expected …". */
export function schemaErrorText(issues: readonly v.BaseIssue<unknown>[], noun: string): string {
  const issue = issues[0]
  if (issue === undefined) return `${noun} is not understood`
  const path = v.getDotPath(issue)
  const where = path === null ? noun : `${noun}: ${path}`
  const verb = issue.type.endsWith('_length') ? 'has a length of' : 'is'
  return `${where} ${verb} ${issue.received}: expected ${describeExpected(issue)}`
}

/** Valibot's own `expected` is "<=100" for a bound, and "unknown" for a custom schema. */
function describeExpected({ type, requirement, expected, message }: v.BaseIssue<unknown>): string {
  if (type.startsWith('max_')) return `at most ${formatThousands(String(requirement))}`
  if (type.startsWith('min_')) return `at least ${formatThousands(String(requirement))}`
  if (type === 'integer') return 'a whole number'
  return type === 'custom' || type === 'regex' ? message : (expected ?? message)
}

export function parseIntervention(value: unknown): v.SafeParseResult<typeof interventionSchema> {
  return v.safeParse(interventionSchema, value)
}

// Compile-time check that the schemas' output types are assignable to the engine's types.
type Accepts<Output extends Expected, Expected> = Output
/** @public This type is unused at run time. It exists so that the compiler checks the schema. */
export type SchemaMatchesCommand = Accepts<v.InferOutput<typeof commandSchema>, Command>
/** @public This type is unused at run time. It exists so that the compiler checks the schema. */
export type SchemaMatchesIntervention = Accepts<v.InferOutput<typeof interventionSchema>, Intervention>
