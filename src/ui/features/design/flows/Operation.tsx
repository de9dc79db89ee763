// The controls for a step's data operation and its options.

import { useId } from 'react'
import { ACTIONS } from '../../../../design/actions.ts'
import {
  type Design,
  type Flow,
  findComponent,
  type Hop,
  type OptionValue,
} from '../../../../design/design.ts'
import { setHopOperation, setHopOption } from '../../../../design/flowEdits.ts'
import type { OptionField, StepModel } from '../../../../design/model.ts'
import { actionOf, OPERATIONS, type OperationId, operationsAt } from '../../../../design/operations.ts'
import { ExplainedOption } from '../Fields.tsx'
import { useEditor } from '../useEditor.ts'
import { hasOperation } from './describeHop.ts'

interface Props {
  readonly design: Design
  readonly flow: Flow
  readonly index: number
  /** Undefined in a flow without an action. */
  readonly step: StepModel | undefined
}

export function Operation(props: Props) {
  const { flow, index, step } = props
  const editor = useEditor()
  const helpId = useId()
  const title = `Change step ${index + 1}`
  const choices = listChoices(props)
  const operation = step?.operation ?? flow.hops[index]!.operation
  const help = step && operation && OPERATIONS[operation].help
  const choose = (value: string) =>
    editor.edit({
      title,
      apply: (design, name) => setHopOperation(design, name, index, (value || undefined) as Hop['operation']),
    })
  const setOption = ({ key }: OptionField, value: OptionValue | null) =>
    editor.tryEdit({
      title,
      apply: (design, name) => setHopOption(design, name, index, key, value, operation),
    })
  if (choices.length < 2 && !help) return null
  return (
    <fieldset className="design-operation" aria-label={`Step ${index + 1}`}>
      {choices.length > 1 && (
        <select
          className="text-input"
          aria-label={`Operation of step ${index + 1}`}
          aria-describedby={help && helpId}
          value={operation ?? ''}
          onChange={({ target }) => choose(target.value)}
        >
          {choices.map(([value, label]) => (
            <option key={value} value={value}>
              {label}
            </option>
          ))}
        </select>
      )}
      {help && <small id={helpId} className="design-help">{`${help}.`}</small>}
      {step?.options.map((field) => (
        <ExplainedOption key={field.key} field={field} onSet={setOption} />
      ))}
    </fieldset>
  )
}

type Choice = readonly [value: OperationId | '', label: string]

function listChoices({ design, flow, index, step }: Props): Choice[] {
  const hop = flow.hops[index]!
  const { kind, options } = findComponent(design, hop.to)!
  const all = operationsAt(kind).map((id): Choice => [id, OPERATIONS[id].title])
  if (step === undefined)
    return hasOperation(design, hop) ? [['', 'Same as the request'], ...all.map(asOverride)] : []
  const hasNoUseForId = !ACTIONS[actionOf(flow)!].writes || options.notifiesUsers
  if (kind === 'service') return hasNoUseForId && !hop.operation ? [] : [['', 'Plain call'], ...all]
  return step.isOptional ? [['', 'Pass the request on'], ...all] : all
}

/** Without an action, each request is already a read or a write. */
function asOverride([id, label]: Choice): Choice {
  return [id, id === 'read' || id === 'write' ? `Always ${id}` : label]
}
