// Random designs, made by random edits as on a canvas.

import * as fc from 'fast-check'
import { type Design, EMPTY_DESIGN, type OptionValue, regionsOf } from '../../src/design/design.ts'
import * as edit from '../../src/design/edit.ts'
import { KINDS } from '../../src/design/kinds.ts'
import { componentOptions, connectionOptions } from '../../src/design/options/catalog.ts'
import type { NumberType, OptionSpec } from '../../src/design/options/spec.ts'

/** Many of these suggest another kind, or mean something in the grammar. */
const NAMES = (
  'api,web,app,user,users,redis,db,kafka,queue,log,lb,cdn,replica,primary,read replica,etcd,eu,site,to,calls,and,in,x3,x,a,two,graph,end,' +
  'slice,server 2,API servers,Zoë,_x,orders,with,sharded,subgraph,region,worker,dlq,read api,write api,shard1,shard2,eu api,user cache,s3,class,parallel'
).split(',')
const REGIONS = ['eu', 'us', 'us-east-1', 'zone-a', 'moon', 'api', 'Memory-2']
const AMOUNTS = {
  count: [1, 2, 3, 5, 100],
  time: [1, 1_500, 250_000, 90_000_000, 7_200_000_000],
  rate: [0.25, 100 / 60, 1 / 86_400 + 1, 500, 12_345],
  share: [0.011, 0.07, 0.5, 1],
}

const pick = <T>(list: readonly T[], n: number): T => list[n % list.length]!

export function need<T>(result: { ok: true; value: T } | { ok: false; error: string } | null): T {
  if (!result?.ok) throw new Error(result?.error)
  return result.value
}

/** Grammar 2 has no spelling for newer choices. */
export function valuesOf(spec: OptionSpec, isLegacy = false): readonly OptionValue[] {
  if (spec.type === 'region') return REGIONS
  return spec.choices.length > 0
    ? spec.choices.flatMap(({ value, spellings }) => (isLegacy && spellings.length === 0 ? [] : value))
    : [0, spec.min, spec.max, ...AMOUNTS[spec.type as NumberType]]
}

function apply(design: Design, [what = 0, a = 0, b = 0, c = 0]: readonly number[]): edit.DesignEditResult {
  if (design.components.length < 2 || what < 3)
    return edit.addComponent(design, pick(KINDS, a).kind, b % 2 === 0 ? undefined : pick(NAMES, c))
  const component = pick(design.components, a)
  const { name } = component
  const call = pick(design.connections, a)
  if (what < 8 || call === undefined) return edit.connect(design, name, pick(design.components, b).name)
  const isLegacy = design.version === undefined
  const option = pick(
    componentOptions(component).filter(({ isInGrammar2 }) => isInGrammar2 || !isLegacy),
    b,
  )
  const callOption = pick(
    connectionOptions(design.components.find((each) => each.name === call.from)!.kind),
    b,
  )
  const regions = regionsOf(design)
  const edits = [
    () => edit.removeComponent(design, name, b % 2 === 0),
    () => edit.renameComponent(design, name, pick(NAMES, b)),
    () => edit.disconnect(design, call.from, call.to),
    () => edit.setStep(design, call.from, call.to, b % 2),
    () => edit.setKind(design, name, pick(KINDS, b).kind),
    () => edit.setCount(design, name, 1 + (b % 5)),
    () => edit.setRegions(design, name, [pick(REGIONS, b), pick(REGIONS, c)].slice(b % 3)),
    () =>
      edit.setDistance(
        design,
        pick(regions, b),
        pick(regions, c),
        pick([null, 0, 500, 40_000, 2_000_000], a),
      ),
    () => ({ ok: true, value: { ...design, slice: pick([1, 1, 1, 10], b) } }),
    () => edit.setOption(design, name, 'replication', pick(['none', 'async', 'sync', 'raft', 'quorum'], b)),
    () => edit.setOption(design, name, option.key, pick([null, ...valuesOf(option, isLegacy)], c)),
    () => edit.setOption(design, name, option.key, pick(valuesOf(option, isLegacy), c)),
    () => edit.setConnectionOption(design, call.from, call.to, callOption.key, pick(valuesOf(callOption), c)),
  ]
  return pick(edits, what)()
}

const step = fc.tuple(...[20, 999, 999, 999].map((max) => fc.noBias(fc.nat(max))))

export const drawnOn = (start: Design) =>
  fc.array(step, { maxLength: 40, size: 'max' }).map((steps) =>
    steps.reduce((design, each) => {
      const edited = apply(design, each)
      return edited.ok ? edited.value : design
    }, start),
  )

export const EMPTY_LEGACY_DESIGN: Design = { components: [], connections: [], distances: [], slice: 1 }
export const anyDesign = drawnOn(EMPTY_DESIGN)
/** Grammar 2 has no labels. */
export const anyLegacyDesign = drawnOn(EMPTY_LEGACY_DESIGN).map((design) => ({
  ...design,
  components: design.components.map(({ label: _, ...component }) => component),
}))
