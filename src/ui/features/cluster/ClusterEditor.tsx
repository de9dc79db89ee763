// The cluster editor: a toolbar above the stage, and a side panel with the selected node, the regions and the cluster's
// text.

import { ChevronDown, Plus } from 'lucide-react'
import { useCallback, useEffect } from 'react'
import type { ClusterNode } from '../../../kit/cluster/cluster.ts'
import { ActionsButton } from '../../actions/Menus.tsx'
import { useModeCommands } from '../../actions/modeCommands.ts'
import { useStore } from '../../base/store.ts'
import { usePlaying } from '../../state/player.ts'
import { useLabPart, useViewPart, useWorkspace } from '../../state/workspace.ts'
import { ClusterLine } from './ClusterLine.tsx'
import {
  addActions,
  finishEditing,
  listEditorActions,
  moveToRegion,
  presetActions,
  regionSetActions,
  remove,
  rename,
  undoActions,
} from './editor.ts'
import { readDistance, updateNodes, withDistance } from './edits.ts'
import { Field } from './Field.tsx'
import { type Sketch, sketchOf } from './sketch.ts'
import './cluster.css'

function useSketch(): Sketch {
  const sketch = sketchOf(useWorkspace())
  useStore(sketch.store)
  useLabPart(({ tree }) => tree)
  return sketch
}

export function ClusterTools() {
  const workspace = useWorkspace()
  useModeCommands(useCallback(() => listEditorActions(workspace), [workspace]))
  useStopWhenPlaying()
  return (
    <fieldset className="cluster-tools" aria-label="Edit the cluster">
      {addActions(workspace).map(({ id, title, noun, run }) => (
        <button key={id} type="button" className="btn" aria-label={title} onClick={run}>
          <Plus size={16} aria-hidden /> {noun}
        </button>
      ))}
      <ActionsButton label="Presets" actions={() => presetActions(workspace)}>
        Presets <ChevronDown size={14} aria-hidden />
      </ActionsButton>
      <ActionsButton label="Regions" actions={() => regionSetActions(workspace)}>
        Regions <ChevronDown size={14} aria-hidden />
      </ActionsButton>
      {undoActions(workspace).map(({ id, title, run }) => (
        <button key={id} type="button" className="btn" onClick={run}>
          {title}
        </button>
      ))}
      <button type="button" className="primary" onClick={() => finishEditing(workspace)}>
        Run it
      </button>
    </fieldset>
  )
}

function useStopWhenPlaying(): void {
  const { lab, player, view } = useWorkspace()
  const { isPlaying } = usePlaying(player)
  useEffect(() => {
    if (!isPlaying) return
    const { problem } = sketchOf({ lab, view })
    view.set({ isEditingCluster: false })
    if (problem !== null) view.set({ notice: `This is the last cluster that could run. ${problem.error}` })
  }, [lab, view, isPlaying])
}

export function ClusterPanel() {
  const { view } = useWorkspace()
  const sketch = useSketch()
  const session = useLabPart((state) => state.session)
  const { nodes, regions } = sketch.cluster
  const selected = useViewPart(({ selection }) => (selection?.kind === 'node' ? selection.id : null))
  const node = nodes.find(({ id }) => id === selected)
  return (
    <div className="cluster-panel">
      <ClusterLine key={session} sketch={sketch} selected={selected} />
      <section aria-labelledby="cluster-nodes">
        <h2 id="cluster-nodes">Nodes</h2>
        <p className="cluster-nodes">
          {nodes.map(({ id }) => (
            <button
              key={id}
              type="button"
              className="btn"
              aria-pressed={id === selected}
              onClick={() => view.set({ selection: { kind: 'node', id } })}
            >
              {id}
            </button>
          ))}
        </p>
        {node ? (
          <NodeFields sketch={sketch} node={node} />
        ) : (
          <p className="soft">Select a node to rename, move or remove it.</p>
        )}
      </section>
      {regions.length > 0 && <RegionFields sketch={sketch} />}
    </div>
  )
}

function NodeFields({ sketch, node }: { readonly sketch: Sketch; readonly node: ClusterNode }) {
  const workspace = useWorkspace()
  const { id, region, options, kind } = node
  const examples = sketch.kit.kinds.find(({ name }) => name === kind)!.options
  const setOptions = (text: string): string | null => {
    if (/[()]/.test(text)) return `Write options without brackets: ${examples.join(', ')}`
    const list = text
      .split(',')
      .map((option) => option.trim())
      .filter(Boolean)
    return sketch.edit(`Change the options of ${id}`, updateNodes(sketch.cluster, [id], { options: list }))
  }
  return (
    <>
      <Field label="Name" text={id} onCommit={(name) => rename(workspace, id, name)} />
      {examples.length > 0 && (
        <Field label="Options" text={options.join(', ')} hint={`e.g. ${examples[0]}`} onCommit={setOptions} />
      )}
      <label className="cluster-field">
        Region
        <select
          className="text-input"
          value={region ?? '-'}
          onChange={({ target }) => moveToRegion(workspace, id, target.value || null)}
        >
          {region === null && <option value="-">None</option>}
          {sketch.cluster.regions.map((name) => (
            <option key={name}>{name}</option>
          ))}
          <option value="">A new region</option>
        </select>
      </label>
      <button type="button" className="btn framed" onClick={() => remove(workspace, id)}>
        {`Remove ${id}`}
      </button>
    </>
  )
}

function RegionFields({ sketch }: { readonly sketch: Sketch }) {
  const workspace = useWorkspace()
  const { regions, distances } = sketch.cluster
  const setDistance = (between: readonly [string, string], text: string): string | null => {
    const read = readDistance(text)
    if (!read.ok) return read.error
    return sketch.edit(
      `Set the distance from ${between.join(' to ')}`,
      withDistance(sketch.cluster, between, read.value),
    )
  }
  return (
    <section aria-labelledby="cluster-regions">
      <h2 id="cluster-regions">Regions</h2>
      {regions.map((name, i) => (
        <Field
          key={i}
          label={`Region ${i + 1}`}
          text={name}
          onCommit={(next) => rename(workspace, name, next)}
        >
          <button
            type="button"
            className="btn"
            aria-label={`Remove ${name}`}
            onClick={() => remove(workspace, name)}
          >
            Remove
          </button>
        </Field>
      ))}
      {distances.length > 0 && <h3>One-way latency</h3>}
      {distances.map(({ between, us }) => (
        <Field
          key={[...between].sort().join(' ')}
          label={between.join(' to ')}
          text={`${us / 1000} ms`}
          onCommit={(text) => setDistance(between, text)}
        />
      ))}
    </section>
  )
}
