// Works out what belongs at the cursor. The statement is unfinished, so this reads the text before the cursor instead of
// relying on the parser's error recovery.

import { ACTIONS, type ActionId } from '../../../../design/actions.ts'
import type { Component } from '../../../../design/design.ts'
import { hopOptions, OPERATION_IDS } from '../../../../design/operations.ts'
import type { OptionSpec } from '../../../../design/options/spec.ts'
import { findType } from '../../../../design/text/readComponent.ts'

export type Declared = Pick<Component, 'name' | 'kind' | 'product'>

/** What an option list belongs to. */
export type Owner =
  | { readonly type: 'component'; readonly component: Declared }
  | { readonly type: 'connection'; readonly from: Declared; readonly to: Declared }
  | { readonly type: 'hop'; readonly specs: readonly OptionSpec[]; readonly action: ActionId | undefined }
  | { readonly type: 'flow' | 'group' }

export type Slot =
  | { readonly type: 'statement' | 'kind' | 'component' | 'callee' | 'users' | 'region' }
  | { readonly type: 'operation'; readonly callee: Declared }
  | { readonly type: 'option'; readonly owner: Owner; readonly list: string }
  | { readonly type: 'value'; readonly owner: Owner; readonly list: string; readonly option: string }

const STRING_OR_COMMENT = /"(?:[^"\\\n]|\\.)*"?|(?:#|\/\/).*/g
const DECLARATION = /(?:^|;)[ \t]*([\p{L}\p{N}_-]+)[ \t]*:[ \t]*([\w-]+)/gmu
const CURSOR = '\0'

const SLOTS = [
  [/^[^\s:]+\s*:\s*$/, 'kind'],
  [/^flow\s.*\sfrom\s+$/, 'users'],
  [/[>+]\s*$|>\s*\(\s*$/, 'callee'],
  [/:.*\sin\s+(?:[^\s,]+,\s*)*$|^distance\s+(?:\S+\s+)?$/, 'region'],
] as const

export function listDeclared(text: string): Declared[] {
  return [...text.replace(STRING_OR_COMMENT, '').matchAll(DECLARATION)].flatMap(([, name, word]) => {
    const type = findType(word!)
    return type ? { name: name!, ...type } : []
  })
}

/** `before` is the text before the word that is being typed. */
export function findSlot(before: string, declared: readonly Declared[]): Slot | null {
  const marked = (before + CURSOR).replace(STRING_OR_COMMENT, '')
  if (!marked.endsWith(CURSOR)) return null
  const [code = '', list] = marked
    .slice(0, -1)
    .replace(/\[[^[\]]*\]/g, '')
    .split('[')
  const isInBraces = code.lastIndexOf('{') > code.lastIndexOf('}')
  const statement = code
    .split(/[\n;{]/)
    .at(-1)!
    .trimStart()
  const [, name, operation] = /[>+(]\s*([^\s.>+(]+)\.(\w*)\s*$/.exec(statement) ?? []
  const callee = declared.find((each) => each.name === name)
  if (list !== undefined) {
    const owner = isInBraces ? findHop(marked, callee, operation) : findOwner(statement, declared)
    const option = /([\w-]+)\s*=\s*$/.exec(list)?.[1]
    if (owner && option) return { type: 'value', owner, list, option }
    return owner && /(?:^|[,\n])\s*$/.test(list) ? { type: 'option', owner, list } : null
  }
  if (callee && statement.endsWith('.')) return { type: 'operation', callee }
  if (isInBraces && /(?:^|,)\s*$/.test(statement)) return { type: 'component' }
  const type = statement === '' ? 'statement' : SLOTS.find(([pattern]) => pattern.test(statement))?.[1]
  return type ? { type } : null
}

function findHop(before: string, callee: Declared | undefined, word: string | undefined): Owner {
  const operation = OPERATION_IDS.find((id) => id === word)
  const written = /\baction\s*=\s*([\w-]+)[^}]*$/.exec(before)?.[1]
  const action = (Object.keys(ACTIONS) as ActionId[]).find((id) => id === written)
  return { type: 'hop', specs: callee ? hopOptions(operation, callee.kind) : [], action }
}

function findOwner(statement: string, declared: readonly Declared[]): Owner | null {
  const [component] = listDeclared(statement)
  if (component) return { type: 'component', component }
  const [from, to] = statement
    .split(/[-~]>/)
    .slice(-2)
    .map((stage) => {
      const name = stage.match(/[^\s()+]+/g)?.at(-1)
      return declared.find((each) => each.name === name)
    })
  if (from && to) return { type: 'connection', from, to }
  const type = (['flow', 'group'] as const).find((keyword) => statement.startsWith(`${keyword} `))
  return type ? { type } : null
}
