// The controls of the properties panel.

import { useId, useState } from 'react'
import type { OptionValue } from '../../../design/design.ts'
import type { OptionField } from '../../../design/model.ts'
import { LAST_RESORT_PANIC } from '../../../design/plan.ts'
import { useWorkspace } from '../../state/workspace.ts'
import { parseField } from './parseField.ts'

/** Resolves to an error message if the value is rejected, otherwise null. */
type Setter<T> = (value: T) => Promise<string | null>

interface TextFieldProps {
  readonly title: string
  readonly text: string
  readonly help?: string
  /** Shown under the field, for a value that would otherwise look like a mistake. */
  readonly note?: string | undefined
  readonly placeholder?: string
  readonly isDefault?: boolean
  readonly isWide?: boolean
  readonly onCommit: Setter<string>
}

/** A text field that commits on Enter or blur. Rejected text stays in the field, with the error. */
export function TextField({
  title,
  text,
  help,
  note,
  placeholder,
  isDefault,
  isWide,
  onCommit,
}: TextFieldProps) {
  const id = useId()
  const [typed, setTyped] = useState<{ text: string; over: string; error: string | null } | null>(null)
  const current = typed?.over === text ? typed : null
  const commit = async () => {
    if (current === null || current.error !== null) return
    const error = current.text === text ? null : await onCommit(current.text)
    setTyped((now) => (now !== current ? now : error === null ? null : { ...current, error }))
  }
  return (
    <div className="design-field" data-default={isDefault || undefined} data-wide={isWide} title={help}>
      <label htmlFor={id}>{title}</label>
      <input
        id={id}
        className="text-input"
        value={current?.text ?? text}
        placeholder={placeholder}
        aria-invalid={Boolean(current?.error)}
        aria-describedby={current?.error ? `${id}-error` : undefined}
        autoCapitalize="off"
        autoComplete="off"
        spellCheck={false}
        onChange={({ target }) => setTyped({ text: target.value, over: text, error: null })}
        onBlur={commit}
        onKeyDown={({ key }) => (key === 'Enter' ? commit() : key === 'Escape' && setTyped(null))}
      />
      {note && <p className="soft">{note}</p>}
      {current?.error && (
        <p id={`${id}-error`} role="alert" className="broken">
          {current.error}
        </p>
      )}
    </div>
  )
}

interface NumberFieldProps extends Omit<TextFieldProps, 'onCommit'> {
  readonly type: OptionField['type']
  readonly min?: number
  readonly zero?: OptionField['zero']
  readonly onSet: Setter<OptionValue | null>
}

export function QuantityField({ type, zero = null, min = 0, onSet, ...rest }: NumberFieldProps) {
  const onCommit = async (typed: string) => {
    const parsed = parseField({ type, zero, min }, typed)
    return parsed.ok ? onSet(parsed.value) : parsed.error
  }
  return <TextField {...rest} onCommit={onCommit} />
}

const LAST_RESORT_NOTE = 'Deliberately low: unhealthy servers get traffic only if none is healthy.'

type SetOption = (field: OptionField, value: OptionValue | null) => Promise<string | null>

function Option({ field, onSet }: { readonly field: OptionField; readonly onSet: SetOption }) {
  const id = useId()
  const { view } = useWorkspace()
  const { key, title, help, type, zero, min, text, value, choices, isDefault } = field
  const choose = (next: OptionValue) => onSet(field, next).then((notice) => notice && view.set({ notice }))
  if (choices.length === 0)
    return (
      <QuantityField
        {...{ title, help, type, zero, min, text, isDefault }}
        note={key === 'panicThreshold' && value === LAST_RESORT_PANIC ? LAST_RESORT_NOTE : undefined}
        onSet={(next) => onSet(field, next)}
      />
    )
  if (key === 'replication')
    return (
      <fieldset className="design-cards">
        <legend>{title}</legend>
        {[...choices.filter(isCard), ...choices.filter((choice) => !isCard(choice))].map((choice) => (
          <label
            key={choice.title}
            data-chosen={choice.value === value || undefined}
            data-small={!isCard(choice) || undefined}
            title={choice.help}
          >
            <input
              type="radio"
              name={id}
              checked={choice.value === value}
              onChange={() => choose(choice.value)}
            />
            <span>
              <b>{choice.title}</b> {isCard(choice) && choice.help}
            </span>
          </label>
        ))}
      </fieldset>
    )
  const chosen = choices.findIndex((choice) => choice.value === value)
  return (
    <div className="design-field" data-default={isDefault || undefined} title={help || choices[chosen]?.help}>
      <label htmlFor={id}>{title}</label>
      {type === 'switch' ? (
        <input
          id={id}
          type="checkbox"
          checked={value === true}
          onChange={({ target }) => choose(target.checked)}
        />
      ) : (
        <select
          id={id}
          className="text-input"
          value={chosen}
          onChange={({ target }) => choose(choices[Number(target.value)]!.value)}
        >
          {choices.map((choice, i) => (
            <option key={choice.title} value={i}>
              {choice.title}
            </option>
          ))}
        </select>
      )}
    </div>
  )
}

interface SelectFieldProps {
  readonly title: string
  readonly value: string
  /** Choices with a group are listed under its heading. */
  readonly choices: readonly { readonly id: string; readonly title: string; readonly group?: string }[]
  readonly onChoose: (id: string) => void
}

export function SelectField({ title, value, choices, onChoose }: SelectFieldProps) {
  const id = useId()
  const listOptions = (group: string | undefined) =>
    choices
      .filter((choice) => choice.group === group)
      .map((choice) => (
        <option key={choice.id} value={choice.id}>
          {choice.title}
        </option>
      ))
  return (
    <div className="design-field" data-wide>
      <label htmlFor={id}>{title}</label>
      <select id={id} className="text-input" value={value} onChange={({ target }) => onChoose(target.value)}>
        {[...new Set(choices.map(({ group }) => group))].map((group) =>
          group === undefined ? (
            listOptions(group)
          ) : (
            <optgroup key={group} label={group}>
              {listOptions(group)}
            </optgroup>
          ),
        )}
      </select>
    </div>
  )
}

function isCard({ value }: OptionField['choices'][number]): boolean {
  return String(value).endsWith('sync')
}

export function Options({
  fields,
  onSet,
}: {
  readonly fields: readonly OptionField[]
  readonly onSet: SetOption
}) {
  return fields.map((field) => <Option key={field.key} field={field} onSet={onSet} />)
}

export function OptionGroups({ fields, onSet }: Parameters<typeof Options>[0]) {
  return [...new Set(fields.map(({ group }) => group))].map((group) => (
    <fieldset key={group}>
      <legend>{group}</legend>
      <Options fields={fields.filter((field) => field.group === group)} onSet={onSet} />
    </fieldset>
  ))
}

/** An option with its help text in view. */
export function ExplainedOption({ field, onSet }: Parameters<typeof Option>[0]) {
  const help = field.help || field.choices.find(({ value }) => value === field.value)?.help
  return (
    <div className="design-explained">
      <Option field={field} onSet={onSet} />
      <small className="design-help">{`${help}.`}</small>
    </div>
  )
}
