// Vite plugins and chunking rules for the page and its worker.

import { createHash } from 'node:crypto'
import { readFileSync } from 'node:fs'
import { relative } from 'node:path'
import { normalizePath, type Plugin, type Rolldown } from 'vite'
import { HOME } from '../src/app/home.ts'

const HOME_SYSTEM = HOME.split('/')[0]!
const DESIGN_MODE = 'src/ui/shell/modes/DesignMode.tsx'
const KIT_INDEX = 'src/kit/index.ts'

type Bundle = Rolldown.OutputBundle

/** Drops the translations of React Aria, which falls back to English when a locale is null. */
export const englishOnly: Plugin = {
  name: 'english-only',
  enforce: 'pre',
  load: (id: string) =>
    /react-(aria|stately).*\/intl\/.*[a-z]{2}-[A-Z]{2}\.mjs$/.test(id) &&
    !normalizePath(id).endsWith('en-US.mjs')
      ? 'export default null'
      : null,
}

/** Adds preload hints for the worker's scripts to the page, and the list of files to cache to the service worker. */
export const assetManifest: Plugin = {
  name: 'asset-manifest',
  enforce: 'post',
  generateBundle(_, bundle) {
    const worker = bundle['offline.js']
    const page = bundle['index.html']
    if (worker?.type !== 'chunk' || page?.type !== 'asset') return
    const files = Object.keys(bundle).filter((name) => name.startsWith('assets/'))
    page.source = String(page.source).replace(
      '</title>',
      `</title>\n    <script>${preloadScript(bundle)}</script>`,
    )
    const built = { page: String(page.source), files }
    const id = createHash('sha256').update(JSON.stringify(built)).digest('hex').slice(0, 12)
    worker.code = `const BUILD=${JSON.stringify({ id, ...built })};${worker.code}`
  },
}

function preloadScript(bundle: Bundle): string {
  const files = Object.keys(bundle).filter((name) => name.endsWith('.js'))
  const worker = files.find((name) => name.startsWith('assets/worker-'))
  const systems = Object.fromEntries(
    files.flatMap((name) => {
      const system = /^assets\/system-(\w+)-/.exec(name)?.[1]
      return system === undefined ? [] : [[system, withImports(name, bundle)]]
    }),
  )
  const editor = files.find((name) => name.startsWith('assets/design-'))
  if (worker === undefined || editor === undefined || systems[HOME_SYSTEM] === undefined)
    throw new Error('The page lacks its worker, its design editor or its first system')
  // The page would not ask for the editor until the worker had loaded and opened the design.
  systems.design = [...systems.load!, ...withImports(editor, bundle)]
  return `{
      const systems = ${JSON.stringify(systems)}
      for (const href of new Set(['${worker}', ...(systems[location.hash.split(/[/?]/)[1]] || systems.${HOME_SYSTEM})]))
        document.head.append(Object.assign(document.createElement('link'), { rel: 'modulepreload', crossOrigin: '', href }))
    }`
}

function withImports(name: string, bundle: Bundle): readonly string[] {
  const names = new Set([name])
  for (const each of names) {
    const file = bundle[each]!
    const text = file.type === 'chunk' ? file.code : String(file.source)
    for (const [, other] of text.matchAll(/\bfrom\s*["']\.\/([^"']+\.js)["']/g)) names.add(`assets/${other}`)
  }
  return [...names]
}

/**
 * Chunk groups for the page. There are few large chunks, because each request costs a round trip and small files
 * compress poorly. A group also includes any dependencies that no earlier group has claimed.
 */
