// The central list of commands. Keyboard shortcuts, the shortcut help, the palette, toolbars and menus all read it, so
// that no command is available in only one place.

import { group } from 'd3-array'
import { glossaryLink } from '../base/glossaryLink.ts'
import { goTo } from '../state/history/goTo.ts'
import type { Offers } from '../state/offers.ts'
import { listAffectedFrames } from '../state/sides.ts'
import { MAX_LANE_SPAN_US, MIN_LANE_SPAN_US } from '../state/view.ts'
import { MY_WORK_LINK } from '../state/work/myWork.ts'
import type { Workspace } from '../state/workspace.ts'
import { type Action, action } from './action.ts'
import { appearanceActions } from './appearance.ts'
import { authorActions } from './authoring.ts'
import { branchKeys } from './branches.ts'
import { lineActions } from './build.ts'
import { clusterActions } from './cluster.ts'
import { contrastAction, sideBySideAction } from './contrast.ts'
import { diagramSaveActions } from './diagram.ts'
import { actionsOn, canHeal, inject, systemActions, worldActions } from './faults.ts'
import { openFileAction, saveActions } from './files.ts'
import { inspectActions } from './inspect.ts'
import { localViewActions } from './localView.ts'
import { modeCommands } from './modeCommands.ts'
import { servers } from './names.ts'
import { openImport } from './openImport.ts'
import { playingActions } from './playing.ts'
import { enlargeAction, presentAction } from './presenting.ts'
import { stopSearchActions, untilAction } from './search.ts'
import { whyActions } from './why.ts'

/** Lists all current actions in display order. If several actions share a keyboard shortcut, the first action wins. */
export function listCurrentActions(workspace: Workspace, offers: Offers): readonly Action[] {
  const ofMode = modeCommands.get(workspace)?.()
  const common = commonActions(workspace, offers)
  if (ofMode === undefined) return common
  const taken = ofMode.flatMap(({ keys }) => keys)
  const others = common.filter(({ id }) => ofMode.every((own) => own.id !== id))
  return [
    ...ofMode,
    ...others.map((each) => ({ ...each, keys: each.keys.filter((key) => !taken.includes(key)) })),
  ]
}

function commonActions(workspace: Workspace, offers: Offers): readonly Action[] {
  const { selection } = workspace.view.get()
  const changed = [contrastAction(workspace), sideBySideAction(workspace)].filter((each) => each !== null)
  return [
    ...stopSearchActions(workspace),
    ...clusterActions(workspace),
    ...localViewActions(workspace),
    ...playingActions(workspace),
    untilAction(workspace),
    ...whyActions(workspace),
    ...(selection === null ? [] : actionsOn(workspace, selection, offers.onSelection)),
    ...(offers.onClient === null ? [] : systemActions(workspace, offers.onClient.items, offers.onClient.id)),
    ...systemActions(workspace, offers.onAnything, null),
    ...healActions(workspace),
    ...inspectActions(workspace),
    ...branchKeys(workspace),
    ...selectActions(workspace),
    ...pageActions(workspace),
    ...needsSelection(workspace),
    ...changed,
    ...lineActions(workspace),
    ...worldActions(workspace),
  ]
}

export function actionFor(key: string, actions: readonly Action[]): Action | null {
  return actions.find(({ keys }) => keys.includes(key)) ?? null
}

function healActions(workspace: Workspace): readonly Action[] {
  const state = workspace.lab.getState()
  const { canUndo, canRedo, lastAction } = state
  // A trigger's fault has one id on both sides, even if it hit different nodes.
  const faults = group(
    listAffectedFrames(state).flatMap((frame) => frame.faults),
    ({ id }) => id,
  )
  const make = (id: string, title: string, keys: readonly string[], why: string | null, run: () => void) =>
    action({ id: `heal.${id}`, title, keys, why, run, group: 'Heal and undo' })
  const stopAnd = (verb: () => Promise<unknown>) => () => {
    workspace.player.pause()
    void verb()
  }
  return [
    make('all', 'Heal all', ['h'], canHeal(state) ? null : 'there is no fault', () =>
      inject(workspace, { kind: 'heal' }),
    ),
    make(
      'undo',
      lastAction === null ? 'Undo' : `Undo: ${lastAction}`,
      ['Mod+z'],
      canUndo ? null : 'nothing to undo',
      stopAnd(() => workspace.lab.undo()),
    ),
    make(
      'redo',
      'Redo',
      ['Mod+Shift+z', 'Mod+y'],
      canRedo ? null : 'nothing to redo',
      stopAnd(() => workspace.lab.redo()),
    ),
    ...[...faults].map(([fault, same]) =>
      make(`one.${fault}`, `Heal: ${[...new Set(same.map(({ title }) => title))].join(', ')}`, [], null, () =>
        inject(workspace, { kind: 'heal', fault }),
      ),
    ),
  ]
}

