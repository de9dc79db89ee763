// The properties panel for the selected connection.

import { ArrowLeftRight, Plus } from 'lucide-react'
import { type Design, type Flow, findComponent, type OptionValue } from '../../../design/design.ts'
import { labelIn, setAsync, setConnectionOption, setStep } from '../../../design/edit.ts'
import { appendHop, usesConnection } from '../../../design/flowEdits.ts'
import type { ConnectionModel, ConnectionRole, DesignModel, OptionField } from '../../../design/model.ts'
import { ActionsButton } from '../../actions/Menus.tsx'
import { reverse } from './edits.ts'
import { Options, QuantityField, SelectField } from './Fields.tsx'
import { More, menuItem, PanelHeader, recoverFocus } from './panelParts.tsx'
import { useShownOptions } from './shownOptions.ts'
import { useEditor } from './useEditor.ts'

const ROLES: Readonly<Record<ConnectionRole, (from: string, to: string) => string>> = {
  call: (from, to) => `${from} calls ${to} and waits for the response.`,
  balanced: (from, to) => `${to} is one of the targets that ${from} balances over.`,
  lookup: (from, to) => `${from} reads ${to} first (cache-aside).`,
  miss: (from, to) => `${from} calls ${to} for writes and cache misses.`,
  fallback: (from, to) => `${from} calls ${to} only while the cache in front of it is down.`,
  consume: (from, to) => `${to} consumes from ${from}.`,
}

const FIRE_AND_FORGET = {
  title: 'Asynchronous',
  describe: (from: string, to: string) =>
    `${from} does not wait for ${to}. A failed call is dropped, and the request still succeeds.`,
}
const CHANGE_CAPTURE = {
  title: 'Async (CDC)',
  describe: (from: string, to: string) =>
    `Change data capture: ${from} streams its committed writes to ${to}, at least once and in order within each shard.`,
}

export function ConnectionPanel({
  connection,
  model,
}: {
  readonly connection: ConnectionModel
  readonly model: DesignModel
}) {
  const editor = useEditor()
  const { from, to, role, step, options } = connection
  const title = `Change the call from ${from} to ${to}`
  const onSet = ({ key }: OptionField, value: OptionValue | null) =>
    editor.tryEdit({ title, apply: (design) => setConnectionOption(design, from, to, key, value) })
  const { design } = model
  const hasOrder =
    design.flows === undefined &&
    !['balanced', 'consume'].includes(role) &&
    model.connections.filter((call) => call.from === from).length > 1
  const { shown, more } = useShownOptions(
    options
      .filter(({ key, isDefault }) => key !== 'optional' || !connection.isAsync || !isDefault)
      .map((field) => (role === 'consume' ? { ...field, isBasic: true } : field)),
  )
  return (
    <>
      <PanelHeader target={{ kind: 'link', a: from, b: to }}>
        <span>{`${labelIn(design, from)} → ${labelIn(design, to)}`}</span>
      </PanelHeader>
      <Mode connection={connection} design={design} />
      {design.flows && <Flows connection={connection} flows={design.flows} />}
      <Options fields={shown} onSet={onSet} />
      {findComponent(design, from)!.kind !== 'store' && <RetryNote fields={options} />}
      {findComponent(design, from)!.kind !== 'users' && (
        <button
          type="button"
          className="btn"
          onClick={() => editor.edit(reverse(from, to)).then(recoverFocus)}
        >
          <ArrowLeftRight size={16} aria-hidden /> Reverse
        </button>
      )}
      {more.length > 0 && (
        <More>
          {hasOrder && (
            <QuantityField
              title="Step"
              help="Calls with the same step run in parallel, and steps run in order."
              type="count"
              text={String(step + 1)}
              onSet={(value) =>
                editor.tryEdit({
                  title,
                  apply: (design) => setStep(design, from, to, Number(value ?? step + 1) - 1),
                })
              }
            />
          )}
          <Options fields={more} onSet={onSet} />
        </More>
      )}
    </>
  )
}

function Flows({
  connection,
  flows,
}: {
  readonly connection: ConnectionModel
  readonly flows: readonly Flow[]
}) {
  const editor = useEditor()
  const used = flows.filter((flow) => usesConnection(flow, connection))
  const addTo = (name: string) =>
    editor.edit({
      title: `Add a step to ${name}`,
      apply: (design) => appendHop(design, name, connection.from, connection.to),
    })
  const listOthers = () =>
    flows
      .filter((flow) => !used.includes(flow))
      .map(({ name }) => menuItem(name, () => addTo(name).then(recoverFocus)))
  return (
    <div className="design-buttons">
      <p className="design-notice">
        {used.length > 0 ? `Used by ${used.map(({ name }) => name).join(', ')}` : 'Not a step of any flow'}
      </p>
      {used.length < flows.length && (
        <ActionsButton label="Add to flow" actions={listOthers}>
          <Plus size={16} aria-hidden /> Add to flow
        </ActionsButton>
      )}
    </div>
  )
}

function RetryNote({ fields }: { readonly fields: readonly OptionField[] }) {
  const [retries, budget] = ['retries', 'retryBudget'].map((key) => fields.find((field) => field.key === key))
  if (!retries?.value || budget === undefined) return null
  return (
    <p className="design-notice">
      {budget.value === null
        ? `A failing call is sent up to ${Number(retries.value) + 1} times.`
        : `The budget limits retries to about ${budget.text} of successful calls. Clear it to always retry.`}
    </p>
  )
}

function Mode({
  connection: { from, to, role, isAsync },
  design,
}: {
  readonly connection: ConnectionModel
  readonly design: Design
}) {
  const editor = useEditor()
  const { kind } = findComponent(design, from)!
  const { title, describe } = kind === 'store' ? CHANGE_CAPTURE : FIRE_AND_FORGET
  const choose = (id: string) =>
    editor.edit({
      title: `Change the call from ${from} to ${to}`,
      apply: (old) => setAsync(old, from, to, id === 'async'),
    })
  return (
    <>
      {role !== 'consume' && (kind !== 'users' || isAsync) && (
        <SelectField
          title="Mode"
          value={isAsync ? 'async' : 'sync'}
          choices={[
            { id: 'sync', title: 'Synchronous' },
            { id: 'async', title },
          ]}
          onChoose={choose}
        />
      )}
      <p className="soft">
        {(isAsync && role !== 'consume' ? describe : ROLES[role])(labelIn(design, from), labelIn(design, to))}
      </p>
    </>
  )
}
