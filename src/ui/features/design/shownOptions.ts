// Decides which options a panel shows at once, which it keeps under "More", and which do not apply.

import { useRef } from 'react'
import { canFailOver } from '../../../design/database.ts'
import type { Design } from '../../../design/design.ts'
import type { ComponentModel, OptionField } from '../../../design/model.ts'
import { FLOW_DEFAULTS } from '../../../design/options/flows.ts'
import { findProduct } from '../../../design/products/catalog.ts'

const CAPACITY_KEYS = ['workers', 'serviceUs']
/** A concurrency limit replaces these. */
const SERVERLESS_OMITTED = ['workers', 'threads', 'capacity']

/**
 * Omits the workload of users if the flows define it, and what the provider of a managed service decides. An option that
 * is set stays, so that it can be cleared.
 */
export function listApplicableOptions(component: ComponentModel, { flows }: Design): OptionField[] {
  const omitted = [
    ...(component.kind === 'users' && flows !== undefined ? Object.keys(FLOW_DEFAULTS) : []),
    ...(isOn(component, 'managed') ? ['replication', 'shards'] : []),
    ...(isOn(component, 'managed') && isOn(component, 'concurrencyLimit') ? SERVERLESS_OMITTED : []),
    ...(isOn(component, 'pubSub') && !isOn(component, 'brokers') ? ['partitions', 'brokers'] : []),
    ...(component.database && canFailOver(component.database.replication) ? [] : ['failoverUs']),
  ]
  const copied = findProduct(component.product ?? undefined)?.options ?? {}
  return component.options.filter(
    ({ key, isDefault }) => !omitted.includes(key) || (!isDefault && copied[key] === undefined),
  )
}

export function isOn({ options }: ComponentModel, option: string): boolean {
  return options.some(({ key, value }) => key === option && value)
}

/** Options that are set when the panel opens are shown. Later ones stay in place, so that they keep the focus. */
export function useShownOptions(fields: readonly OptionField[]) {
  const initial = useRef(fields.filter(({ isDefault }) => !isDefault).map(({ key }) => key)).current
  const primary = fields.filter(
    ({ key, isBasic }) => isBasic || CAPACITY_KEYS.includes(key) || initial.includes(key),
  )
  const isShown = (field: OptionField) =>
    primary.includes(field) || primary.some(({ key, value }) => value && field.shownWith.includes(key))
  return { shown: fields.filter(isShown), more: fields.filter((field) => !isShown(field)) }
}
