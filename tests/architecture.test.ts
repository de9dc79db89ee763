// Rules that the compiler does not check: import layers and file layout.

import { readdirSync } from 'node:fs'
import { describe, expect, test } from 'vitest'
import { codeOf, type File, layerOf, readFolder, sources } from './sourceFiles.ts'

/** What a layer may import besides itself. `*` is everything. */
const MAY_IMPORT: Readonly<Record<string, readonly string[]>> = {
  'src/engine': ['seedrandom'],
  'src/check': ['src/engine'],
  'src/kit': ['src/engine', 'src/check'],
  'src/design': [
    'src/kit',
    'd3-array',
    'valibot',
    'fflate',
    'entities',
    '@lezer/common',
    '@lezer/lr',
    '@rgrove/parse-xml',
  ],
  'src/document': [
    'src/engine',
    'src/kit',
    'src/design/canvas.ts',
    'src/design/canvasSchema.ts',
    'src/design/design.ts',
    'src/design/support.ts',
    '@exodus/bytes',
    'valibot',
  ],
  'src/lab': [
    'src/engine',
    'src/check',
    'src/kit',
    'src/design',
    'src/document',
    'd3-array',
    'immer',
    'xstate',
  ],
  'src/catalog': ['src/kit'],
  'src/ui': [
    'src/catalog',
    'src/kit',
    'src/design',
    'src/document',
    'src/lab',
    'react',
    'react-dom',
    'react-aria-components',
    'lucide-react',
    '@xyflow/react',
    '@dagrejs/dagre',
    '@codemirror',
    '@lezer/highlight',
    'ical-generator',
    'idb',
    'modern-screenshot',
    'valibot',
    'd3-array',
    'd3-polygon',
    'd3-scale',
    'd3-shape',
    'd3-zoom',
    'd3-drag',
    'd3-selection',
  ],
  'src/app': ['*'],
  'src/cli': [
    'src/engine',
    'src/check',
    'src/kit',
    'src/design',
    'src/document',
    'src/lab',
    'src/app/registry.ts',
    'src/app/systems.ts',
    'package.json',
    'node:child_process',
    'node:events',
    'node:fs',
    'node:http',
    'node:net',
    'node:os',
    'node:path',
    'node:process',
    'node:timers/promises',
    'node:url',
    'node:v8',
    'node:worker_threads',
    'cli-progress',
    'commander',
    'valibot',
  ],
  sims: ['src/engine', 'src/check', 'src/kit', 'd3-array'],
}

/** Layers inside a folder, lowest first. Type imports and dynamic imports count too. */
const SUBLAYERS = {
  'src/lab': ['run', 'explain', 'session', 'tools', 'remote'],
  'src/ui': ['base', 'state', 'figures', 'actions', 'features', 'shell'],
}

/** The folders of `sims/load`, lowest first. The files beside them define the system as a whole. */
const LOAD_FOLDERS = ['model', 'compile', 'measure', 'view', 'grade', 'lessons']

/** The only files through which a system may import another system. */
const STANDS_ON: Readonly<Record<string, RegExp>> = {
  'sims/transactions/raft.ts': /^sims\/raft\//,
  'sims/load/model/kafka/kafka.ts': /^sims\/kafka\/hosted\.ts$/,
  'sims/load/model/databases/protocols.ts': /^sims\/\w+\/hosted\.ts$/,
}

/** Only the sandbox may reach the interpreter. Cards are laid out from a program's syntax tree. */
const CODE_LIBRARIES: Readonly<Record<string, readonly string[]>> = {
  'sims/code/vm/interpreter.ts': ['@jitl/quickjs-singlefile-browser-release-sync', 'quickjs-emscripten-core'],
  'sims/code/vm/compile.ts': ['@lezer/common', '@lezer/javascript', 'sucrase'],
  'sims/code/vm/digest.ts': ['quickjs-emscripten-core'],
  'sims/code/vm/effects.ts': ['valibot'],
  'sims/code/view/layout.ts': ['@lezer/common'],
}

/** The frozen grammars only open stored text, and give the importer of free text its first reading. */
const READS_LEGACY = /\/legacy\/|^sims\/load\/grammars\.ts$|^sims\/load\/compile\/import\//

/** The one file outside `sims` that may name them. */
const REGISTRY = 'src/app/systems.ts'

const tests = readFolder('tests')

