// Validates an untrusted design, and migrates an older one. A valid design can be described and edited, but need not be runnable.

import * as v from 'valibot'
import { MAX_DISTANCE_US } from '../kit/cluster/distances.ts'
import { MAX_NAME_LENGTH, MAX_NODES } from '../kit/topology/topology.ts'
import { formatThousands, quoted, type Result } from '../kit/util/result.ts'
import { modeOf, replicationOf } from './database.ts'
import {
  type Component,
  type Connection,
  type Design,
  type Flow,
  findComponent,
  MAX_CONNECTIONS,
  MAX_FLOWS,
  MAX_HOPS,
  MAX_LABEL_LENGTH,
  MAX_SERVERS,
  MAX_SLICE,
  normalize,
  type Options,
  regionsOf,
  serverCountOf,
} from './design.ts'
import { checkName } from './edit.ts'
import { KINDS } from './kinds.ts'
import { MAX_SAMPLE } from './limits.ts'
import { keepUnsampled, migrateComponent } from './migrate.ts'
import { describeHome, hopOptions, OPERATION_IDS, operationsAt } from './operations.ts'
import { connectionOptions, optionsOfKind } from './options/catalog.ts'
import { FLOW_OPTIONS } from './options/flows.ts'
import { checkValue, type OptionSpec } from './options/spec.ts'
import {
  anyRecord,
  checkShape,
  describeValue,
  fields,
  isRecord,
  listOf,
  oneOf,
  suggest,
  text,
  wholeNumber,
} from './shape.ts'
import { DESIGN_VERSION, READABLE_VERSIONS } from './version.ts'

const MAX_REGIONS = 60
const NAME_ADVICE = `Use up to ${MAX_NAME_LENGTH} letters, digits and hyphens, beginning with a letter`

const name = v.pipe(
  v.string(NAME_ADVICE),
  v.check(
    (each) => checkName(each) === null,
    ({ input }) => (input in Object.prototype ? 'That name is reserved: choose another' : NAME_ADVICE),
  ),
)
const label = text(1, MAX_LABEL_LENGTH)
const flag = v.optional(v.literal(true, 'Use true, or omit the field'))
const servers = wholeNumber(1, MAX_SERVERS)
const component = fields({
  name,
  label: v.optional(label),
  kind: oneOf(KINDS.map(({ kind }) => kind)),
  product: v.optional(label),
  count: servers,
  placement: listOf(fields({ region: name, count: servers }), MAX_REGIONS),
  options: anyRecord,
})
const connection = fields({
  from: name,
  to: name,
  step: wholeNumber(0, MAX_CONNECTIONS),
  isAsync: flag,
  options: anyRecord,
})
const hop = fields({
  from: name,
  to: name,
  fromVisit: v.optional(wholeNumber(2, MAX_HOPS)),
  toVisit: v.optional(wholeNumber(2, MAX_HOPS)),
  isParallel: flag,
  operation: v.optional(oneOf(OPERATION_IDS)),
  options: v.optional(anyRecord.wrapped),
})
const distance = fields({
  between: v.strictTuple([name, name], 'Use a list of two regions'),
  us: wholeNumber(0, MAX_DISTANCE_US),
})
const schema = fields({
  version: v.picklist(READABLE_VERSIONS, `Use ${DESIGN_VERSION}`),
  components: listOf(component, MAX_NODES),
  connections: listOf(connection, MAX_CONNECTIONS),
  flows: listOf(
    fields({ name: label, from: name, options: anyRecord, hops: listOf(hop, MAX_HOPS) }),
    MAX_FLOWS,
  ),
  distances: listOf(distance, (MAX_REGIONS * MAX_REGIONS) / 2),
  slice: v.optional(wholeNumber(1, MAX_SLICE), 1),
  sample: v.optional(wholeNumber(1, MAX_SAMPLE)),
})

/** Returns the design in canonical form, or its first error. */
export function checkDesign(data: unknown): Result<Design> {
  if (isRecord(data) && typeof data.version === 'number' && data.version > DESIGN_VERSION)
    return {
      ok: false,
      error: `The design has version ${data.version}, but this Netsplit reads up to version ${DESIGN_VERSION}. Update Netsplit to open it`,
    }
  const shaped = checkShape(schema, data, 'design')
  if (!shaped.ok) return shaped
  const { flows, ...rest } = shaped.value
  const design = (flows.length === 0 ? rest : shaped.value) as Design
  const [error] = findErrors(design)
  if (error !== undefined) return { ok: false, error }
  const components = design.components.map((each) => migrateComponent(each, rest.version))
  const migrated = normalize({ ...design, version: DESIGN_VERSION, components })
  return { ok: true, value: rest.version < 5 ? keepUnsampled(migrated) : migrated }
}

/** Only the first error is taken, so each check can rely on those before it. */
type Errors = Generator<string, void>

