// Generates the tables of docs/designs.md: every kind and option, with the default that the parser uses.

import { readDesign } from '../../sims/load/design/model.ts'
import { KINDS, type Kind, nounOf } from '../../src/design/kinds.ts'
import type { OptionField } from '../../src/design/model.ts'
import { COMPONENT_GROUPS, CONNECTION_GROUPS } from '../../src/design/options/catalog.ts'
import type { OptionSpec } from '../../src/design/options/spec.ts'
import { need } from '../design/designs.ts'
import { section, withGenerated } from './pages.ts'

const code = (text: string) => `\`${text}\``

export function designsPage(): string {
  const kinds = KINDS.map(
    ({ kind, title, words, products }) =>
      `| ${title} | ${code(kind)} | ${[...words, ...products].join(', ')} |`,
  )
  const groups = [...COMPONENT_GROUPS, ...CONNECTION_GROUPS].map(({ title, options }) =>
    section(`Options: ${title.toLowerCase().replace('cdn', 'CDN')}`, [
      '| option | default | description | aliases |',
      '|---|---|---|---|',
      ...options.flatMap(rowsOf),
    ]),
  )
  return withGenerated('docs/designs.md', [
    section('Kinds and their names', [
      '| kind | id | names, also in the plural |',
      '|---|---|---|',
      ...kinds,
    ]),
    ...groups,
  ])
}

/** Of a component that stands alone, or of its one plain call. */
function defaultOf({ key, modes }: OptionSpec, kind: Kind): OptionField {
  const options = modes ? `(${modes[0]})` : ''
  const { components, connections } = need(readDesign(`it:${kind} ${options} -> other:service`))
  const fields = [
    components.find(({ name }) => name === 'it')!,
    connections.find(({ from }) => from === 'it')!,
  ]
  return fields.flatMap((each) => each.options).find((field) => field.key === key)!
}

function rowsOf(spec: OptionSpec): string[] {
  const { type, kinds, spellings, choices, help, bare, derived, zero } = spec
  const fields = kinds.map((kind) => defaultOf(spec, kind))
  const list = (all: readonly string[]) => all.map((each) => code(each.replace('#', `{${type}}`))).join(', ')
  const row = (names: readonly string[], usual: string, text: string) =>
    `| ${list(names.slice(0, 1))} | ${usual} | ${text} | ${list(names.slice(1))} |`
  if (type === 'choice')
    return choices.map((choice) =>
      row(choice.spellings, choice.value === fields[0]!.value ? 'yes' : '', choice.help),
    )
  if (type === 'switch')
    return [
      row(
        choices[0]!.spellings,
        fields[0]!.text.toLowerCase(),
        `${help}. Off: ${list(choices[1]!.spellings)}`,
      ),
    ]
  const usual = fields[kinds.includes('service') ? kinds.indexOf('service') : 0]!.text
  const others = fields.flatMap(({ text }, i) => (text === usual ? [] : `${nounOf(kinds[i]!)}: ${text}`))
  const aliases = [derived?.[0], bare?.[0]].flatMap((each) => each?.split('|') ?? [])
  return [
    row(
      [...spellings, ...aliases],
      [usual, ...others].join('; '),
      zero ? `${help}. Off: ${list(zero[1].split('|'))}` : help,
    ),
  ]
}