test('there are files to read in every layer', () => {
  const layers = [
    'src/engine',
    'src/check',
    'src/kit',
    'src/document',
    'src/lab',
    'src/ui',
    'src/app',
    'src/cli',
    'sims',
  ]
  for (const layer of layers) {
    expect(sources.filter(({ path }) => layerOf(path) === layer).length, layer).toBeGreaterThan(2)
  }
  expect(sources.flatMap(importsOf).length).toBeGreaterThan(300)
  expect(tests.length).toBeGreaterThan(10)
})

test('every file belongs to a layer', () => {
  expect(
    sources.filter(({ path }) => MAY_IMPORT[layerOf(path)] === undefined).map(({ path }) => path),
  ).toEqual([])
})

test('imports follow the layers', () => {
  expect(sources.flatMap(forbiddenImports)).toEqual([])
})

test('an import that breaks the layers is seen', () => {
  const bad = (path: string, text: string) => forbiddenImports({ path, text })
  expect(bad('src/engine/a.ts', "import { b } from '../kit/b.ts'")).toEqual([
    'src/engine/a.ts → src/kit/b.ts',
  ])
  expect(bad('src/engine/a.ts', "import fs from 'node:fs'")).toEqual(['src/engine/a.ts → node:fs'])
  expect(bad('src/engine/a.ts', "import alea from 'seedrandom/lib/alea.js'")).toEqual([])
  expect(bad('src/engine/a.ts', "import type {\n  B,\n} from '../ui/b.ts'")).toEqual([
    'src/engine/a.ts → src/ui/b.ts',
  ])
  expect(bad('src/check/a.ts', "import { b } from '../kit/b.ts'")).toEqual(['src/check/a.ts → src/kit/b.ts'])
  expect(bad('src/ui/deep/a.tsx', "export * from '../../engine/b.ts'")).toEqual([
    'src/ui/deep/a.tsx → src/engine/b.ts',
  ])
  expect(bad('src/ui/a.ts', "const b = await import('../../sims/raft/sim.ts')")).toEqual([
    'src/ui/a.ts → sims/raft/sim.ts',
  ])
  expect(bad('src/ui/a.ts', "import '../engine/b.ts'")).toEqual(['src/ui/a.ts → src/engine/b.ts'])
  expect(bad('sims/raft/a.ts', "import { b } from '../../src/design/b.ts'")).toHaveLength(1)
  expect(bad('sims/raft/a.ts', "import { b } from '../../src/ui/b.ts'")).toEqual([
    'sims/raft/a.ts → src/ui/b.ts',
  ])
  expect(bad('sims/raft/a.ts', "import { b } from '../quorum/b.ts'")).toEqual([
    'sims/raft/a.ts → sims/quorum/b.ts',
  ])
  expect(bad('sims/transactions/a.ts', "import { b } from '../raft/b.ts'")).toEqual([
    'sims/transactions/a.ts → sims/raft/b.ts',
  ])
  expect(bad('sims/transactions/raft.ts', "export { b } from '../raft/b.ts'")).toEqual([])
  expect(bad('src/app/main.tsx', "import { b } from '../../sims/raft/sim.ts'")).toEqual([
    'src/app/main.tsx → sims/raft/sim.ts',
  ])
  expect(bad('src/cli/a.ts', "import { b } from '../app/main.tsx'")).toEqual([
    'src/cli/a.ts → src/app/main.tsx',
  ])
  expect(bad('src/cli/a.ts', "import { SIMS } from '../app/registry.ts'")).toEqual([])
})

test.each([
  ['sims/load/grade/a.ts', '../compile/legacy/resolve.ts', 1],
  ['sims/load/lessons/a.ts', '../../../src/design/legacy/grammar1/nodes.ts', 1],
  ['src/design/import/a.ts', '../legacy/grammar2/parse.ts', 1],
  ['src/app/a.ts', '../design/legacy/grammar2/parse.ts', 1],
  ['sims/load/compile/import/a.ts', '../legacy/resolve.ts', 0],
])('only stored and free text reach the frozen grammars: %s', (path, target, violations) => {
  expect(forbiddenImports({ path, text: `import { b } from '${target}'` })).toHaveLength(violations)
})

