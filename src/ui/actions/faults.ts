// Actions on a node, a link, a message or the whole network. Menus, toolbars, keys, the palette, the outline and the
// mobile sheet all use these lists, so every fault is available in each of them.

import type { Command, Link, MessageAct } from '../../kit/engineTypes.ts'
import type { FlightPicture } from '../../kit/pictures/picture.ts'
import type { Frame, MenuItem } from '../../lab/run/frame.ts'
import type { LabState } from '../../lab/session/state.ts'
import { listLinks, type StageLink } from '../base/selectable.ts'
import { frameOfSide, listAffectedFrames } from '../state/sides.ts'
import type { FaultForm, Selection } from '../state/view.ts'
import type { Workspace } from '../state/workspace.ts'
import { type Action, action } from './action.ts'
import { cutShapes } from './cuts.ts'
import { seeAsNodeAction } from './localView.ts'
import {
  areCut,
  describeLinks,
  flightName,
  flightOf,
  formatLinks,
  linksBetween,
  nodeOf,
  servers,
} from './names.ts'
import { changeRun } from './playback.ts'
import { everyRegionAction } from './regions.ts'
import { whyAction } from './why.ts'

export function inject(workspace: Workspace, command: Command): void {
  changeRun(workspace, () => workspace.lab.inject(command))
}

function form(workspace: Workspace, form: FaultForm): () => void {
  return () => {
    workspace.player.pause()
    workspace.view.set({ dialog: { kind: 'fault', form } })
  }
}

export function actionsOn(
  workspace: Workspace,
  target: Selection,
  items: readonly MenuItem[],
): readonly Action[] {
  const state = workspace.lab.getState()
  const frame = frameOfSide(state, target.isCompared)
  if (target.kind === 'node') {
    const repairs = listOtherSideRepairs(state, target).map(({ title, command }) =>
      action({
        id: `node.repair.${target.id}`,
        title,
        full: `${title}: ${target.id}`,
        group: 'Heal and undo',
        run: () => inject(workspace, command),
      }),
    )
    return nodeActions(workspace, frame, target.id, items).toSpliced(1, 0, ...repairs)
  }
  if (target.kind === 'link') return linkActions(workspace, frame, target)
  const flight = flightOf(frame, target.id)
  return flight === null ? arrowActions(workspace, target.id) : messageActions(workspace, flight)
}

/** Side by side, the restart or resume that a node needs only on the side that the user did not pick. */
export function listOtherSideRepairs(
  state: LabState,
  target: Selection,
): { readonly title: string; readonly command: Command }[] {
  const frames = listAffectedFrames(state)
  if (target.kind !== 'node' || frames.length < 2) return []
  const other = target.isCompared ? 0 : 1
  const [here, there] = [frames[1 - other]!, frames[other]!].map((frame) => nodeOf(frame, target.id)?.status)
  if (here === there || (there !== 'crashed' && there !== 'paused')) return []
  const [verb, kind] = there === 'crashed' ? ['Restart', 'restart' as const] : ['Resume', 'resume' as const]
  return [{ title: `${verb} (${state.compare!.sides[other].name})`, command: { kind, node: target.id } }]
}

/**
 * Actions for a message that is drawn but not in flight. This happens at story steps, which also show messages that are
 * about to be sent or have already arrived.
 */
function arrowActions(workspace: Workspace, id: number): readonly Action[] {
  const arrow = workspace.lab.getState().frame.cluster.arrows?.find((each) => each.id === id)
  if (arrow === undefined) return []
  const why =
    arrow.fate === 'flying' ? 'it has not left yet (N goes to the next event)' : 'it is no longer in flight'
  return [
    action({ id: `message.drop.${id}`, title: 'Drop', keys: ['d'], group: 'Break', why, run: () => {} }),
    whyAction(workspace, { kind: 'message', id }),
  ]
}