function* findErrors(design: Design): Errors {
  const { components, connections, flows = [] } = design
  yield* checkUnique(
    'component',
    components.map((each) => each.name.toLowerCase()),
  )
  yield* checkUnique(
    'connection',
    connections.map(({ from, to }) => `${from} -> ${to}`),
  )
  yield* checkUnique(
    'flow',
    flows.map((each) => each.name),
  )
  for (const each of components) yield* checkComponent(each)
  for (const each of connections) yield* checkConnection(each, design)
  for (const each of flows) yield* checkFlow(each, design)
  yield* checkDistances(design)
  if (design.slice > 1 && design.sample !== undefined)
    yield 'The design has a slice and a sample. Remove the slice'
}

function* checkUnique(noun: string, names: readonly string[]): Errors {
  const repeated = names.find((each, i) => names.indexOf(each) < i)
  if (repeated !== undefined) yield `The ${noun} “${quoted(repeated)}” is listed twice. Change or remove one`
}

function* checkReference(subject: string, name: string, { components }: Design): Errors {
  const names = components.map((each) => each.name)
  if (!names.includes(name))
    yield `${subject} refers to “${name}”, which is not a component. ${suggest(name, names)}`
}

function* checkOptions(subject: string, options: Options, specs: readonly OptionSpec[]): Errors {
  for (const [key, value] of Object.entries(options)) {
    const spec = specs.find((each) => each.key === key)
    if (spec === undefined)
      yield `${subject} has no option “${quoted(key)}”. ${suggest(
        key,
        specs.map((each) => each.key),
      )}`
    else if (
      checkValue(spec, value) !== null ||
      (spec.type === 'region' && checkName(String(value)) !== null)
    )
      yield `${subject} has ${key} set to ${describeValue(value)}. ${adviseValue(spec)}`
  }
}

function adviseValue({ type, choices, min, max }: OptionSpec): string {
  if (type === 'region') return NAME_ADVICE
  if (choices.length > 0) return `Use one of ${choices.map(({ value }) => value).join(', ')}`
  const noun = type === 'time' ? 'whole microseconds' : type === 'count' ? 'a whole number' : 'a number'
  return `Use ${noun} from ${formatThousands(min)} to ${formatThousands(max)}`
}

function* checkComponent(component: Component): Errors {
  const { name, kind, count, placement, options } = component
  const specs = optionsOfKind(kind)
  yield* checkOptions(name, options, specs)
  for (const { key, modes } of specs)
    if (key in options && modes?.includes(modeOf(options)) === false)
      yield `${name} has ${key}, but its replication is ${modeOf(options)}. Set replication to ${modes.join(' or ')}`
  const group = replicationOf(options)
  if (group.protocol === 'quorum' && (group.n > group.nodes || Math.max(group.r, group.w) > group.n))
    yield `${name} has R=${group.r}, W=${group.w} and N=${group.n} on ${group.nodes} nodes. R and W can be at most N, and N at most the number of nodes`
  if (serverCountOf(component) !== count)
    yield `${name} has a count of ${count}, but its options give it ${serverCountOf(component)} servers. Make them equal`
  const placed = placement.reduce((sum, each) => sum + each.count, 0)
  if (placed > 0 && placed !== count)
    yield `${name} has a count of ${count}, but its placement adds up to ${placed}. Make them equal`
}

function* checkConnection({ from, to, options }: Connection, design: Design): Errors {
  const subject = `The connection ${from} -> ${to}`
  for (const end of [from, to]) yield* checkReference(subject, end, design)
  if (from === to) yield `${from} cannot call itself. Remove the connection`
  if (findComponent(design, to)!.kind === 'users')
    yield `${subject} leads to users, who take no calls. Reverse or remove it`
  yield* checkOptions(subject, options, connectionOptions(findComponent(design, from)!.kind))
}

function* checkFlow(flow: Flow, design: Design): Errors {
  const subject = `The flow “${quoted(flow.name)}”`
  yield* checkReference(subject, flow.from, design)
  if (findComponent(design, flow.from)!.kind !== 'users')
    yield `${subject} starts at ${flow.from}. Start it at a users component`
  yield* checkOptions(subject, flow.options, FLOW_OPTIONS)
  for (const { from, to, operation, options = {} } of flow.hops) {
    if (!design.connections.some((call) => call.from === from && call.to === to))
      yield `${subject} uses ${from} -> ${to}, which is not a connection. Add the connection or remove the hop`
    const { kind } = findComponent(design, to)!
    if (operation !== undefined && !operationsAt(kind).includes(operation))
      yield `${subject} has “${operation}” at ${to}, which is not ${describeHome(operation)}. Remove the operation`
    yield* checkOptions(`The step ${from} -> ${to}`, options, hopOptions(operation, kind))
  }
}

function* checkDistances(design: Design): Errors {
  const regions = regionsOf(design)
  if (regions.length > MAX_REGIONS)
    yield `The design has ${regions.length} regions. Use at most ${MAX_REGIONS}`
  for (const { between } of design.distances) {
    const unknown = between.find((region) => !regions.includes(region))
    if (unknown !== undefined)
      yield `A distance refers to “${unknown}”, where nothing runs. ${suggest(unknown, regions)}`
    if (between[0] === between[1]) yield `${between[0]} cannot have a distance to itself. Remove it`
  }
  yield* checkUnique(
    'distance',
    design.distances.map(({ between }) => [...between].sort().join(' to ')),
  )
}
