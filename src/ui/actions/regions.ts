// Actions on a whole region: crash it, partition it off, or restore it.

import { listNodes } from '../../kit/account/reachability.ts'
import { cutRegion } from '../../kit/chaos/partitions.ts'
import type { Command } from '../../kit/engineTypes.ts'
import type { MapPicture } from '../../kit/pictures/picture.ts'
import { describeRegion } from '../base/format.ts'
import type { Workspace } from '../state/workspace.ts'
import { type Action, action } from './action.ts'
import { areCut, servers } from './names.ts'

function regionActions({ lab, player }: Workspace, region: string): readonly Action[] {
  const { frame } = lab.getState()
  const nodes = frame.cluster.map?.nodes ?? []
  const cut = cutRegion(region, nodes)
  const inside = servers(frame).filter(({ id }) =>
    nodes.some((node) => node.id === id && node.region === region),
  )
  const up = inside.filter(({ status }) => status !== 'crashed').map(({ id }) => id)
  const down = inside.filter(({ status }) => status === 'crashed').map(({ id }) => id)
  const walls = frame.cluster.walls.filter(({ name }) => name === cut.name)
  const make = (
    verb: string,
    scope: string,
    commands: readonly Command[],
    group: Action['group'] = 'Break',
  ): Action[] => {
    const title = `${verb} ${region}`
    const run = (): void => {
      player.pause()
      void lab.injectAll(title, commands)
    }
    return commands.length === 0
      ? []
      : [
          action({
            id: `region.${title.replaceAll(' ', '.')}`,
            title,
            scope,
            group,
            also: 'region zone lose outage',
            run,
          }),
        ]
  }
  return [
    ...make(
      'Take down',
      `Crashes ${listNodes(up)}`,
      up.map((node) => ({ kind: 'crash', node })),
    ),
    ...make(
      'Bring back',
      down.length > 0 ? `Restarts ${listNodes(down)}` : 'Heals the cut',
      [
        ...walls.map(({ fault }): Command => ({ kind: 'heal', fault })),
        ...down.map((node): Command => ({ kind: 'restart', node })),
      ],
      'Heal and undo',
    ),
    ...make(
      'Cut off',
      'No message gets in or out',
      walls.length > 0 || areCut(frame, cut.links) ? [] : [{ kind: 'cut', ...cut }],
    ),
  ]
}

export function everyRegionAction(workspace: Workspace): readonly Action[] {
  const nodes = workspace.lab.getState().frame.cluster.map?.nodes ?? []
  return [...new Set(nodes.flatMap(({ region }) => region ?? []))].flatMap((region) =>
    regionActions(workspace, region),
  )
}

export function hasRegions(map: MapPicture | undefined): boolean {
  return map?.nodes.some(({ region }) => region !== null) === true
}

/** Formats a node's name with its region, such as "db-1 in eu". Returns just the name if the system has no regions. */
export function nameWithRegion(id: string, map: MapPicture | undefined): string {
  const region = map?.nodes.find((node) => node.id === id)?.region ?? null
  return hasRegions(map) ? `${id} ${describeRegion(region)}` : id
}
