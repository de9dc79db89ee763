// Formats the fields of a node's state, with the keys of rows shown by name.

import { nameKey, nameRowKeys } from '../../../design/rowKeys.ts'
import type { Json } from '../../../kit/engineTypes.ts'
import { fieldName, fieldValue } from '../../base/format.ts'

const KEY_FIELD = /(?:^|\.)\w*keys?(?:\.\d+)?$/i

export function nameField(path: string): string {
  return fieldName(nameKeysIn(path))
}

export function formatField(path: string, json: Json): string {
  return fieldValue(path, withRowNames(path, json))
}

function nameKeysIn(path: string): string {
  return path
    .split('.')
    .map((part) => (/^\d{12,15}$/.test(part) ? nameKey(Number(part)) : nameRowKeys(part)))
    .join('.')
}

function withRowNames(path: string, json: Json): Json {
  if (typeof json === 'number') return KEY_FIELD.test(path) ? nameKey(json) : json
  if (typeof json === 'string') return nameRowKeys(json)
  if (json === null || typeof json !== 'object') return json
  if (Array.isArray(json)) return json.map((item) => withRowNames(path, item))
  return Object.fromEntries(
    Object.entries(json).map(([name, value]) => [nameKeysIn(name), withRowNames(name, value as Json)]),
  )
}
