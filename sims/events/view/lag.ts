// Read model lag, measured in events and as the age of the oldest event not yet applied.

import { type Event, eventAt } from '../protocol/log.ts'
import { servedModelOf } from '../protocol/state.ts'
import type { Levels, PictureView } from '../system.ts'

export type Projector = PictureView['nodes'][number] & { readonly process: 'projector' }

export interface Lag {
  readonly id: string
  readonly events: number
  readonly us: number
}

export function projectorsIn({ nodes }: Pick<PictureView, 'nodes'>): readonly Projector[] {
  return nodes.filter((node) => node.process === 'projector')
}

export function durableLength({ nodes }: Pick<PictureView, 'nodes'>): number {
  return nodes.find((node) => node.process === 'writer')?.syncedLengths.log ?? 0
}

/** The events that are synced to the writer's disk. Only these are sent to projectors. */
export function durableLog({ nodes }: Pick<PictureView, 'nodes'>): readonly Event[] {
  const writer = nodes.find((node) => node.process === 'writer')
  if (writer === undefined) return []
  const { log } = writer.disk
  return log.slice(0, writer.syncedLengths.log ?? 0)
}

/** The lag of each projector, measured on the model that serves its reads. */
export function lagsIn(view: PictureView): readonly Lag[] {
  const log = durableLog(view)
  return projectorsIn(view).map((projector) => lagOf(projector, log, view.nowUs))
}

export const lagLevels: Levels = {
  id: 'lag',
  title: 'lag',
  unit: 'us',
  at: (view) => lagsIn(view).map(({ id, us }) => ({ id, value: us })),
}

export function lagOf(
  { id, disk }: Pick<Projector, 'id' | 'disk'>,
  log: readonly Event[],
  nowUs: number,
): Lag {
  const { upTo } = servedModelOf(disk)
  const next = eventAt(log, upTo + 1)
  return {
    id,
    events: Math.max(0, log.length - upTo),
    us: next === undefined ? 0 : Math.max(0, nowUs - next.atUs),
  }
}