function nodeActions(
  workspace: Workspace,
  frame: Frame,
  id: string,
  items: readonly MenuItem[],
): readonly Action[] {
  const node = nodeOf(frame, id)
  if (node === null) return []
  const isDown = node.status === 'crashed'
  const make = (kind: string, title: string, run: () => void, more: Partial<Action> = {}) =>
    action({ id: `node.${kind}.${id}`, title, full: `${title} ${id}`, group: 'Break', run, ...more })
  const standsFor = items.find((item) => item.standsFor)?.standsFor
  const power = (kind: 'crash' | 'restart' | 'pause' | 'resume', verb: string, more: Partial<Action>) =>
    make(kind, verb, put({ kind, node: id }), {
      ...(standsFor && { title: `${verb} ${standsFor}`, full: `${verb} ${standsFor} (${id})` }),
      ...more,
    })
  const put = (command: Command) => () => inject(workspace, command)
  const downWhy = isDown ? `${id} is down` : null
  const cutWhy = (way: 'out' | 'in') => (areCut(frame, linksBetween(frame, [id], way)) ? ALREADY_CUT : null)
  // Hide disk faults for clients, because those faults apply only to the system under test.
  const hidden =
    node.glyph === 'client' ? ['wipe', 'slowDisk', 'lyingDisk'].map((kind) => `node.${kind}.${id}`) : []

  return [
    isDown
      ? power('restart', 'Restart', {
          keys: ['x'],
          group: 'Heal and undo',
        })
      : power('crash', 'Crash', {
          keys: ['x'],
          scope: 'Loses its memory and unsynced writes',
        }),
    node.status === 'paused'
      ? power('resume', 'Resume', { keys: ['z'], group: 'Heal and undo' })
      : power('pause', 'Pause', {
          keys: ['z'],
          why: downWhy,
          scope: 'Stops; its clock keeps running',
        }),
    isolateAction(workspace, frame, id),
    ...systemActions(workspace, items, id),
    make('wipe', 'Crash and wipe its disk', put({ kind: 'crash', node: id, loseDisk: true }), {
      full: `Crash ${id} and lose its disk`,
      why: downWhy,
    }),
    make('out', 'Block outgoing messages', cut(workspace, id, 'out'), {
      full: `Cut what ${id} sends`,
      why: cutWhy('out'),
      scope: describeLinks(frame, linksBetween(frame, [id], 'out')),
    }),
    make('in', 'Block incoming messages', cut(workspace, id, 'in'), {
      full: `Cut what ${id} receives`,
      why: cutWhy('in'),
      scope: describeLinks(frame, linksBetween(frame, [id], 'in')),
    }),
    make('with', 'Cut off with others…', () => workspace.view.set({ dialog: { kind: 'cut', nodes: [id] } }), {
      full: `Cut ${id} off together with others…`,
    }),
    make('slow', 'Slow down…', form(workspace, { kind: 'slow', node: id }), { full: `Slow ${id} down…` }),
    make('slowDisk', 'Slow its disk…', form(workspace, { kind: 'slowDisk', node: id }), {
      full: `Slow the disk of ${id}…`,
    }),
    seeAsNodeAction(workspace, id),
    make('lyingDisk', 'Make its disk ignore fsync', put({ kind: 'lyingDisk', node: id }), {
      full: `Make the disk of ${id} ignore fsync`,
      why: node.badges.includes('ignores fsync') ? 'its disk already ignores fsync' : null,
      scope: 'Syncs report success, but store nothing',
    }),
    make('clock', 'Skew its clock…', form(workspace, { kind: 'clock', node: id }), {
      full: `Skew the clock of ${id}…`,
    }),
    whyAction(workspace, { kind: 'node', id }),
  ].filter((each) => !hidden.includes(each.id))
}

const ALREADY_CUT = 'already cut'

function cut(workspace: Workspace, id: string, way: 'both' | 'out' | 'in'): () => void {
  const name = { both: `${id} cut off`, out: `${id} not heard`, in: `${id} hears nothing` }[way]
  return () =>
    inject(workspace, { kind: 'cut', name, links: linksBetween(workspace.lab.getState().frame, [id], way) })
}

function isolateAction(workspace: Workspace, frame: Frame, id: string): Action {
  const wall = frame.cluster.walls.find(
    (each) => !each.isOneWay && each.sides.some((side) => side.join() === id),
  )
  return wall === undefined
    ? action({
        id: `node.isolate.${id}`,
        title: 'Cut off',
        full: `Cut ${id} off`,
        keys: ['i'],
        group: 'Break',
        scope: describeLinks(frame, linksBetween(frame, [id], 'both')),
        why: areCut(frame, linksBetween(frame, [id], 'both')) ? ALREADY_CUT : null,
        run: cut(workspace, id, 'both'),
      })
    : action({
        id: `node.join.${id}`,
        title: 'Heal the cut',
        full: `Heal the cut around ${id}`,
        keys: ['i'],
        group: 'Heal and undo',
        run: () => inject(workspace, { kind: 'heal', fault: wall.fault }),
      })
}

/** Lists the system-specific actions: a write, a read, an early timeout, a changed option. */
export function systemActions(
  workspace: Workspace,
  items: readonly MenuItem[],
  id: string | null,
): readonly Action[] {
  return items
    .filter(({ command }) => ['tell', 'align', 'degrade', 'plan'].includes(command.kind))
    .map((item) =>
      action({
        id: `ask.${item.id}.${id ?? 'any'}`,
        title: item.choice === undefined ? item.title : `${item.title}…`,
        full: id === null || item.title.includes(id) ? item.title : `${item.title} (${id})`,
        keys: item.key === null ? [] : [item.key.toLowerCase()],
        group: item.command.kind === 'degrade' ? 'Break' : 'Explore',
        run: () => runMenuItem(workspace, item),
      }),
    )
}

