// The commands that edit a cluster, used by the editor's toolbar, keyboard shortcuts and the command palette.

import type { Cluster, NodeKind } from '../../../kit/cluster/cluster.ts'
import { REGION_SETS } from '../../../kit/cluster/regionSets.ts'
import { spreadOver } from '../../../kit/cluster/regions.ts'
import { readCluster } from '../../../kit/cluster/text.ts'
import { type Action, action } from '../../actions/action.ts'
import { startSandbox } from '../../state/sandbox.ts'
import type { Workspace } from '../../state/workspace.ts'
import {
  freeName,
  idsIn,
  nameProblem,
  newNode,
  renameInCluster,
  updateNodes,
  withNode,
  withoutNodes,
  withPreset,
} from './edits.ts'
import { sketchOf } from './sketch.ts'

function make(title: string, run: () => void, more: Partial<Action> = {}): Action {
  return action({ id: `cluster.${title.replaceAll(' ', '.')}`, title, run, group: 'Build', ...more })
}

function edit({ lab, view }: Workspace, title: string, cluster: Cluster): boolean {
  const problem = sketchOf({ lab, view }).edit(title, cluster)
  if (problem !== null) view.set({ notice: problem })
  return problem === null
}

/** Renames a node or a region. Returns an error message, or null on success. */
export function rename({ lab, view }: Workspace, from: string, to: string): string | null {
  const sketch = sketchOf({ lab, view })
  const { cluster, kit } = sketch
  const problem =
    nameProblem(cluster, to, kit) ??
    sketch.edit(`Rename ${from} to ${to}`, renameInCluster(cluster, from, to), { [from]: to })
  if (problem === null && !cluster.regions.includes(from)) view.set({ selection: { kind: 'node', id: to } })
  return problem
}

/** Removes a node or a region. The nodes of a removed region move to the first remaining region. */
export function remove(workspace: Workspace, name: string): void {
  const { cluster } = sketchOf(workspace)
  const region = cluster.regions.find((other) => other !== name) ?? null
  const next = cluster.regions.includes(name)
    ? updateNodes(cluster, idsIn(cluster, name), { region })
    : withoutNodes(cluster, [name])
  edit(workspace, `Remove ${name}`, next)
  workspace.view.set({ selection: null })
}

/**
 * Moves a node to a region, or to a new region if `name` is null. If the cluster has no regions yet, all nodes are
 * moved, because once a cluster has regions, every node must belong to a region.
 */
export function moveToRegion(workspace: Workspace, id: string, name: string | null): void {
  const { cluster } = sketchOf(workspace)
  const region = name ?? freeName(cluster, 'region')
  const ids = cluster.regions.length === 0 ? idsIn(cluster, null) : [id]
  edit(workspace, `Move ${id} to ${region}`, updateNodes(cluster, ids, { region, place: null }))
}

function addNode(workspace: Workspace, kind: NodeKind): void {
  const { cluster } = sketchOf(workspace)
  const node = newNode(cluster, kind)
  if (edit(workspace, `Add ${node.id}`, withNode(cluster, node)))
    workspace.view.set({ selection: { kind: 'node', id: node.id } })
}

export async function finishEditing(workspace: Workspace): Promise<void> {
  const sketch = sketchOf(workspace)
  await sketch.settled()
  if (sketch.problem !== null)
    return workspace.view.set({ notice: `It cannot run yet. ${sketch.problem.error}` })
  workspace.view.set({ isEditingCluster: false, selection: null })
  startSandbox(workspace)
}

export function addActions(workspace: Workspace): readonly (Action & { readonly noun: string })[] {
  const { kinds } = sketchOf(workspace).kit
  const keys = new Map([
    [kinds[0], 'n'],
    [kinds.find(({ isClient }) => isClient), 'c'],
  ])
  return kinds.map((kind) => {
    const noun = kind.title.toLowerCase()
    const more = { also: 'node', keys: keys.has(kind) ? [keys.get(kind)!] : [] }
    return { ...make(`Add ${noun}`, () => addNode(workspace, kind), more), noun }
  })
}

export function presetActions(workspace: Workspace): readonly Action[] {
  const sketch = sketchOf(workspace)
  return sketch.kit.presets.map(({ title, line }) =>
    make(title, () => {
      const read = readCluster(line, sketch.kit)
      if (read.ok) edit(workspace, title, withPreset(sketch.cluster, read.value))
    }),
  )
}

export function regionSetActions(workspace: Workspace): readonly Action[] {
  return REGION_SETS.map((set) =>
    make(set.title, () => edit(workspace, set.title, spreadOver(sketchOf(workspace).cluster, set)), {
      scope: set.regions.join(', ') || 'no regions',
      also: 'regions',
    }),
  )
}

/** Replacements for the page's Undo and Redo, which would overtake edits that are still being sent. */
export function undoActions(workspace: Workspace): readonly Action[] {
  const sketch = sketchOf(workspace)
  return [
    make('Undo', () => void sketch.undo(), { id: 'heal.undo', keys: ['Mod+z'] }),
    make('Redo', () => void sketch.redo(), { id: 'heal.redo', keys: ['Mod+Shift+z', 'Mod+y'] }),
  ]
}

export function listEditorActions(workspace: Workspace): readonly Action[] {
  const { selection } = workspace.view.get()
  const { nodes } = sketchOf(workspace).cluster
  return [
    make('Run it', () => void finishEditing(workspace), { keys: ['Shift+e'] }),
    ...addActions(workspace),
    ...presetActions(workspace),
    ...regionSetActions(workspace),
    ...undoActions(workspace),
    ...nodes.map(({ id }) =>
      make(`Remove ${id}`, () => remove(workspace, id), {
        keys: selection?.kind === 'node' && selection.id === id ? ['Delete', 'Backspace'] : [],
      }),
    ),
  ]
}
