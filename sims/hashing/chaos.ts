// Operator commands for randomized runs, in addition to joins and leaves. The commands must be able to switch between
// any two placement configurations, under load and under faults.

import type { Command } from '../../src/kit/index.ts'
import { postName } from './protocol/keys.ts'
import { SCHEMES } from './protocol/placement/schemes.ts'

const set = (key: string, ...values: readonly (string | number | boolean)[]): Command[] =>
  values.map((value) => ({ kind: 'set', key, value }))

/** Builds a command for the directory, whose id is 'dir' in every topology. */
const tell = (name: string, more: Readonly<Record<string, string | number>>): Command => ({
  kind: 'tell',
  node: 'dir',
  order: { name, ...more },
})

export const chaosCommands: readonly Command[] = [
  ...set('scheme', ...SCHEMES.map(({ id }) => id), 'ring'),
  ...set('tokens', 1, 8, 100),
  ...set('parts', 12, 48, 96),
  ...set('copies', 1, 2, 3, 5),
  ...set('isSpread', true, false),
  ...set('apart', 'host', 'zone'),
  ...set('writes', 'majority', 'all'),
  ...set('reads', 'one', 'majority'),
  ...set('partitionBy', 'post', 'user', 'region', 'day'),
  ...set('meanwhile', 'forward', 'wait', 'miss'),
  ...set('clientCacheUs', 0, 300_000),
  ...set('salts', 1, 3),
  ...['n1', 'n2', 'n3', 'n4'].flatMap((node) => [
    tell('weigh', { node, weight: 0.5 }),
    tell('weigh', { node, weight: 3 }),
    tell('split', { key: postName(7), node }),
    tell('assign', { part: 3, node }),
    tell('remove', { node }),
  ]),
]
