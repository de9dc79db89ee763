// Lists the guesses behind a design that was read from free text, and divides its requests into flows.

import { note } from '../../kit/topology/grammar.ts'
import { EMPTY_CANVAS } from '../canvas.ts'
import {
  type Component,
  type Connection,
  type Design,
  type Flow,
  findComponent,
  fullLabelOf,
} from '../design.ts'
import { kindOfName } from '../kindWords.ts'
import { FLOW_DEFAULTS } from '../options/flows.ts'
import { type ArrowGuess, type Imported, type KindGuess, NO_GUESSES } from './imported.ts'
import { proposeFlows } from './proposeFlows.ts'
import { roleOfComponent } from './roleProducts.ts'
import { findTerm } from './vocabulary.ts'

/** `inferred` names the components whose kind the text does not state. */
export function reviseDesign(read: Design, inferred: readonly string[]): Omit<Imported, 'format'> {
  const flows = proposeTextFlows(read)
  // Text is precise about calls, so flows are kept only where requests take different paths.
  const isRouted = read.connections.some(({ options }) => 'share' in options || 'operations' in options)
  const isKept = !isRouted && new Set(flows.map(({ from }) => from)).size < flows.length
  const design = isKept ? { ...read, flows } : read
  const rates = design.flows?.map(({ name, options }) => `“${name}” at ${options.rate} req/s`)
  return {
    board: { design, canvas: EMPTY_CANVAS },
    guesses: {
      ...NO_GUESSES,
      kinds: read.components.map((component) => guessKind(component, inferred)),
      arrows: read.connections.map(toArrowGuess),
      flows: flows.map((flow) => ({ flow, isKept })),
    },
    notices: rates ? [note(`Requests were divided into flows: ${rates.join(', ')}.`)] : [],
  }
}

function toArrowGuess({ from, to, isAsync }: Connection): ArrowGuess {
  const mode = isAsync ? 'async' : 'sync'
  return { id: `${from} -> ${to}`, from, to, label: '', mode, isReversed: false, reason: '' }
}

function proposeTextFlows(design: Design): Flow[] {
  if (design.components.some(({ options }) => options.concurrentUsers)) return []
  const isGateway = ({ name, kind }: Component) =>
    kind === 'service' &&
    findTerm(name)?.meaning === 'gateway' &&
    design.connections.every(({ from, to }) => from !== name || findComponent(design, to)!.kind !== 'store')
  const components = design.components.map((each) =>
    isGateway(each) ? { ...each, product: 'gateway' } : withRate(each),
  )
  return proposeFlows({ ...design, components })
}

/** In text an omitted rate means the default rate, which flows must divide rather than lower. */
function withRate(component: Component): Component {
  if (component.kind !== 'users') return component
  return { ...component, options: { rate: FLOW_DEFAULTS.rate, ...component.options } }
}

function guessKind(component: Component, inferred: readonly string[]): KindGuess {
  const { name, kind, product, count } = component
  const isNamed = kindOfName(name) === kind
  return {
    id: name,
    name,
    label: fullLabelOf(component),
    role: roleOfComponent(component),
    ...(product !== undefined && { product }),
    reason: isNamed
      ? 'From its name'
      : inferred.includes(name)
        ? 'From its place in the design'
        : 'As written',
    isCertain: isNamed || !inferred.includes(name),
    details: count > 1 ? [`${count} servers`] : [],
  }
}