describe.each(Object.entries(SUBLAYERS))('%s', (root, layers) => {
  const files = sources.filter(({ path }) => layerOf(path) === root)
  const imports = files
    .flatMap((file) => importsOf(file).map((target): Arrow => [file.path, target]))
    .filter(([, target]) => layerOf(target) === root)

  test('every file is in a layer and imports only from that layer or lower ones', () => {
    const rank = (path: string) => layers.indexOf(path.split('/')[2]!)
    expect(files.map(({ path }) => path).filter((path) => rank(path) < 0)).toEqual([])
    expect(imports.length).toBeGreaterThan(300)
    expect(imports.filter(([from, to]) => rank(from) < rank(to))).toEqual([])
  })

  test('its folders form no import cycle', () => {
    // The files directly inside a UI layer both serve its folders and combine them, so they are left out.
    const pattern = root === 'src/ui' ? /^src\/ui\/\w+\/\w+\// : /^.*\//
    const folder = (path: string) => pattern.exec(path)?.[0] ?? ''
    const arrows = imports
      .map(([from, to]): Arrow => [folder(from), folder(to)])
      .filter(([from, to]) => from !== '' && to !== '' && from !== to)
    expect(arrows.length).toBeGreaterThan(50)
    expect(circles(arrows)).toEqual([])
  })
})

describe('sims/load', () => {
  const files = sources.filter(({ path }) => path.startsWith('sims/load/'))
  const rank = (path: string) => LOAD_FOLDERS.indexOf(path.split('/')[2]!)

  test('has only the known folders', () => {
    const folders = readdirSync('sims/load').filter((name) => !name.includes('.'))
    expect(folders.toSorted()).toEqual([...LOAD_FOLDERS, 'catalog'].toSorted())
  })

  test('a folder imports only those before it', () => {
    const imports = files
      .filter(({ path }) => rank(path) >= 0)
      .flatMap((file) => importsOf(file).map((target): Arrow => [file.path, target]))
      .filter(([, target]) => target.startsWith('sims/load/'))
    expect(imports.length).toBeGreaterThan(300)
    expect(imports.filter(([from, to]) => rank(from) < rank(to))).toEqual([])
  })
})

test('inside a system no file and no folder imports itself by way of others', () => {
  const arrows = sources.filter(({ path }) => layerOf(path) === 'sims').flatMap(arrowsInSystem)
  expect(arrows.length).toBeGreaterThan(300)
  expect(circles(arrows)).toEqual([])
  expect(circles(arrows.flatMap(betweenFolders))).toEqual([])
})

test('a circle is seen, and types make none', () => {
  const arrows = (path: string, text: string) => arrowsInSystem({ path, text })
  const there = arrows('sims/a/b/one.ts', "import { two } from '../c/two.ts'")
  const back = arrows('sims/a/c/three.ts', "import {\n  one,\n  type One,\n} from '../b/one.ts'")
  expect(circles([...there, ...back])).toEqual([])
  expect(circles([...there, ...back].flatMap(betweenFolders))).toEqual([
    'sims/a/b → sims/a/c',
    'sims/a/c → sims/a/b',
  ])
  const self = arrows('sims/a/c/two.ts', "export { one } from '../b/one.ts'")
  expect(circles([...there, ...self])).toHaveLength(2)
  expect(arrows('sims/a/c/two.ts', "import type { One } from '../b/one.ts'")).toEqual([])
})

test('every system uses the same file names for the same jobs', () => {
  const required = [
    'sim.ts',
    'system.ts',
    'settings.ts',
    'guarantees.ts',
    'sandbox.ts',
    'account.ts',
    'catalog.ts',
  ]
  const folders = ['protocol', 'observer', 'view', 'scenarios']
  // The skeleton and fresh copies of it are small enough to need no folders.
  const systems = readdirSync('sims').filter((id) =>
    readdirSync(`sims/${id}`).some((name) => !name.includes('.')),
  )
  const missing = systems.flatMap((id) => {
    const names = readdirSync(`sims/${id}`)
    return [...required, ...(id === 'load' ? LOAD_FOLDERS : folders)]
      .filter((name) => !names.includes(name))
      .map((name) => `${id}/${name}`)
  })
  expect(systems.length).toBeGreaterThan(10)
  // Exercises are not lessons, and are listed in src/catalog/exercises.ts.
  expect(missing.filter((name) => name !== 'code/catalog.ts')).toEqual([])
})

test('the code that QuickJS receives as text consists only of exported functions and types', () => {
  const files = sources.filter(({ path }) => path.startsWith('sims/code/vm/guest/'))
  const otherStatement = /^(?!import type |export function |(?:export )?(?:type|interface) )\w.*/gm
  expect(files.length).toBeGreaterThan(2)
  expect(files.flatMap(({ text }) => codeOf(text).match(otherStatement) ?? [])).toEqual([])
})

