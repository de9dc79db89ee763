// The built-in models, by their user-facing names. Each key of a history is an independent instance of the model.

import { cellModel } from './cellModel.ts'
import type { Model } from './model.ts'

const register = cellModel('register', ['read', 'write'], null)

const cas = cellModel('cas', ['read', 'write', 'cas'], null)

const kv = cellModel('kv', ['read', 'write', 'delete', 'cas', 'append'], null)

const append = cellModel('append', ['read', 'append'], [])

/** A lock with at most one holder. Any process may release it. */
const mutex = cellModel('mutex', ['acquire', 'release'], 'free')

export const MODELS = { register, cas, kv, append, mutex } as const satisfies Readonly<Record<string, Model>>
export type ModelName = keyof typeof MODELS
export const MODEL_NAMES = Object.keys(MODELS) as readonly ModelName[]
