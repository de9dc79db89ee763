// The proposed flows, step by step, with the controls that edit them before the import.

import { Ellipsis, Plus } from 'lucide-react'
import type { Design, Flow, Hop } from '../../../../design/design.ts'
import { listNextHops } from '../../../../design/flowEdits.ts'
import {
  type Corrections,
  type FlowEdit,
  type FlowGuess,
  type Guesses,
  MIXED_WRITES,
} from '../../../../design/import/imported.ts'
import { titleOf } from '../../../../design/import/wording.ts'
import { labelIn } from '../../../../design/naming.ts'
import { endOf, findStopsFrom, labelVisit, startOf } from '../../../../design/visits.ts'
import { ActionsButton } from '../../../actions/Menus.tsx'
import { hasOperation } from '../flows/describeHop.ts'
import { menuItem } from '../panelParts.tsx'

interface Props {
  readonly guesses: Guesses
  readonly design: Design
  readonly onCorrect: (added: Corrections) => void
  readonly onPointAtFlow: (name: string | null) => void
}

type Choice = readonly [title: string, correction: Corrections]

export function FlowGuesses(props: Props) {
  const { guesses, design, onPointAtFlow } = props
  return (
    <>
      <ul onPointerLeave={() => onPointAtFlow(null)} onBlur={() => onPointAtFlow(null)}>
        {guesses.flows.map((guess) => (
          <FlowRow key={guess.flow.name} {...guess} {...props} />
        ))}
      </ul>
      {design.flows && (
        <ActionsButton
          label="Add flow"
          className="btn framed"
          actions={() => toMenu(listNewFlows(props), props)}
        >
          <Plus size={16} aria-hidden /> Add flow
        </ActionsButton>
      )}
      <small>
        {design.flows
          ? 'A cache hit skips the call behind it. Adding or removing a step includes the steps behind it. You can change rates after the import.'
          : 'Without flows, every request takes every connection.'}
      </small>
    </>
  )
}

function FlowRow({ flow, isKept, ...props }: FlowGuess & Props) {
  const { design, onCorrect, onPointAtFlow } = props
  const { name, hops, options } = flow
  const writes = Number(options.writes ?? 0)
  const mixed = Number.isInteger(writes) ? MIXED_WRITES : writes
  const unused = listNextHops(design, flow).filter((hop) => !hasStep(flow, hop))
  return (
    <li
      className="import-flow"
      onPointerEnter={() => onPointAtFlow(name)}
      onFocus={() => onPointAtFlow(name)}
    >
      <label>
        <input
          type="checkbox"
          checked={isKept}
          onChange={() => onCorrect({ flows: [{ name, isKept: !isKept }] })}
        />
        <span>
          <b>{name}</b>
          <small>{`${options.rate} req/s`}</small>
        </span>
      </label>
      <select
        aria-label={`Requests of ${name}`}
        value={writes}
        onChange={({ target }) =>
          onCorrect({ flowEdits: [{ name, type: 'writes', writes: Number(target.value) }] })
        }
      >
        <option value={0}>Reads</option>
        <option value={1}>Writes</option>
        <option value={mixed}>{`${Math.round(100 * mixed)}% writes`}</option>
      </select>
      <ol aria-label={`Steps of ${name}`}>
        {[...hops.entries()].map(([i, hop]) => (
          <li key={i}>
            <span>{`${i + 1}. ${nameStep(design, hop)}${hop.operation ? ` (always ${hop.operation}s)` : ''}`}</span>
            {isKept && i > 0 && (
              <ActionsButton
                label={`Change ${nameStep(design, hop)} in ${name}`}
                className="btn ic"
                actions={() => toMenu(listChanges(design, flow, hop), props)}
              >
                <Ellipsis size={16} aria-hidden />
              </ActionsButton>
            )}
          </li>
        ))}
      </ol>
      {isKept && unused.length > 0 && (
        <ActionsButton
          label={`Add step to ${name}`}
          className="btn"
          actions={() =>
            toMenu(
              unused.flatMap((hop) => listAdditions(design, flow, hop)),
              props,
            )
          }
        >
          <Plus size={16} aria-hidden /> Add step
        </ActionsButton>
      )}
    </li>
  )
}

