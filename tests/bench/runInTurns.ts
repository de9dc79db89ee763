// Runs a design with the sources of any checkout, one turn at a time. Each message from the parent is a simulated time
// to advance to. Arguments: the checkout's root, a design file, and "page" to record the run as the page does.

import { join } from 'node:path'
import { pathToFileURL } from 'node:url'

export interface Progress {
  /** The CPU time of all threads since the run began, so that compiling and garbage collection count. */
  readonly cpuMs: number
  readonly requests: number
  readonly fingerprint: string
}

const [root, file, path] = process.argv.slice(2)
const load = (source: string) => import(pathToFileURL(join(root!, source)).href)

const { SYSTEMS }: typeof import('../../src/app/systems.ts') = await load('src/app/systems.ts')
const { loadRunDocument, specOf }: typeof import('../../src/cli/source.ts') = await load('src/cli/source.ts')
const { scenarioOf }: typeof import('../../src/document/document.ts') = await load('src/document/document.ts')
const { createWorld }: typeof import('../../src/engine/world.ts') = await load('src/engine/world.ts')
const { Recording }: typeof import('../../src/lab/run/recording/recording.ts') = await load(
  'src/lab/run/recording/recording.ts',
)

const document = await loadRunDocument(file!, {})
const timeline =
  path === 'page' ? new Recording(scenarioOf(SYSTEMS.loaded(), document), document).timeline : null
const world = createWorld(specOf(document))
let start: NodeJS.CpuUsage | undefined

process.on('message', (untilUs: number) => {
  start ??= process.cpuUsage()
  if (timeline === null) world.advanceTo(untilUs)
  else timeline.extendTo(untilUs, Number.POSITIVE_INFINITY)
  const { user, system } = process.cpuUsage(start)
  const end = timeline?.end ?? world
  const requests = end.nodes.reduce(
    (sum, node) => sum + (node.process === 'users' ? node.memory.wanted : 0),
    0,
  )
  process.send!({
    cpuMs: (user + system) / 1000,
    requests,
    fingerprint: end.fingerprint(),
  } satisfies Progress)
})
process.send!('ready')