export const pageChunks = {
  groups: [
    { name: 'start', tags: ['$initial' as const], test: (id: string) => !/app[\\/]offline\.ts$/.test(id) },
    chunk('storage', /\/state\/work\/database\.ts$/),
    // Otherwise the first chunk below that shares these with others would claim them. Design opens with only the first.
    chunk('toggles', /\/react-aria-components\/.*\/ToggleButton\.m?js$/),
    chunk('widgets', /\/react-aria-components\/.*\/(Checkbox|Slider)\.m?js$/),
    { ...chunk('icons', /\/lucide-react\/.*\/icons\//), minShareCount: 2 },
    ...splitForDesign('catalog', /\/(Marked|NextLesson|SandboxLinks|paletteResults)\.tsx?$/),
    // Otherwise the code chunk would claim this, and the course would have to load the editor.
    chunk('shared', /\/useProgress\.ts$/),
    ...splitForDesign('forms', /\/FormDialog\.tsx$/),
    ...splitForDesign('figures', /\/(ChartsView|LogView|TimeView)\.tsx$/),
    ...splitForDesign('flow', /\/FlowStage\.tsx$/),
    chunk('stages', /\/(RingStage|DatabaseStage)\.tsx$/),
    ...splitForDesign('find', /\/FindFailure\.tsx$/),
    ...splitForDesign('sandbox', /\/(SandboxMode|PuzzleMode)\.tsx$/),
    chunk('design', /\/DesignMode\.tsx$/),
    chunk('vitals', /\/design\/Vitals\.tsx$/),
    chunk('task', /\/ChallengePanel\.tsx$/),
    chunk('drills', /\/(DrillBar\.tsx|DesignExports\.tsx|withRate\.ts)$/),
    chunk('editor', /\/base\/editor\/setup\.ts$|\/@lezer\/lr\//),
    chunk('code', /\/features\/code\//),
    chunk('text', /\/TextEditor\.tsx$/),
    chunk('inspect', /\/(Drawer|InspectPanel|diagramFiles)\.tsx?$/),
    chunk('incidents', /\/(DiagnosePage|ReplayPage)\.tsx$/),
    chunk('work', /\/(MyWork\.tsx|importFile\.ts|migration\.ts)$/),
    chunk('interview', /\/features\/interview\//),
    chunk('pages', /\/src\/ui\//),
  ],
}

function chunk(name: string, path: RegExp) {
  return { name, test: (id: string) => path.test(normalizePath(id)) }
}

/** Like `chunk`, but the sources that Design also needs go in a chunk of their own, so that it opens without the rest. */
function splitForDesign(name: string, path: RegExp) {
  const coreName = (id: string, graph: Rolldown.ChunkingContext) => {
    // Everything that imports a library's index would count as a user of all its modules.
    if (/node_modules\/(react-aria|react-stately|lucide|@internat)/.test(pathOf(id))) return null
    const paths = listDependents(id, graph)
    const isShared = paths.includes(DESIGN_MODE) && paths.some((each) => path.test(`/${each}`))
    return isShared ? `${name}-core` : null
  }
  return [{ name: coreName }, chunk(name, path)]
}

/**
 * The worker has one chunk per system, and chunks for what a run can start without. A module's chunk depends on who
 * needs it. Each rule also matches the dependencies of what it matches, so chunks cannot import each other in a cycle.
 */
export const workerChunks = {
  includeDependenciesRecursively: false,
  groups: [{ name: workerChunkName }],
}

/** Without this, importing one name from the kit's index would load every module that the index exports. */
export const workerTreeshake = {
  moduleSideEffects: (id: string) => (pathOf(id).startsWith('src/kit/') ? false : undefined),
}

function workerChunkName(id: string, graph: Rolldown.ChunkingContext): string | null {
  const path = pathOf(id)
  const paths = listDependents(id, graph)
  const isNeededBy = (prefix: string) => paths.some((each) => each.startsWith(prefix))
  // WebKit evaluates a worker's entry file again if a chunk imports it, so the entry must export nothing.
  if (path === 'src/app/worker.ts') return null
  // The index has no code of its own, and a chunk that held it would import everything that it exports.
  if (path === KIT_INDEX) return null
  if (isNeededBy('src/app/worker.ts')) return 'start'
  if (/@lezer\/(common|lr)\//.test(path)) return 'parser'
  const system = systemOf(path)
  if (system !== undefined && path.includes('/questions/')) return `questions-${system}`
  if (system === 'load' || path.startsWith('src/design/')) return designChunkName(isNeededBy)
  if (system !== undefined) {
    // A design runs the protocols of other systems, without their lessons, observers and pictures.
    if (isNeededBy('sims/load/')) return `hosted-${system}`
    // The default system counts towards the first load, so its lazy parts stay separate.
    const isExtra = system === HOME_SYSTEM && !isNeededBy(`sims/${system}/sim.ts`)
    return `${isExtra ? 'extras' : 'system'}-${system}`
  }
  if (isNeededBy(`sims/${HOME_SYSTEM}/sim.ts`)) return 'start'
  const systems = new Set(paths.flatMap((each) => systemOf(each) ?? []))
  const isInLab = isNeededBy('src/lab/')
  if (systems.size === 1 && systems.has('code')) return isInLab ? 'checkers' : 'system-code'
  if (path.includes('node_modules/') && isNeededBy('src/design/')) return designChunkName(isNeededBy)
  if (systems.size > 0) return isNeededBy('sims/load/sim.ts') ? 'kit' : 'more-kit'
  if (isNeededBy('src/lab/session/sandbox/')) return 'sandbox'
  if (/^src\/check\//.test(path)) return 'checkers'
  if (['run', 'explain', 'session'].some((layer) => isNeededBy(`src/lab/${layer}/`))) return 'explain'
  return isInLab ? 'tools' : null
}

function designChunkName(isNeededBy: (prefix: string) => boolean): string {
  if (isNeededBy('sims/load/sim.ts') || isNeededBy('sims/load/sandbox.ts') || isNeededBy('src/lab/'))
    return 'system-load'
  if (isNeededBy('sims/load/lessons/')) return 'extras-load'
  if (isNeededBy('sims/load/compile/legacy/')) return 'grammars'
  if (isNeededBy('sims/load/compile/import/')) return 'importers'
  if (isNeededBy('sims/load/grade/')) return 'challenges'
  return 'views-load'
}

/** Lists the paths of a module and of everything that imports it statically, directly or not. */
function listDependents(id: string, graph: Rolldown.ChunkingContext): readonly string[] {
  const dependents = new Set([id])
  for (const each of dependents) for (const user of listUsers(each, graph)) dependents.add(user)
  return [...dependents].map(pathOf)
}

/** Lists a module's static importers. The kit's index is replaced by the files that import this module's names from it. */
function listUsers(id: string, graph: Rolldown.ChunkingContext): readonly string[] {
  const { importers = [], exports = [] } = graph.getModuleInfo(id) ?? {}
  return importers.flatMap((importer) =>
    pathOf(importer) === KIT_INDEX
      ? listUsers(importer, graph).filter((user) =>
          listKitImports(user).some((name) => exports.includes(name)),
        )
      : importer,
  )
}

/** Matches `kit.name`, and the names in an import from the kit's index. */
const KIT_NAMES = /(?<=\bkit\.)\w+|(?<=^(?:import|export) \{)[^}]*(?=\} from '.*\/kit\/index\.ts')/gm
const kitImports = new Map<string, readonly string[]>()

function listKitImports(id: string): readonly string[] {
  if (!kitImports.has(id))
    kitImports.set(id, readFileSync(id, 'utf8').match(KIT_NAMES)?.join().match(/\w+/g) ?? [])
  return kitImports.get(id)!
}

function systemOf(path: string): string | undefined {
  return /^sims\/(\w+)\//.exec(path)?.[1]
}

const relativePaths = new Map<string, string>()

/** Cached, because the chunking rules ask for the same paths many thousands of times. */
function pathOf(id: string): string {
  if (!relativePaths.has(id)) relativePaths.set(id, normalizePath(relative('.', id)))
  return relativePaths.get(id)!
}