function toMenu(choices: readonly Choice[], { onCorrect }: Props) {
  return choices.map(([title, correction], i) => ({
    ...menuItem(title, () => onCorrect(correction)),
    id: `choice ${i}`,
  }))
}

function nameStep(design: Design, { from, to, fromVisit, toVisit }: Hop): string {
  return `${labelVisit(titleOf(labelIn(design, from)), fromVisit)} → ${labelVisit(titleOf(labelIn(design, to)), toVisit)}`
}

function hasStep({ hops }: Flow, step: Hop): boolean {
  return hops.some((hop) => startOf(hop) === startOf(step) && hop.to === step.to)
}

/** Offers an edit for its own flow, and for each larger set of flows. One wrong guess often shows in several. */
function offer(
  title: string,
  edit: FlowEdit,
  scopes: Readonly<Record<string, readonly Flow[]>> = {},
): Choice[] {
  const wider = Object.entries(scopes).filter(([, { length }]) => length > 1)
  return [
    [title, { flowEdits: [edit] }],
    ...wider.map(
      ([noun, flows]): Choice => [
        `${title}, in ${flows.length} ${noun}`,
        { flowEdits: flows.map(({ name }) => ({ ...edit, name })) },
      ],
    ),
  ]
}

function listChanges(design: Design, { name, from, options: { writes } }: Flow, hop: Hop): Choice[] {
  const flows = design.flows!.filter((each) => hasStep(each, hop))
  const operations = hasOperation(design, hop) ? (['read', 'write', undefined] as const) : []
  return [
    ...offer(
      'Remove step',
      { name, type: 'remove', hop },
      {
        [`${writes === 1 ? 'write' : writes ? 'mixed' : 'read'} flows`]: flows.filter(
          ({ options }) => options.writes === writes,
        ),
        [`flows from ${titleOf(labelIn(design, from))}`]: flows.filter((each) => each.from === from),
      },
    ),
    ...offer('Move to its own flow', { name, type: 'split', hop }, { flows }),
    ...operations
      .filter((operation) => operation !== hop.operation)
      .flatMap((operation) =>
        offer(
          operation ? `Always ${operation}` : 'Same as the request',
          { name, type: 'operation', hop, operation },
          { flows },
        ),
      ),
  ]
}

function listAdditions(design: Design, { name }: Flow, hop: Hop): Choice[] {
  const flows = design.flows!.filter(
    (flow) => !hasStep(flow, hop) && [flow.from, ...flow.hops.map(endOf)].includes(startOf(hop)),
  )
  return offer(nameStep(design, hop), { name, type: 'add', hop }, { flows })
}

function listNewFlows({ design, guesses }: Props): Choice[] {
  const services = design.components.flatMap(({ name, kind, product }) =>
    kind === 'service' && !product ? name : [],
  )
  const requests = design.components
    .filter(({ kind }) => kind === 'users')
    .flatMap(({ name: from }) => {
      const calls = [...findStopsFrom(design.connections, from)].flatMap((stop) =>
        design.connections.filter((call) => call.from === stop),
      )
      return calls
        .filter(
          (call) =>
            call.from === from ||
            (services.includes(call.to) && calls.find(({ to }) => to === call.to) === call),
        )
        .flatMap((call) => {
          const [name, hop] = [nameStep(design, { from, to: call.to }), { from: call.from, to: call.to }]
          return ['reads', 'writes'].flatMap((noun, writes) =>
            offer(`${name}: ${noun}`, { name, type: 'start', from, hop, writes }),
          )
        })
    })
  const jobs = guesses.kinds.filter(({ role, mergedInto }) => role === 'service' && mergedInto === null)
  return [
    ...requests,
    ...jobs.map(({ id, label }): Choice => [`Background work at ${titleOf(label)}`, { sources: [id] }]),
  ]
}