function selectActions(workspace: Workspace): readonly Action[] {
  const select = (id: string) => () => workspace.view.set({ selection: { kind: 'node', id } })
  return [
    ...servers(workspace.lab.getState().frame)
      .slice(0, 9)
      .map(({ id }, i) =>
        action({
          id: `select.${id}`,
          title: `Select ${id}`,
          keys: [String(i + 1)],
          group: 'Select',
          run: select(id),
        }),
      ),
    action({
      id: 'select.none',
      title: 'Clear the selection',
      keys: workspace.view.get().selection === null ? ['0'] : ['0', 'Escape'],
      group: 'Select',
      run: () => workspace.view.set({ selection: null }),
    }),
  ]
}

function pageActions(workspace: Workspace): readonly Action[] {
  const { view, player } = workspace
  const make = (id: string, title: string, keys: readonly string[], run: () => void) =>
    action({ id: `page.${id}`, title, keys, run, group: 'Page' })
  const open = (kind: 'palette' | 'keys' | 'share' | 'odds') => () => {
    player.pause()
    view.set({ dialog: { kind } })
  }
  return [
    make('palette', 'Search lessons, terms and commands', ['Mod+k', 'Mod+p'], open('palette')),
    make('share', 'Share this moment', ['y'], open('share')),
    make('embed', 'Embed this run in a slide or a page', [], () => {
      player.pause()
      view.set({ dialog: { kind: 'share', isEmbedding: true } })
    }),
    // In manual mode, no future moves by itself.
    ...(workspace.lab.getState().frame.manual
      ? []
      : [make('odds', 'Was it luck? Run 200 futures', ['u'], open('odds'))]),
    make('keys', 'Show keyboard shortcuts', ['?'], open('keys')),
    make('closer', 'Show less time, closer', ['+', '='], () =>
      view.set({ spanUs: Math.max(MIN_LANE_SPAN_US, view.get().spanUs / 2) }),
    ),
    make('wider', 'Show more time', ['-'], () =>
      view.set({ spanUs: Math.min(MAX_LANE_SPAN_US, view.get().spanUs * 2) }),
    ),
    make('work', 'My work', [], () => goTo(MY_WORK_LINK)),
    make('gallery', 'All scenarios', [], () => goTo('#/gallery')),
    make('glossary', 'Glossary: what a word means', ['b'], () => goTo(glossaryLink())),
    openFileAction(workspace),
    make('import', 'Import a diagram', [], () => openImport()),
    ...saveActions(workspace),
    ...diagramSaveActions(workspace),
    ...appearanceActions(workspace),
    ...authorActions(workspace),
    enlargeAction(workspace),
    presentAction(workspace),
  ]
}

/**
 * Placeholder actions for keys that need a selection. They appear in the shortcut help, and show a hint when pressed
 * without a selection.
 */
function needsSelection(workspace: Workspace): readonly Action[] {
  const need = (keys: readonly string[], title: string, what: string, name = title) => {
    const run = () => workspace.view.set({ notice: `${name}: select ${what} first` })
    return action({ id: `need.${keys[0]}`, title, keys, group: 'Break', why: `select ${what} first`, run })
  }
  return [
    need(['x'], 'Crash or restart the node, cut the link', 'a node or a link', 'Crash or restart the node'),
    need(['z'], 'Pause or resume the node', 'a node'),
    need(['i'], 'Cut the node off, or heal the cut', 'a node', 'Cut the node off'),
    need(['d'], 'Drop the message', 'a message'),
    need(['Shift+d'], 'Hold the message', 'a message'),
  ]
}
