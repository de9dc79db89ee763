// The properties panel for the selected connection.

import type { OptionValue } from '../../../design/design.ts'
import { setConnectionOption, setStep } from '../../../design/edit.ts'
import type { ConnectionModel, ConnectionRole, DesignModel, OptionField } from '../../../design/model.ts'
import { Options, QuantityField } from './Fields.tsx'
import { More, PanelHeader } from './panelParts.tsx'
import { useEditor } from './useEditor.ts'

const ROLES: Readonly<Record<ConnectionRole, (from: string, to: string) => string>> = {
  call: (from, to) => `${from} calls ${to} and waits for the response.`,
  balanced: (from, to) => `${to} is one of the targets that ${from} balances over.`,
  lookup: (from, to) => `${from} reads ${to} first (cache-aside).`,
  miss: (from, to) => `${from} calls ${to} for writes and cache misses.`,
  fallback: (from, to) => `${from} calls ${to} only while the cache in front of it is down.`,
  consume: (from, to) => `${to} consumes from ${from}.`,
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
  const hasOrder =
    !['balanced', 'consume'].includes(role) &&
    model.connections.filter((call) => call.from === from).length > 1
  const isBasic = (field: OptionField) => field.isBasic || role === 'consume'
  return (
    <>
      <PanelHeader target={{ kind: 'link', a: from, b: to }}>
        <span>{`${from} → ${to}`}</span>
      </PanelHeader>
      <p className="soft">{ROLES[role](from, to)}</p>
      <Options fields={options.filter(isBasic)} onSet={onSet} />
      {!options.every(isBasic) && (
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
          <Options fields={options.filter((field) => !isBasic(field))} onSet={onSet} />
        </More>
      )}
    </>
  )
}
