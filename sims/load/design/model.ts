// Describes a design for the editor: every component and call with all of its options, including defaults.

import {
  COMPONENT_GROUPS,
  CONNECTION_GROUPS,
  type Component,
  type ComponentModel,
  type Connection,
  type ConnectionModel,
  componentOptions,
  connectionOptions,
  type DesignModel,
  databaseOf,
  distanceBetween,
  formatValue,
  type Kind,
  type OptionField,
  type OptionSpec,
  type Options,
  pairsOf,
  regionsOf,
  type TextReading,
} from '../../../src/design/index.ts'
import { type Compiled, compile } from './compile.ts'
import { callOptionsInEffect, distanceUs, optionsInEffect, type Wired } from './defaults.ts'

export function readDesign(text: string): TextReading<DesignModel> {
  const reading = compile(text)
  if (!reading.ok) return reading
  const { wired, sliceLabel, notices, nodes } = reading.value
  const { design } = wired
  const value: DesignModel = {
    design,
    components: design.components.map((component) => describeComponent(component, reading.value)),
    connections: design.connections.map((connection) => describeConnection(connection, wired)),
    distances: pairsOf(regionsOf(design)).map((between) => ({
      between,
      us: distanceUs(design, ...between),
      isDefault: distanceBetween(design.distances, ...between) === undefined,
    })),
    slice: sliceLabel === null ? null : { factor: design.slice, label: sliceLabel },
    notices,
    problem: nodes.ok ? null : nodes,
  }
  return { ok: true, value }
}

function describeComponent(component: Component, { wired, parsed, nodes }: Compiled): ComponentModel {
  const { name, kind, count, placement, options } = component
  const values = optionsInEffect(component, wired)
  const written = parsed.design.components.find((each) => each.name === name)
  return {
    name,
    kind,
    isKindInferred: written?.kind !== kind || parsed.inferred.includes(name),
    count,
    placement,
    nodes: nodes.ok ? nodes.value.filter(({ plan }) => plan?.box === name).map(({ id }) => id) : [],
    options: componentOptions(component).map((spec) => describeOption(spec, kind, values, options)),
    database: kind === 'store' ? databaseOf(component) : null,
    span: parsed.spans.get(name) ?? null,
  }
}

function describeConnection(connection: Connection, { design, wires }: Wired): ConnectionModel {
  const { from, to, step, options } = connection
  const wire = wires.find((each) => each.from.name === from && each.connections.includes(connection))!
  const values = callOptionsInEffect(wire, connection, design)
  const { kind } = wire.from
  return {
    from,
    to,
    step,
    role: wire.role,
    options: connectionOptions(kind).map((spec) => describeOption(spec, kind, values, options)),
  }
}

const UNITS: Partial<Record<OptionField['type'], OptionField['unit']>> = {
  time: 'µs',
  rate: 'req/s',
  share: 'share',
}

function describeOption(spec: OptionSpec, kind: Kind, values: Options, written: Options): OptionField {
  const { key, title, help, type, min, max, choices, zero, basicFor } = spec
  const value = values[key] ?? null
  return {
    key,
    title,
    help,
    group: [...COMPONENT_GROUPS, ...CONNECTION_GROUPS].find(({ options }) => options.includes(spec))!.title,
    type,
    unit: UNITS[type] ?? null,
    min,
    max,
    choices: choices.map(({ spellings: _, ...choice }) => choice),
    zero: zero?.[0] ?? null,
    value,
    text: value === null ? 'none' : formatValue(spec, value),
    isDefault: !(key in written),
    isBasic: basicFor?.includes(kind) === true,
  }
}
