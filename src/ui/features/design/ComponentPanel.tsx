// The properties panel for the selected component.

import { ChevronDown, Plus } from 'lucide-react'
import type { Design, OptionValue } from '../../../design/design.ts'
import {
  connect,
  type DesignEditResult,
  renameComponent,
  setCount,
  setKind,
  setOption,
  setRegions,
} from '../../../design/edit.ts'
import { KINDS, kindSpecOf } from '../../../design/kinds.ts'
import type { ComponentModel, DesignModel, OptionField } from '../../../design/model.ts'
import { action } from '../../actions/action.ts'
import { ActionsButton } from '../../actions/Menus.tsx'
import { nameWithRegion } from '../../actions/regions.ts'
import { isSameStageItem } from '../../base/selectable.ts'
import { KindIcon } from '../../figures/flow/KindIcon.tsx'
import { useSampledFrame } from './DesignCanvas.tsx'
import { connectTo } from './edits.ts'
import { OptionGroups, Options, QuantityField, TextField } from './Fields.tsx'
import { keepFocus, More, Notices, PanelHeader } from './panelParts.tsx'
import { useEditor } from './useEditor.ts'

interface Props {
  readonly component: ComponentModel
  readonly model: DesignModel
}

export function ComponentPanel({ component, model }: Props) {
  const editor = useEditor()
  const { name, kind, count, placement, options } = component
  const index = model.components.indexOf(component)
  const change = (what: string, apply: (design: Design) => DesignEditResult) =>
    editor.tryEdit({ title: `Change ${what.toLowerCase()} of ${name}`, apply })
  const onSet = ({ key, title }: OptionField, value: OptionValue | null) =>
    change(title, (design) => setOption(design, name, key, value))
  const rename = (typed: string) =>
    editor.tryEdit({
      title: `Rename ${name}`,
      apply: (design) => renameComponent(design, name, typed),
      select: ({ components }, selection) =>
        isSameStageItem(selection, { kind: 'node', id: name })
          ? { kind: 'node', id: components[index]!.name }
          : selection,
      isRename: true,
    })
  const notices = model.notices.filter((notice) => notice.component === name)
  const servers = (
    <QuantityField
      title={kind === 'users' ? 'Groups of users' : 'Servers'}
      type="count"
      text={String(count)}
      onSet={(value) => change('the servers', (design) => setCount(design, name, Number(value ?? 1)))}
    />
  )
  return (
    <>
      <PanelHeader target={{ kind: 'node', id: name }}>
        <KindIcon kind={kind} /> <span>{name}</span>
      </PanelHeader>
      <Notices notices={notices} severity="warning" />
      <TextField title="Name" text={name} onCommit={rename} />
      {kind !== 'store' && kind !== 'users' && servers}
      <Options fields={options.filter(({ isBasic }) => isBasic)} onSet={onSet} />
      {component.database !== null && model.problem === null && <ReplicaStates name={name} />}
      <Calls component={component} model={model} />
      <More>
        <Notices notices={notices} severity="note" />
        <KindField component={component} />
        {kind === 'users' && servers}
        <TextField
          title="Regions"
          text={placement.map(({ region }) => region).join(', ')}
          placeholder="eu, us"
          help="The servers are spread evenly. A primary is in the first region."
          onCommit={(typed) =>
            change('the regions', (design) => setRegions(design, name, typed.match(/[^,\s][^,]*/g) ?? []))
          }
        />
        <OptionGroups fields={options.filter(({ isBasic }) => !isBasic)} onSet={onSet} />
      </More>
    </>
  )
}

function KindField({ component: { name, kind, isKindInferred } }: Pick<Props, 'component'>) {
  const editor = useEditor()
  const { title } = kindSpecOf(kind)
  const listKinds = () =>
    KINDS.map((spec) =>
      action({
        id: spec.kind,
        title: spec.title,
        group: 'Build',
        run: () =>
          void editor.edit({
            title: `Change the kind of ${name}`,
            apply: (design) => setKind(design, name, spec.kind),
          }),
      }),
    )
  return (
    <div className="design-field">
      <span>{isKindInferred ? 'Kind (inferred)' : 'Kind'}</span>
      <ActionsButton label={`Kind: ${title}`} className="btn text-input" actions={listKinds}>
        {title} <ChevronDown size={14} aria-hidden />
      </ActionsButton>
    </div>
  )
}

function Calls({ component: { name, kind }, model }: Props) {
  const editor = useEditor()
  const calls = model.connections.filter(({ from }) => from === name)
  const others = model.components
    .map((other) => other.name)
    .filter((to) => connect(model.design, name, to).ok)
  const listTargets = () =>
    others.map((to) =>
      action({ id: to, title: to, group: 'Build', run: () => void editor.edit(connectTo(name, to)) }),
    )
  if (kind === 'store' && calls.length === 0) return null
  return (
    <fieldset className="design-calls">
      <legend>{kind === 'queue' || kind === 'log' ? 'Consumers' : 'Calls'}</legend>
      {calls.map(({ to }) => (
        <button
          key={to}
          type="button"
          className="btn framed"
          aria-label={`Edit the call to ${to}`}
          onClick={(event) => {
            keepFocus(event)
            editor.select({ kind: 'link', a: name, b: to })
          }}
        >
          {to}
        </button>
      ))}
      {others.length > 0 && (
        <ActionsButton label="Connect to…" actions={listTargets}>
          <Plus size={16} aria-hidden /> Connect to…
        </ActionsButton>
      )}
    </fieldset>
  )
}

/**
 * Lists the state of each replica. The canvas shows these states only if there is enough room and the database has a
 * single shard.
 */
function ReplicaStates({ name }: { readonly name: string }) {
  const { flow, cluster } = useSampledFrame()
  const { databases, boxes = [] } = flow ?? {}
  const shards = databases?.find(({ box }) => box === name)?.shards ?? []
  if (shards.length === 0) return null
  return (
    <details className="design-more">
      <summary>Watch the replicas</summary>
      {shards.flat().map(({ node, role, lag }) => {
        const { status, says = [] } = boxes.find((box) => box.node === node) ?? {}
        return (
          <p key={node} className="design-replica">
            <b>{nameWithRegion(node, cluster.map)}</b>{' '}
            <span>{status === 'up' ? [role, lag ?? says[0]].filter(Boolean).join(', ') : status}</span>
          </p>
        )
      })}
    </details>
  )
}
