// The properties panel for the selected component.

import { ChevronDown, Plus } from 'lucide-react'
import { useState } from 'react'
import type { Design, OptionValue } from '../../../design/design.ts'
import {
  connect,
  type DesignEditResult,
  labelIn,
  renameComponent,
  setCount,
  setKind,
  setOption,
  setRegions,
} from '../../../design/edit.ts'
import { isQueueKind, KINDS, kindSpecOf } from '../../../design/kinds.ts'
import type { ComponentModel, DesignModel, OptionField } from '../../../design/model.ts'
import { canServeAs, PRODUCTS } from '../../../design/products/catalog.ts'
import { createProductPicker } from '../../../design/products/edit.ts'
import { action } from '../../actions/action.ts'
import { ActionsButton } from '../../actions/Menus.tsx'
import { KindIcon } from '../../figures/flow/KindIcon.tsx'
import { OptionGroups, Options, QuantityField, SelectField, TextField } from './Fields.tsx'
import { focusPanel, More, Notices, PanelHeader } from './panelParts.tsx'
import { isOn, listApplicableOptions, useShownOptions } from './shownOptions.ts'
import { useEditor } from './useEditor.ts'

interface Props {
  readonly component: ComponentModel
  readonly model: DesignModel
}

export function ComponentPanel({ component, model }: Props) {
  const editor = useEditor()
  const { name, label, kind, count, placement } = component
  const { shown, more } = useShownOptions(listApplicableOptions(component, model.design))
  const [pickProduct] = useState(createProductPicker)
  const products = PRODUCTS.filter((product) => canServeAs(product, kind) || product.id === component.product)
  const change = (what: string, apply: (design: Design) => DesignEditResult) =>
    editor.tryEdit({ title: `Change ${what.toLowerCase()} of ${name}`, apply })
  const onSet = ({ key, title }: OptionField, value: OptionValue | null) =>
    change(title, (design) => setOption(design, name, key, value))
  const rename = (typed: string) =>
    editor.tryEdit({
      title: `Rename ${name}`,
      apply: (design) => renameComponent(design, name, typed),
    })
  const note = products.find(({ id }) => id === component.product)?.note
  // The product's note is shown under its field, and not again among the compiler's notes.
  const notices = model.notices.filter(
    (notice) => notice.component === name && !(note && notice.code === 'productNote'),
  )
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
        <KindIcon kind={kind} /> <span>{label}</span>
      </PanelHeader>
      <Notices notices={notices} severity="warning" />
      <TextField title="Name" text={label} isWide onCommit={rename} />
      {products.length > 0 && (
        <SelectField
          title="Product"
          value={component.product ?? ''}
          choices={[
            { id: '', title: 'Generic' },
            ...products.map(({ id, title, family }) => ({ id, title, group: family.title })),
          ]}
          onChoose={(id) =>
            editor.edit({
              title: `Change the product of ${name}`,
              apply: (design) => pickProduct(design, name, id || null),
            })
          }
        />
      )}
      {note && <p className="design-notice">{note}</p>}
      {kind === 'users' && model.flows.length > 0 && (
        <p className="design-notice">Each request flow sets its own rate, writes and keys.</p>
      )}
      {kind !== 'store' &&
        kind !== 'users' &&
        !isOn(component, 'managed') &&
        !isOn(component, 'brokers') &&
        servers}
      <Options fields={shown} onSet={onSet} />
      <Calls component={component} model={model} />
      <Notices notices={notices} severity="note" />
      <More>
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
        <OptionGroups fields={more} onSet={onSet} />
      </More>
    </>
  )
}

function KindField({ component: { name, kind } }: Pick<Props, 'component'>) {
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
      <span>Kind</span>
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
      action({
        id: to,
        title: labelIn(model.design, to),
        group: 'Build',
        run: () => void editor.connect(name, to),
      }),
    )
  return (
    <fieldset className="design-calls">
      <legend>{isQueueKind(kind) ? 'Consumers' : kind === 'store' ? 'Change data capture' : 'Calls'}</legend>
      {calls.map(({ to }) => (
        <button
          key={to}
          type="button"
          className="btn framed"
          aria-label={`Edit the call to ${labelIn(model.design, to)}`}
          onClick={() => {
            focusPanel()
            editor.select({ kind: 'link', a: name, b: to })
          }}
        >
          {labelIn(model.design, to)}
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
