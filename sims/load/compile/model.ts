// Describes a design for the editor: every component and call with all of its options, including defaults.

import type { Hop } from '../../../src/design/design.ts'
import {
  COMPONENT_GROUPS,
  CONNECTION_GROUPS,
  type Component,
  type ComponentModel,
  type Connection,
  type ConnectionModel,
  componentOptions,
  connectionOptions,
  type Design,
  type DesignModel,
  databaseOf,
  distanceBetween,
  formatValue,
  fullLabelOf,
  type Kind,
  type OptionField,
  type OptionSpec,
  type Options,
  pairsOf,
  regionsOf,
} from '../../../src/design/index.ts'
import { actionOf } from '../../../src/design/operations.ts'
import { FLOW_OPTIONS, flowOptions } from '../../../src/design/options/flows.ts'
import { defaultsOf } from '../../../src/design/options/spec.ts'
import { stopOf, toStops } from '../../../src/design/visits.ts'
import { type Compiled, compileDesign } from './compile.ts'
import { callOptionsInEffect, distanceUs, optionsInEffect, PER_CALL_OPTIONS, type Wired } from './defaults.ts'
import { describeSteps } from './stepModel.ts'
import { type Wire, wiresOfFlow } from './wire.ts'

export function describeDesign(design: Design): DesignModel {
  const compiled = compileDesign(design)
  const { wired, sliceLabel, notices, nodes } = compiled
  return {
    design,
    components: design.components.map((each) => describeComponent(each, compiled)),
    connections: design.connections.map((each) => describeConnection(each, wired)),
    flows: (design.flows ?? []).map((flow, i) => ({
      name: flow.name,
      roles: listRoles(flow.hops.map(toStops), wiresOfFlow(wired.wires, i)),
      steps: describeSteps(design, flow, (spec, values, own) => describeOption(spec, 'store', values, own)),
      options: FLOW_OPTIONS.filter(
        (spec) => spec.key in flow.options || flowOptions(actionOf(flow)).includes(spec),
      ).map((spec) =>
        describeOption(
          spec,
          'users',
          { ...defaultsOf([spec]), ...flow.options, action: actionOf(flow) ?? 'none' },
          flow.options,
        ),
      ),
    })),
    distances: pairsOf(regionsOf(design)).map((between) => ({
      between,
      us: distanceUs(design, ...between),
      isDefault: distanceBetween(design.distances, ...between) === undefined,
    })),
    slice: sliceLabel === null ? null : { factor: design.slice, label: sliceLabel },
    notices,
    problem: nodes.ok ? null : nodes,
  }
}

function listRoles(hops: readonly Hop[], wires: readonly Wire[]): Wire['role'][] {
  return hops.map(({ from, to }, i) => {
    const repeats = hops.slice(0, i).filter((hop) => hop.from === from && hop.to === to).length
    const uses = wires.filter(
      (wire) =>
        stopOf(wire.from.name, wire.from.visit) === from &&
        wire.targets.some(({ name, visit }) => stopOf(name, visit) === to),
    )
    return uses[repeats]?.role ?? 'call'
  })
}

function describeComponent(component: Component, { wired, nodes }: Compiled): ComponentModel {
  const { name, kind, count, placement, options, product = null } = component
  const values = { ...optionsInEffect(component, wired), ...options }
  return {
    name,
    label: fullLabelOf(component),
    product,
    kind,
    count,
    placement,
    nodes: nodes.ok ? nodes.value.filter(({ plan }) => plan?.box === name).map(({ id }) => id) : [],
    options: componentOptions(component).map((spec) => describeOption(spec, kind, values, options)),
    database: kind === 'store' ? databaseOf(component) : null,
  }
}

function describeConnection(connection: Connection, { wires }: Wired): ConnectionModel {
  const { from, to, step, options, isAsync = false } = connection
  const wire = wires.find((each) => each.from.name === from && each.connections.includes(connection))!
  const values = { ...callOptionsInEffect(wire, connection) }
  // Without weights, a balancer treats all servers alike, whichever target they belong to.
  if (wire.role === 'balanced' && !wire.connections.some((each) => 'share' in each.options))
    delete values.share
  const { kind } = wire.from
  return {
    from,
    to,
    step,
    isAsync,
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
  const { key, title, help, type, min, max, choices, zero, basicFor, needs, isShownWithNeeds } = spec
  const value = values[key] ?? null
  return {
    key,
    title,
    help,
    group:
      [...COMPONENT_GROUPS, ...CONNECTION_GROUPS].find(({ options }) => options.includes(spec))?.title ?? '',
    type,
    unit: UNITS[type] ?? null,
    min,
    max,
    choices: choices.map(({ spellings: _, ...choice }) => choice),
    zero: zero ?? null,
    value,
    text: value === null ? describeUnset(key) : formatValue(spec, value),
    isDefault: !(key in written),
    isBasic: basicFor?.includes(kind) === true,
    shownWith: isShownWithNeeds ? needs!.flatMap(Object.keys) : [],
  }
}

function describeUnset(key: string): string {
  return PER_CALL_OPTIONS.includes(key) ? 'varies by call' : key === 'share' ? 'by server count' : 'none'
}
