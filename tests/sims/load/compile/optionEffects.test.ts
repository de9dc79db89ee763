// Every option changes a compiled node of every kind that accepts it. Wherever it changes none, a message names it.

import { describe, expect, test } from 'vitest'
import { compileDesign } from '../../../../sims/load/compile/compile.ts'
import type { Design, OptionValue } from '../../../../src/design/design.ts'
import { type DesignEditResult, setConnectionOption, setOption } from '../../../../src/design/edit.ts'
import { isQueueKind, KINDS, type Kind } from '../../../../src/design/kinds.ts'
import { ALL_OPTIONS, connectionOptions, optionsOfKind } from '../../../../src/design/options/catalog.ts'
import type { OptionSpec } from '../../../../src/design/options/spec.ts'
import { IS_NIGHTLY } from '../../../effort.ts'
import { designOf } from '../model/requestFlows/running.ts'

/** These only decide whether a design is refused. */
const COMPILE_TIME_ONLY = ['store wholeObjects', 'service idempotencyKeys']
/** These kinds only accept the option in order to say where it belongs. */
const ALWAYS_REPORTED = /^queue -> commitUs$|^(?!service).* -> leaseOnly$/

/** It shares no factor with the number of designs, so that the sample takes each in turn. */
const SAMPLE_STRIDE = 13

/** Designs around the component `it`, whose first connection is the call under test. */
function listSurroundings(kind: Kind): Design[] {
  const [users, start] = kind === 'users' ? ['it', 'it'] : ['users', 'users -> it']
  const ofCaller = [
    `db: store; ${start} -> db`,
    `cache: cache; db: store; ${start} -> cache; it -> db`,
    `lb: balancer * 2; api: service; ${start} -> lb -> api`,
    `api: service; ${start} ~> api`,
  ]
  return [
    `api: service * 2; jobs: queue; ${start} -> api -> jobs`,
    `api: service; flow f from ${users} { ${start} -> api }`,
    `api: service; db: store; flow f from ${users} [action=count] { ${start} -> api -> db }`,
    kind === 'users' ? '' : start,
    ...(isQueueKind(kind) ? [`fn: lambda; ${start} -> fn`] : ofCaller),
  ].map((text) => designOf(`it: ${kind}${kind === 'service' ? ' * 3' : ''}; ${text}`))
}

function listValues({ type, choices, min, max }: OptionSpec): OptionValue[] {
  if (type === 'region') return ['eu', 'us']
  if (choices.length > 0) return choices.map(({ value }) => value)
  const typical = { count: [1, 2], time: [2_000_000, 3_000_000], rate: [7, 11], share: [0.3, 0.4] }[
    type as 'count'
  ]
  return typical.map((value) => Math.min(max, Math.max(min, value)))
}

type Setter = (design: Design, key: string, value: OptionValue) => DesignEditResult | null

const setOnComponent: Setter = (design, key, value) => setOption(design, 'it', key, value)

const setOnCall: Setter = (design, key, value) => {
  const call = design.connections.find(({ from }) => from === 'it')
  return call ? setConnectionOption(design, 'it', call.to, key, value) : null
}

function trySetting(design: Design, key: string, value: OptionValue): Design {
  const results = [setOnComponent, setOnCall].map((set) => set(design, key, value))
  return results.find((result) => result?.ok)?.value ?? design
}

/** Turns on what the spec says that the option needs, and the two options without which it is refused. */
function meetNeeds(design: Design, { key, needs, modes }: OptionSpec): Design {
  const wanted = {
    ...(modes && { replication: modes }),
    ...(key === 'archiveIntervalUs' && { snapshotIntervalUs: true }),
    ...(key === 'leaseOnly' && { leaderElection: true }),
    ...needs?.[0],
  }
  return Object.entries(wanted).reduce((met, [other, value]) => {
    const spec = ALL_OPTIONS.find((each) => each.key === other)!
    if (value === false) return met
    const chosen = value !== true ? value[0]! : spec.type === 'switch' ? true : listValues(spec).at(-1)!
    return trySetting(meetNeeds(met, spec), other, chosen)
  }, design)
}

type Effect = 'changes a node' | 'refused' | 'warned of' | 'ignored'

function findEffect(design: Design, spec: OptionSpec, set: Setter): Effect {
  const compiled = listValues(spec).flatMap((value) => {
    const edited = set(design, spec.key, value)
    return edited?.ok ? compileDesign(edited.value) : []
  })
  const runnable = compiled.filter(({ nodes }) => nodes.ok)
  if (runnable.length < 2) return 'refused'
  if (new Set(runnable.map(({ nodes }) => JSON.stringify(nodes))).size > 1) return 'changes a node'
  const warnings = runnable.flatMap(({ notices }) => notices.filter(({ severity }) => severity === 'warning'))
  return warnings.some(({ text }) => text.includes(`“${spec.title}”`)) ? 'warned of' : 'ignored'
}

describe.each(KINDS.map(({ kind }) => kind))('%s', (kind) => {
  const surroundings = listSurroundings(kind)
  const cases = [
    ...optionsOfKind(kind).map((spec) => ({ name: `${kind} ${spec.key}`, spec, set: setOnComponent })),
    ...connectionOptions(kind).map((spec) => ({ name: `${kind} -> ${spec.key}`, spec, set: setOnCall })),
  ]

  test('each option changes a node', () => {
    const changesNode = ({ spec, set }: (typeof cases)[number]) =>
      surroundings.some((design) => findEffect(meetNeeds(design, spec), spec, set) === 'changes a node')
    const isExempt = (name: string) => COMPILE_TIME_ONLY.includes(name) || ALWAYS_REPORTED.test(name)
    expect(
      cases.filter((each) => !isExempt(each.name) && !changesNode(each)).map(({ name }) => name),
    ).toEqual([])
  })

  test('no option is ignored silently', () => {
    const tried = cases
      .filter(({ name }) => !COMPILE_TIME_ONLY.includes(name))
      .flatMap((each) => surroundings.map((design, place) => ({ ...each, design, place })))
      .filter((_, i) => IS_NIGHTLY || i % SAMPLE_STRIDE === 0)
    const ignored = tried.filter(({ design, spec, set }) =>
      [...new Set([design, meetNeeds(design, spec)])].some(
        (each) => findEffect(each, spec, set) === 'ignored',
      ),
    )
    expect(ignored.map(({ name, place }) => `${name} in design ${place}`)).toEqual([])
  })
})
