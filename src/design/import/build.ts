// Builds the components and connections of an interpreted diagram.

import { assumePeakRate } from '../../kit/metrics/estimate.ts'
import { note } from '../../kit/topology/grammar.ts'
import {
  type Component,
  type Connection,
  type Design,
  EMPTY_DESIGN,
  fullLabelOf,
  normalize,
  type Options,
} from '../design.ts'
import { toIdentifier } from '../edit.ts'
import { componentOptions, connectionOptions, optionsOfKind } from '../options/catalog.ts'
import { formatOption } from '../options/match.ts'
import { findProduct } from '../products/catalog.ts'
import { resolveComponent } from '../products/resolve.ts'
import { isServerlessPhrase } from '../products/serverless.ts'
import { readExportedCount, readSettings } from './exported.ts'
import {
  type Graph,
  isActive,
  isData,
  isQueue,
  isTelemetry,
  isUsers,
  type Link,
  linksFrom,
  linksTo,
  type Part,
} from './graph.ts'
import { readComponentSettings, readConnectionOptions, readCount, readDailyUsers } from './labelOptions.ts'
import { chooseProduct, kindOfRole } from './roleProducts.ts'
import { mention, nameOf } from './wording.ts'

/** As a default service, a browser would be the design's bottleneck. */
const LIGHTWEIGHT = { workers: 64, serviceUs: 1_000 }

export interface Built {
  readonly component: Component
  /** The count and options that were set, in words. */
  readonly details: readonly string[]
}

export function buildDesign(graph: Graph): { design: Design; built: ReadonlyMap<Part, Built> } {
  const built = new Map<Part, Built>()
  const components: Component[] = []
  for (const part of graph.parts.filter(({ role }) => role !== 'note')) {
    const name = toIdentifier({ ...EMPTY_DESIGN, components }, nameOf(part.label))
    const { component, details } = buildComponent(part, name, graph)
    built.set(part, { component: avoidServerIds(component, components), details })
    components.push(built.get(part)!.component)
  }
  const connections = graph.links
    .filter(isActive)
    .sort((a, b) => orderOf(a) - orderOf(b))
    .map((link, step) => buildConnection(link, step, built, graph))
  return { design: normalize({ ...EMPTY_DESIGN, components, connections }), built }
}

/** The servers of `db` are `db1` or `db-1`, so beside it a component cannot have such a name. */
function avoidServerIds(component: Component, others: readonly Component[]): Component {
  const owns = (a: Component, b: Component) =>
    a.count > 1 && b.name.startsWith(a.name) && /^-?\d+$/.test(b.name.slice(a.name.length))
  if (!others.some((other) => owns(other, component) || owns(component, other))) return component
  const name = toIdentifier(
    { ...EMPTY_DESIGN, components: others },
    `${component.name.slice(0, 20)}-c${others.length}`,
  )
  return { ...component, name, label: fullLabelOf(component) }
}

/** Numbered arrows keep their order. Otherwise a caller checks its cache first, and publishes last. */
function orderOf({ label, from, to, mode }: Link): number {
  if (from.exported && to.exported) return 0
  const numbered = /^\(?(\d{1,2})[.):] /.exec(label)?.[1]
  return Number(
    numbered ??
      100 + (mode === 'async' ? 3 : isQueue(to) ? 2 : to.role === 'cache' || to.meaning === 'cache' ? 0 : 1),
  )
}

function buildComponent(part: Part, name: string, graph: Graph): Built {
  const { label, role } = part
  const kind = kindOfRole(role)
  const exported = part.exported?.role === role ? part.exported : undefined
  const productRole = isTelemetry(part) && role === 'service' ? 'telemetry' : role
  const isClient = part.meaning === 'users' && linksTo(graph, part).some(({ from }) => isUsers(from))
  const { unread, ...settings } = exported
    ? { options: readSettings(exported.settings, optionsOfKind(kind)), unread: [] }
    : readComponentSettings(label, kind)
  const dailyUsers =
    kind === 'users' && !exported && !('rate' in settings.options) ? readDailyUsers(label) : 0
  const daily = dailyUsers > 0 ? assumePeakRate(dailyUsers) : null
  if (daily !== null) graph.notices.push(note(daily.remark))
  const { component, remarks } = resolveComponent({
    ...settings,
    name,
    ...(label !== name && { label }),
    kind,
    product: exported ? exported.product : chooseProduct(`${label}, ${part.icon ?? ''}`, productRole),
    count: part.count ?? (exported ? readExportedCount(exported.settings) : readCount(label, kind)),
    placement: [],
    options: {
      ...(isClient && role === 'service' && LIGHTWEIGHT),
      ...part.options,
      ...(daily && { rate: daily.perS }),
      ...settings.options,
    },
    text: exported ? '' : label,
    hasChangeCapture: linksFrom(graph, part).length > 0,
  })
  graph.notices.push(...remarks.map((remark) => note(remark)))
  const captions = unread.filter(
    (phrase) => !(component.options.concurrencyLimit && isServerlessPhrase(phrase)),
  )
  if (captions.length > 0)
    graph.notices.push(note(`Only a caption of ${mention(part)}, not a setting: “${captions.join('”, “')}”.`))
  return { component, details: listDetails(component) }
}

/** The hit rate is left out, because it is shown with the component's load, where it can be corrected. */
function listDetails(component: Component): string[] {
  const { kind, count, options, product } = component
  const inherited = findProduct(product)?.options ?? {}
  const own = componentOptions(component)
    .filter(({ key }) => key !== 'hitRate' && key in options && options[key] !== inherited[key])
    .map((spec) => formatOption(spec, options[spec.key]!))
  if (count === 1 || (kind === 'store' && ('shards' in options || 'replication' in options))) return own
  return [`${count} ${kind === 'store' ? 'shards' : 'servers'}`, ...own]
}

function buildConnection(
  link: Link,
  step: number,
  built: ReadonlyMap<Part, Built>,
  graph: Graph,
): Connection {
  const [from, to] = [built.get(link.from)!.component, built.get(link.to)!.component]
  const isCounter =
    from.kind === 'limiter' &&
    to.kind === 'store' &&
    linksFrom(graph, link.to).length === 0 &&
    link.mode === 'sync' &&
    linksFrom(graph, link.from).some((other) => !isData(other.to))
  const options: Options = {
    ...(link.from.exported
      ? readSettings(link.label, connectionOptions(from.kind))
      : readConnectionOptions(link.label, from.kind)),
    ...(isCounter && { sharedLimit: true }),
  }
  const read = connectionOptions(from.kind)
    .filter(({ key }) => key in options)
    .map((spec) => formatOption(spec, options[spec.key]!))
  if (read.length > 0)
    graph.notices.push(
      note(`${mention(link.from)} → ${mention(link.to)} has these options: ${read.join(', ')}.`),
    )
  const isAsync = link.mode === 'async' && !isQueue(link.from) && !isUsers(link.from)
  return { from: from.name, to: to.name, step: isCounter ? -1 : step, ...(isAsync && { isAsync }), options }
}
