// Finds the defaults that completion shows. The load system defines them, so this asks it to describe the design with
// the options in question unset.

import {
  type Component,
  type Design,
  findComponent,
  normalize,
  type Options,
} from '../../../../design/design.ts'
import type { DesignModel, OptionField } from '../../../../design/model.ts'
import { hopDefaults } from '../../../../design/operations.ts'
import { FLOW_DEFAULTS } from '../../../../design/options/flows.ts'
import { isSamePair } from '../../../../design/text/printChains.ts'
import { inheritedOptions } from '../../../../design/text/vocabulary.ts'
import type { Declared, Owner } from './context.ts'

export interface DesignSource {
  readonly current: () => Design
  readonly describe: (design: Design) => Promise<DesignModel | null>
}

/** `list` is the start of the option list, whose replication mode decides a database's other defaults. */
export async function findDefaults(
  owner: Owner,
  list: string,
  { current, describe }: DesignSource,
): Promise<Options> {
  if (owner.type === 'component') {
    const replication = /replication\s*=\s*(none|a?sync|semi-sync|raft|quorum)/.exec(list)?.[1]
    const component = createComponent(owner.component, replication ? { replication } : {})
    const model = await describe(withComponents(current(), [component]))
    return valuesOf(model?.components.find(({ name }) => name === component.name)?.options)
  }
  if (owner.type === 'hop') return hopDefaults(owner.action)
  if (owner.type !== 'connection') return owner.type === 'flow' ? FLOW_DEFAULTS : {}
  const pair = { from: owner.from.name, to: owner.to.name }
  if (pair.from === pair.to || owner.to.kind === 'users') return {}
  const ends = [owner.from, owner.to].map((end) => {
    const known = findComponent(current(), end.name)
    return known?.kind === end.kind ? known : createComponent(end, {})
  })
  const design = withComponents(current(), ends)
  const known = design.connections.find((call) => isSamePair(call, pair))
  const others = design.connections.filter((call) => call !== known)
  const connections = [...others, { ...pair, step: others.length, ...known, options: {} }]
  const model = await describe(normalize({ ...design, connections }))
  return valuesOf(model?.connections.find((call) => isSamePair(call, pair))?.options)
}

function createComponent({ name, kind, product }: Declared, own: Options): Component {
  return { name, kind, count: 1, placement: [], options: { ...inheritedOptions(product, kind, own), ...own } }
}

function withComponents(design: Design, components: readonly Component[]): Design {
  // After a change of kind, the old connections and flows could be invalid.
  const isRetyped = components.some(({ name, kind }) => (findComponent(design, name)?.kind ?? kind) !== kind)
  const others = design.components.filter(({ name }) => !components.some((each) => each.name === name))
  return normalize({
    ...design,
    ...(isRetyped && { connections: [], flows: [] }),
    components: [...others, ...components],
  })
}

function valuesOf(fields: readonly OptionField[] = []): Options {
  return Object.fromEntries(fields.flatMap(({ key, value }) => (value === null ? [] : [[key, value]])))
}
