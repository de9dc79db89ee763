// Completes design text: statements, kinds, products, names, options and their values.

import {
  type Completion,
  type CompletionContext,
  type CompletionResult,
  snippetCompletion,
} from '@codemirror/autocomplete'
import { type OptionValue, regionsOf } from '../../../../design/design.ts'
import { KINDS, nounOf } from '../../../../design/kinds.ts'
import { OPERATIONS, operationsAt } from '../../../../design/operations.ts'
import { connectionOptions, optionsOfKind } from '../../../../design/options/catalog.ts'
import { FLOW_OPTIONS } from '../../../../design/options/flows.ts'
import type { OptionSpec } from '../../../../design/options/spec.ts'
import { PRODUCTS } from '../../../../design/products/catalog.ts'
import { GROUP_OPTIONS } from '../../../../design/text/readCanvas.ts'
import { printValue } from '../../../../design/text/values.ts'
import { choiceName, kindName, optionName } from '../../../../design/text/vocabulary.ts'
import { type Declared, findSlot, listDeclared, type Owner, type Slot } from './context.ts'
import { type DesignSource, findDefaults } from './defaults.ts'

const TYPES: readonly Completion[] = [
  ...KINDS.map(({ kind }) => ({ label: kindName(kind), boost: 1 })),
  ...PRODUCTS.map(({ id, kind, title, note }) => ({
    label: id,
    detail: nounOf(kind),
    info: `${title}. ${note}`,
  })),
]
const HOP_FLAGS: readonly Completion[] = [
  { label: 'parallel', info: 'Runs at the same time as the caller’s previous step' },
  { label: 'again', info: 'Makes a second call over a connection that this flow already uses' },
  { label: 'visit', info: 'The visit to the callee that this step begins, as in visit=2' },
  { label: 'from-visit', info: 'The visit to the caller that makes this step, as in from-visit=1' },
]

export async function complete(
  context: CompletionContext,
  source: DesignSource,
): Promise<CompletionResult | null> {
  const { from, text: word } = context.matchBefore(/[\w\u00aa-\uffff-]*/)!
  const text = context.state.doc.toString()
  const declared = listDeclared(text)
  const slot = findSlot(text.slice(0, from), declared)
  // A list that opened at the start of every line would take over the Enter key.
  const isPrompted = context.explicit || word !== '' || context.matchBefore(/[[=.(]|(?:[:>,+]|from|in) /)
  if (slot === null || !isPrompted || /^\d/.test(word)) return null
  const options = await listCompletions(slot, declared, source)
  const isFinished = !context.explicit && options.some(({ label, apply }) => label === word && !apply)
  return isFinished ? null : { from, options }
}

async function listCompletions(
  slot: Slot,
  declared: readonly Declared[],
  source: DesignSource,
): Promise<readonly Completion[]> {
  const users = declared.filter(({ kind }) => kind === 'users')
  switch (slot.type) {
    case 'statement':
      return [...declared.map(completeName), ...listStatements(users[0]?.name ?? 'users')]
    case 'kind':
      return TYPES
    case 'component':
      return declared.map(completeName)
    case 'callee':
      return declared.filter((each) => !users.includes(each)).map(completeName)
    case 'users':
      return users.map(completeName)
    case 'operation':
      return operationsAt(slot.callee.kind).map((label) => ({
        label,
        detail: OPERATIONS[label].title,
        info: OPERATIONS[label].help,
      }))
    case 'region':
      return regionsOf(source.current()).map((label) => ({ label }))
    case 'option': {
      const defaults = await findDefaults(slot.owner, slot.list, source)
      const used = slot.list.split(/[,\n]/).map((item) => item.split('=')[0]!.trim())
      const unused = specsOf(slot.owner).filter((spec) => !used.includes(optionName(spec)))
      const options = unused.map((spec) => completeOption(spec, defaults[spec.key], slot.owner))
      return slot.owner.type === 'hop'
        ? [...options.map((each) => ({ ...each, boost: 1 })), ...HOP_FLAGS]
        : options
    }
    case 'value': {
      const spec = specsOf(slot.owner).find((each) => optionName(each) === slot.option)
      return spec ? listValues(spec, (await findDefaults(slot.owner, slot.list, source))[spec.key]) : []
    }
  }
}

function completeName({ name, kind }: Declared): Completion {
  return { label: name, detail: nounOf(kind) }
}

function listStatements(users: string): Completion[] {
  const templates = [
    [
      `flow \${name} from ${users} [rate=\${100/s}] {\n\t${users} -> \${}\n}`,
      'A type of request, with its own rate and path',
    ],
    ['note "${text}"', 'Text on the canvas'],
    ['group "${label}" { ${} }', 'A frame around components'],
    ['distance ${eu} ${us} ${40ms}', 'The one-way latency between two regions'],
    ['sample 1:${factor}', 'Simulates one request in so many. Without it, Netsplit chooses'],
  ] as const
  return templates.map(([template, info]) =>
    snippetCompletion(template, { label: template.split(' ')[0]!, info }),
  )
}

function specsOf(owner: Owner): readonly OptionSpec[] {
  if (owner.type === 'component') return optionsOfKind(owner.component.kind)
  if (owner.type === 'connection') return connectionOptions(owner.from.kind)
  if (owner.type === 'hop') return owner.specs
  return { flow: FLOW_OPTIONS, group: GROUP_OPTIONS }[owner.type]
}

function completeOption(spec: OptionSpec, usual: OptionValue | undefined, owner: Owner): Completion {
  const label = optionName(spec)
  const isBasic = spec.basicFor?.some((kind) => owner.type !== 'component' || owner.component.kind === kind)
  return {
    label,
    info: spec.help || `${spec.title}: ${spec.choices.map((choice) => choiceName(spec, choice)).join(', ')}`,
    // An option of another replication mode has no default.
    boost: spec.modes && usual === undefined ? -1 : isBasic ? 1 : 0,
    ...(usual !== undefined && { detail: `default ${printValue(spec, usual)}` }),
    ...((spec.type !== 'switch' || usual === true) && { apply: `${label}=`, type: 'assignment' }),
  }
}

function listValues(spec: OptionSpec, usual: OptionValue | undefined): Completion[] {
  const values = new Set([usual, ...spec.choices.map(({ value }) => value), spec.bare?.[1], spec.zero && 0])
  return [...values]
    .filter((value) => value !== undefined)
    .map((value) => ({
      label: printValue(spec, value),
      info: spec.choices.find((choice) => choice.value === value)?.help ?? spec.help,
      ...(value === usual && { detail: 'default', boost: 1 }),
    }))
}
