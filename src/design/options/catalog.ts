// The catalog of design options, with each option's standard spelling, aliases and scope. The parser, the serializer,
// the compiler, the property panel and the reference page all read this one list.

import { memoize } from '../../kit/util/memoize.ts'
import { modeOf, type ReplicationMode } from '../database.ts'
import type { Component, Options } from '../design.ts'
import { isQueueKind, type Kind, kindSpecOf } from '../kinds.ts'
import { BACKUP_OPTIONS } from './backups.ts'
import { BROKER_OPTIONS } from './brokers.ts'
import { CALL_OPTIONS, CONSUMER_OPTIONS, ROUTING_OPTIONS } from './calls.ts'
import { CACHE_OPTIONS, DATABASE_OPTIONS, ELECTION_OPTIONS, PRIMARY_MODES, QUEUE_OPTIONS } from './data.ts'
import { PRODUCT_OPTIONS } from './products.ts'
import { LIMIT_OPTIONS, SCALING_OPTIONS, SERVER_OPTIONS, USERS_OPTIONS } from './servers.ts'
import { defaultsOf, type OptionSpec } from './spec.ts'

export interface OptionGroup {
  readonly title: string
  readonly options: readonly OptionSpec[]
}

/** If two applicable options share a spelling, such as a bare duration, the option listed first wins. */
export const COMPONENT_GROUPS: readonly OptionGroup[] = [
  { title: 'Users', options: USERS_OPTIONS },
  { title: 'Caches and CDNs', options: CACHE_OPTIONS },
  { title: 'Databases', options: DATABASE_OPTIONS },
  { title: 'Queues and event logs', options: QUEUE_OPTIONS },
  { title: 'Kafka brokers', options: BROKER_OPTIONS },
  { title: 'Servers', options: SERVER_OPTIONS },
  { title: 'Rate limiting', options: LIMIT_OPTIONS },
  { title: 'Load balancing', options: ROUTING_OPTIONS },
  { title: 'Autoscaling', options: SCALING_OPTIONS },
  { title: 'Leader election', options: ELECTION_OPTIONS },
  { title: 'Backups', options: BACKUP_OPTIONS },
  { title: 'Product behavior', options: PRODUCT_OPTIONS },
]

export const CONNECTION_GROUPS: readonly OptionGroup[] = [
  { title: 'Calls', options: CALL_OPTIONS },
  { title: 'Consumers', options: CONSUMER_OPTIONS },
]

const COMPONENT_OPTIONS = COMPONENT_GROUPS.flatMap(({ options }) => options)

export const ALL_OPTIONS = [...COMPONENT_OPTIONS, ...CALL_OPTIONS, ...CONSUMER_OPTIONS]

export const optionsOfKind = memoize((kind: Kind): readonly OptionSpec[] =>
  COMPONENT_OPTIONS.filter(({ kinds }) => kinds.includes(kind)),
)

/**
 * The options that apply to a component, excluding the options of replication modes that the component does not use.
 */
export function componentOptions({
  kind,
  options,
}: Pick<Component, 'kind' | 'options'>): readonly OptionSpec[] {
  return optionsOfKind(kind).filter(({ modes }) => modes === undefined || modes.includes(modeOf(options)))
}

/** The defaults of a component's options, apart from those that depend on the rest of the design. */
export function componentDefaults(component: Pick<Component, 'kind' | 'options'>): Options {
  return defaultsOf(componentOptions(component), component.options, kindSpecOf(component.kind).defaults)
}

export function connectionOptions(caller: Kind): readonly OptionSpec[] {
  return isQueueKind(caller) ? CONSUMER_OPTIONS : CALL_OPTIONS
}

/**
 * Infers the replication mode from an option such as `2 replicas` or `W=2`, for use when the text names no mode.
 * Returns null if no option implies a mode.
 */
export function impliedMode(options: Options): ReplicationMode | null {
  const specs = DATABASE_OPTIONS.filter(({ key, modes }) => modes !== undefined && key in options)
  const modes: readonly ReplicationMode[] = [...PRIMARY_MODES, 'quorum']
  const explicit = specs.filter(({ key }) => key !== 'nodes')
  return explicit.length === 0 ? null : (modes.find((mode) => explicit[0]!.modes!.includes(mode)) ?? null)
}

export function keepOptions(options: Options, specs: readonly OptionSpec[]): Options {
  return Object.fromEntries(Object.entries(options).filter(([key]) => specs.some((spec) => spec.key === key)))
}