function runMenuItem(workspace: Workspace, item: MenuItem): void {
  if (item.choice === undefined) return inject(workspace, item.command)
  workspace.player.pause()
  workspace.view.set({ dialog: { kind: 'choice', item } })
}

function linkActions(workspace: Workspace, frame: Frame, target: StageLink): readonly Action[] {
  const { a, b } = target
  const { forth, back, both } = listLinks(target)
  const link = frame.cluster.links.find((each) => forth[0]!.includes(each.a) && forth[0]!.includes(each.b))
  const cutWhy = (links: readonly Link[]) => (areCut(frame, links) ? ALREADY_CUT : null)
  const make = (kind: string, title: string, run: () => void, more: Partial<Action> = {}) =>
    action({ id: `link.${kind}.${a}.${b}`, title, full: `${title}: ${a}–${b}`, group: 'Break', run, ...more })
  const cutLinks = (name: string, links: readonly Link[]) => () =>
    inject(workspace, { kind: 'cut', name, links })
  return [
    make('cut', 'Cut both ways', cutLinks(`${a}–${b} cut`, both), { why: cutWhy(both), keys: ['x'] }),
    make('forth', `Cut ${a} → ${b}`, cutLinks(`${a}→${b} cut`, forth), {
      full: `Cut ${a} → ${b}`,
      why: cutWhy(forth),
    }),
    make('back', `Cut ${b} → ${a}`, cutLinks(`${b}→${a} cut`, back), {
      full: `Cut ${b} → ${a}`,
      why: cutWhy(back),
    }),
    make('hold', 'Hold its messages', () => inject(workspace, { kind: 'hold', links: both }), {
      scope: 'They wait until you heal it, and none is lost',
      why: link?.disturbed?.includes('held') === true ? 'they are held already' : null,
    }),
    make('latency', 'Slow down…', form(workspace, { kind: 'latency', links: both })),
    make('loss', 'Lose messages…', form(workspace, { kind: 'loss', links: both })),
    make('duplicate', 'Duplicate messages…', form(workspace, { kind: 'duplicate', links: both })),
    make('reorder', 'Reorder messages…', form(workspace, { kind: 'reorder', links: both })),
  ]
}

function messageActions(workspace: Workspace, flight: FlightPicture): readonly Action[] {
  const make = (act: MessageAct, title: string, more: Partial<Action> = {}) =>
    action({
      id: `message.${act}.${flight.id}`,
      title,
      full: `${title}: ${flightName(flight)}`,
      group: 'Break',
      why: flight.lost === null ? null : 'it is lost already',
      run: () => inject(workspace, { kind: 'message', act, message: flight.ref }),
      ...more,
    })
  return [
    make('drop', 'Drop', { keys: ['d'] }),
    make('hold', 'Hold', { keys: ['Shift+d'], ...(flight.isHeld && { why: 'it is held already' }) }),
    make('deliver', 'Deliver now'),
    make('duplicate', 'Duplicate'),
    whyAction(workspace, { kind: 'message', id: flight.id }),
  ]
}

/** Lists the actions on the whole network, including regions and named partition shapes. */
export function worldActions(workspace: Workspace): readonly Action[] {
  const make = (kind: string, title: string, run: () => void) =>
    action({ id: `world.${kind}`, title, group: 'Break', run })
  return [
    ...everyRegionAction(workspace),
    ...cutShapes(workspace.lab.getState()).map((shape) =>
      action({
        id: `cut.${shape.id}`,
        title: shape.title,
        full: `Cut: ${shape.title}`,
        group: 'Break',
        scope: `cuts ${formatLinks(shape.links)}`,
        why: areCut(workspace.lab.getState().frame, shape.links) ? ALREADY_CUT : null,
        run: () => inject(workspace, { kind: 'cut', name: shape.name, links: shape.links }),
      }),
    ),
    make('cut', 'Cut off nodes you choose…', () =>
      workspace.view.set({ dialog: { kind: 'cut', nodes: [] } }),
    ),
    make('latency', 'Slow messages down everywhere…', form(workspace, { kind: 'latency', links: 'all' })),
    make('loss', 'Lose messages everywhere…', form(workspace, { kind: 'loss', links: 'all' })),
    make('duplicate', 'Duplicate messages everywhere…', form(workspace, { kind: 'duplicate', links: 'all' })),
    make('reorder', 'Reorder messages everywhere…', form(workspace, { kind: 'reorder', links: 'all' })),
  ]
}

export function everyNodeAction(workspace: Workspace): readonly Action[] {
  return servers(workspace.lab.getState().frame).flatMap(({ id }) =>
    actionsOn(workspace, { kind: 'node', id }, []),
  )
}

/** "Heal all" leaves manual mode on. */
export function canHeal(state: LabState): boolean {
  return listAffectedFrames(state).some(({ faults, manual }) => faults.some(({ id }) => id !== manual?.fault))
}
