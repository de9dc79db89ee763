// Lists changes that may make a design safer. They edit the design, because a design's trade-offs are expressed
// as component options rather than as settings.

import type { Component, Options } from '../../../design/design.ts'
import { resolveRunningDesign } from '../../../design/support.ts'
import { type Place, placeOf } from '../../../document/document.ts'
import { checkRunnableDesign } from '../../../document/line.ts'
import { isSameJson } from '../../../kit/util/sameJson.ts'
import type { Setup } from './schedule.ts'
import type { SettingChange } from './types.ts'

export interface DesignChange {
  readonly place: Place
  readonly change: SettingChange
}

interface Remedy {
  readonly key: string
  readonly value: Options[string]
  readonly title: string
  readonly appliesTo: (component: Component) => boolean
}

const hasOption =
  (key: string, ...values: readonly Options[string][]) =>
  ({ options }: Component) =>
    values.includes(options[key]!)

/** Ordered from cheapest to most expensive. */
const REMEDIES: readonly Remedy[] = [
  {
    key: 'idempotencyKeys',
    value: true,
    title: 'idempotency keys',
    appliesTo: ({ kind, options }) => kind === 'store' && options.idempotencyKeys !== true,
  },
  {
    key: 'readFrom',
    value: 'primary',
    title: 'reads from the primary',
    appliesTo: hasOption('readFrom', 'replicas'),
  },
  {
    key: 'replication',
    value: 'semi-sync',
    title: 'semi-sync replication',
    appliesTo: hasOption('replication', 'async'),
  },
  {
    key: 'replication',
    value: 'sync',
    title: 'sync replication',
    appliesTo: hasOption('replication', 'async', 'semi-sync'),
  },
  {
    key: 'failover',
    value: 'automatic',
    title: 'automatic failover',
    appliesTo: hasOption('failover', 'manual'),
  },
  {
    key: 'writePolicy',
    value: 'through',
    title: 'write-through',
    appliesTo: hasOption('writePolicy', 'back'),
  },
  {
    key: 'writePolicy',
    value: 'aside',
    title: 'invalidation on write',
    appliesTo: ({ kind, options }) => (options.writePolicy ?? (kind === 'cdn' && 'ttl')) === 'ttl',
  },
  {
    key: 'persistIntervalUs',
    value: 0,
    title: 'a sync for every write',
    appliesTo: ({ options }) => Boolean(options.persistIntervalUs),
  },
]

/**
 * Lists the fixes that do not remove any node, so that the same faults can still be injected. Empty unless the setup is
 * an editable design.
 */
export async function listDesignChanges(setup: Setup | null): Promise<DesignChange[]> {
  if (setup === null) return []
  const { place } = setup
  const { grammar, isOwn, topology } = place.scenario
  // Converting text in grammar 1 could change more than the remedy does.
  const design = isOwn && grammar === 2 ? resolveRunningDesign(place) : null
  if (design === null) return []
  // Import lazily, because only the load system needs design edits.
  const { setOption } = await import('../../../design/edit.ts')
  const idsOf = (nodes: typeof topology) => nodes.map(({ id }) => id)
  return REMEDIES.flatMap(({ key, value, title, appliesTo }) =>
    design.components.filter(appliesTo).flatMap(({ name }) => {
      const edited = setOption(design, name, key, value)
      const checked = edited.ok ? checkRunnableDesign(place, edited.value) : edited
      if (!checked.ok) return []
      const changed = placeOf(place, { design: checked.value })
      if (!isSameJson(idsOf(changed.scenario.topology), idsOf(topology))) return []
      return [
        { place: changed, change: { key: `${name}.${key}`, title, value, text: `${title} on ${name}` } },
      ]
    }),
  )
}
