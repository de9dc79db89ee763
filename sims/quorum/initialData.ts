// Finds the values that the replicas hold before the first request. For each key, nodes that do not have the key are
// ignored.

import type { InitialState, Json } from '../../src/kit/index.ts'
import type { Disk } from './protocol/state.ts'
import { resultOf } from './protocol/versions.ts'

export function before(disks: readonly Json[]): InitialState {
  const copies = (disks as unknown as readonly Disk[]).flatMap(({ data }) => Object.entries(data))
  return {
    held: Object.fromEntries(copies.map(([key, versions]) => [key, resultOf(versions, 'siblings')])),
    unsettled: [],
  }
}
