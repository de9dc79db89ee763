// Generates the option reference of docs/design-text.md, with the defaults that the compiler uses.

import { describeDesign } from '../../sims/load/compile/model.ts'
import type { Kind } from '../../src/design/kinds.ts'
import { COMPONENT_GROUPS, CONNECTION_GROUPS } from '../../src/design/options/catalog.ts'
import type { OptionSpec } from '../../src/design/options/spec.ts'
import { printValue } from '../../src/design/text/values.ts'
import { choiceName, kindName, optionName } from '../../src/design/text/vocabulary.ts'
import { boardOf } from '../design/text/boards.ts'
import { section, withGenerated } from './pages.ts'

export function designTextPage(): string {
  const groups = [...COMPONENT_GROUPS, ...CONNECTION_GROUPS].map(({ title, options }) =>
    section(`Options: ${title.toLowerCase().replace('cdn', 'CDN')}`, [
      '| option | default | description |',
      '|---|---|---|',
      ...options.map(rowOf),
    ]),
  )
  return withGenerated('docs/design-text.md', groups)
}

/** The default for a component with one plain call, or for that call. */
function defaultOf(spec: OptionSpec, kind: Kind): string {
  const options = spec.modes && kind === 'store' ? `[replication=${spec.modes[0]}]` : ''
  const { components, connections } = describeDesign(
    boardOf(`design 5; it: ${kind} ${options}; other: service; it -> other`).design,
  )
  const { value, text } = [...components[0]!.options, ...connections[0]!.options].find(
    ({ key }) => key === spec.key,
  )!
  return value === null ? text : printValue(spec, value)
}

function rowOf(spec: OptionSpec): string {
  const { type, kinds, choices, help, modes } = spec
  const defaults = kinds.map((kind) => defaultOf(spec, kind))
  const usual = defaults[Math.max(0, kinds.indexOf('service'))]
  const others = defaults.flatMap((text, i) => (text === usual ? [] : `${kindName(kinds[i]!)}: ${text}`))
  const sentences =
    type === 'choice' ? choices.map((choice) => `\`${choiceName(spec, choice)}\`: ${choice.help}`) : [help]
  if (modes) sentences.push(`Replication: ${modes.join(', ')}`)
  return `| \`${optionName(spec)}\` | ${[usual, ...others].join('; ')} | ${sentences.join('. ')} |`
}
