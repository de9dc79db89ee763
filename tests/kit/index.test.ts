// The kit's index lists exactly the names that systems share. The skeleton counts as many systems, because each new
// system starts as a copy of it.

import { expect, test } from 'vitest'
import { sources } from '../sourceFiles.ts'

const NAMED = /(?:import|export)(?: type)? \{([^}]*)\} from '([^']+)'/g
const listOf = (names: string) => names.split(',').flatMap((name) => name.trim().replace(/^type /, '') || [])

const index = sources.find(({ path }) => path === 'src/kit/index.ts')!.text
const exported = [...index.matchAll(NAMED)].flatMap(([, names]) =>
  listOf(names!).map((name) => name.split(' ').at(-1)!),
)

const uses = sources
  .filter(({ path }) => path.startsWith('sims/'))
  .flatMap(({ path, text }) => {
    const system = path.split('/')[1]!
    // `code/node.ts` is the API of users' programs, and its names are unrelated to the kit's.
    const named = [...text.matchAll(NAMED)]
      .filter(([, , from]) => /src\/(engine|check|kit)\/(?!catalog\/index|code\/node)/.test(from!))
      .flatMap(([, names, from]) =>
        listOf(names!).map((name) => ({
          name: name.split(' ')[0]!,
          isDirect: !from!.endsWith('kit/index.ts'),
        })),
      )
    const qualified = [...text.matchAll(/\bkit\.(\w+)|const \{([^}]*)\} = kit\n/g)]
      .flatMap(([, name, names]) => name ?? listOf(names!))
      .map((name) => ({ name, isDirect: false }))
    return [...named, ...qualified].map((use) => ({ ...use, system, path }))
  })

function isShared(name: string): boolean {
  const systems = new Set(uses.filter((use) => use.name === name).map(({ system }) => system))
  return systems.size > 1 || systems.has('skeleton')
}

test('the index exports only names that systems share', () => {
  expect(exported.length).toBeGreaterThan(100)
  expect(exported.filter((name) => !isShared(name))).toEqual([])
})

test('systems import shared names through the index', () => {
  const direct = uses.filter(({ isDirect }) => isDirect)
  expect(direct.length).toBeGreaterThan(10)
  expect(direct.filter(({ name }) => isShared(name)).map(({ path, name }) => `${path}: ${name}`)).toEqual([])
})