test('no system reads note parameters by position', () => {
  const files = sources.filter(({ path }) => path.startsWith('sims/'))
  const byPosition = /\bparams(?:\[|[?!]?\.)|\.params\b|\] = params\b|\bparams: \[[\w, ]*\] \}\) =>/
  expect(files).not.toEqual([])
  expect(files.filter(({ text }) => byPosition.test(codeOf(text))).map(({ path }) => path)).toEqual([])
})

test('every property is awaited, because its test would otherwise end before it fails', () => {
  const isFloating = ({ text }: File) => /(?<!await )\bfc\.assert\(/.test(codeOf(text))
  expect(
    readFolder('tests')
      .filter(isFloating)
      .map(({ path }) => path),
  ).toEqual([])
})

test('every file opens with why it exists', () => {
  const silent = [...sources, ...tests].filter(({ text }) => !/^(?:#!.*\n)?(?:\/\/ ?\S|\/\*)/.test(text))
  expect(silent.map(({ path }) => path)).toEqual([])
})

/** Paths inside the repository, or names of packages. */
function importsOf({ path, text }: File): string[] {
  const statement = /(?:^|\n)\s*(?:import|export)\b[^'";]*?\bfrom\s*'([^']+)'|(?:^|\n)\s*import\s*'([^']+)'/g
  const dynamic = /\bimport\(\s*'([^']+)'|new URL\(\s*'([^']+)'/g
  const found = [...text.matchAll(statement), ...text.matchAll(dynamic)]
  return found.map((match) => resolved(path, match[1] ?? match[2] ?? ''))
}

function resolved(path: string, target: string): string {
  if (!target.startsWith('.')) return target
  const parts = path.split('/').slice(0, -1)
  for (const part of target.split('/')) {
    if (part === '..') parts.pop()
    else if (part !== '.') parts.push(part)
  }
  return parts.join('/')
}

function forbiddenImports(file: File): string[] {
  return importsOf(file)
    .filter((target) => !mayImport(file.path, target))
    .map((target) => `${file.path} → ${target}`)
}

function mayImport(path: string, target: string): boolean {
  const layer = layerOf(path)
  if (target.includes('/legacy/') && !READS_LEGACY.test(path)) return false
  if (layerOf(target) === 'sims')
    return path === REGISTRY || isSameSim(path, target) || isFoundation(path, target)
  if (layerOf(target) === layer || CODE_LIBRARIES[path]?.includes(target)) return true
  if (path.startsWith('sims/load/') && layerOf(target) === 'src/design') return true
  const allowed = MAY_IMPORT[layer] ?? []
  return allowed.some((name) => name === '*' || target === name || target.startsWith(`${name}/`))
}

function isFoundation(path: string, target: string): boolean {
  return STANDS_ON[path]?.test(target) === true
}

function isSameSim(path: string, target: string): boolean {
  const [first, sim] = path.split('/')
  const [otherFirst, otherSim] = target.split('/')
  return first === 'sims' && otherFirst === 'sims' && sim === otherSim
}

type Arrow = readonly [from: string, to: string]

/** Files of the same system whose code it runs: neither types alone, nor what is fetched later. */
function arrowsInSystem({ path, text }: File): Arrow[] {
  const statement = /(?:^|\n)(?:import|export) (?!type\b)[^'";]*?\bfrom '(\.[^']+)'/g
  const targets = [...text.matchAll(statement)].map((match) => resolved(path, match[1]!))
  return targets.filter((target) => isSameSim(path, target)).map((target) => [path, target])
}

/** A system's own folder is left out: it has both what all others stand on and what puts them together. */
function betweenFolders([from, to]: Arrow): Arrow[] {
  const [, , folder, file] = from.split('/')
  const [, , otherFolder, otherFile] = to.split('/')
  const isBetween = file !== undefined && otherFile !== undefined && folder !== otherFolder
  return isBetween ? [[folderOf(from), folderOf(to)]] : []
}

function folderOf(path: string): string {
  return path.split('/').slice(0, 3).join('/')
}

/** What is left when arrows from where none arrives, and to where none leaves, are taken away again and again. */
function circles(arrows: readonly Arrow[]): string[] {
  const from = new Set(arrows.map(([start]) => start))
  const to = new Set(arrows.map(([, end]) => end))
  const left = arrows.filter(([start, end]) => to.has(start) && from.has(end))
  return left.length < arrows.length ? circles(left) : [...new Set(left.map((arrow) => arrow.join(' → ')))]
}
