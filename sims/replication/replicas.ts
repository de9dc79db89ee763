// What pictures, numbers and answers to "why not?" ask of all replicas at one moment: who acts, who lags.

import { configurationOf, isFirst, type Memory } from './protocol/state.ts'
import type { PictureView } from './system.ts'

export type Replica = PictureView['nodes'][number] & { readonly process: 'replica' }

export type LiveReplica = Replica & { readonly memory: Memory }

export function replicasIn(view: PictureView): readonly Replica[] {
  return view.nodes.filter((node) => node.process === 'replica')
}

/** The one in charge: of those that believe it, the one of the highest epoch. */
export function chiefOf(replicas: readonly Replica[]): LiveReplica | null {
  const able = replicas.filter(
    (each): each is LiveReplica => each.memory?.isActive === true && isFirst(each as LiveReplica, each.id),
  )
  return able.reduce<LiveReplica | null>(
    (best, each) => (best === null || epochOf(each) > epochOf(best) ? each : best),
    null,
  )
}

function epochOf(replica: LiveReplica): number {
  return configurationOf(replica)?.epoch ?? 0
}

/** By its own clock, its lease has expired, or it got none in time after it started. */
export function isLeaseExpired({ memory, clock }: Replica): boolean {
  return memory !== null && clock.monotonicUs >= memory.cutOffFromUs
}

/** It has also noticed the expiry, which a paused replica has not. */
export function isCutOffAt(replica: Replica): boolean {
  return replica.timers.lease === undefined && isLeaseExpired(replica)
}

/** Entries that the one in charge takes for done and this one does not show. */
export function lagOf(replica: Replica, replicas: readonly Replica[]): number {
  const chief = chiefOf(replicas)
  if (chief === null || replica.memory === null) return 0
  return Math.max(0, chief.memory.commitIndex - replica.memory.machine.applied)
}

/** A latency fault on this link in particular, not on the whole network. */
export function hasSlowLink({ faults }: Pick<PictureView, 'faults'>, from: string, to: string): boolean {
  return faults.some(
    ({ command }) =>
      command.kind === 'latency' &&
      command.links !== 'all' &&
      command.links.some(([a, b]) => a === from && b === to),
  )
}
