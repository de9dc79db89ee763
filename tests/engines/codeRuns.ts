// Runs of user code, with the fingerprints that the sources give. The sandbox's runtime is passed to QuickJS as the text
// of its functions, so each bundler and minifier could break it, and each build is compared with these runs.

import { loadExercises } from '../../sims/code/sim.ts'
import { scenarioOf, specOfRun, stockDocument, withTopology } from '../../src/document/document.ts'
import { writeLink } from '../../src/document/links/link.ts'
import { CODE_API_VERSION, CODE_ERROR } from '../../src/kit/code/program.ts'
import { crash, createWorld, restart, type Sim } from '../../src/kit/index.ts'

export interface CodeRun {
  readonly id: string
  /** Opens at the end of the run, and does not contain the fingerprint. */
  readonly link: string
  readonly fingerprint: string
}

const END_US = 1_500_000

/** Uses what the solutions do not: arithmetic that differs between browsers, constants, and the replaced globals. */
const UNUSUAL = `
const START = { x: 0.5 }
export default class extends Node {
  disk = { draws: new Map() }
  point = START
  start() {
    const x = Math.sin(this.point.x) ** 1.7 + Math.log(1 + Math.random())
    if (this.now > 500) this.point = structuredClone({ x })
    this.disk.draws.set(Date.now(), new Set([x]))
    this.save()
    console.log(x)
    this.sendAll('Note', { text: JSON.stringify(this.disk), isFirst: this.point === START })
    this.after(50, 'start')
  }
  onNote() {}
  onBroadcast(request) { this.refuse(request) }
  onRead(request) { this.reply(request, []) }
}`

export async function listCodeRuns(): Promise<CodeRun[]> {
  const sims = await loadExercises()
  const broadcast = sims.find(({ code }) => code!.exercise.id === 'code/broadcast')!
  return Promise.all([
    ...sims.map((sim) => record(sim, sim.code!.exercise.solution)),
    record(broadcast, UNUSUAL),
  ])
}

async function record(sim: Sim, source: string): Promise<CodeRun> {
  const stock = stockDocument({ sim, scenario: sim.scenarios[0]! })
  const added = [crash('u1', 700, 'n1'), restart('u2', 900, 'n1')]
  const document = withTopology({ ...stock, added }, { code: { api: CODE_API_VERSION, source } })
  const world = createWorld(specOfRun(scenarioOf([sim], document), document))
  world.advanceTo(END_US)
  const error = world.violations.find(({ invariant }) => invariant === CODE_ERROR)
  if (error) throw new Error(`${stock.scenario} stopped early: ${error.params[0]}`)
  const link = await writeLink({ ...document, at: { us: END_US, row: null } }, [sim])
  return { id: stock.scenario, link, fingerprint: world.fingerprint() }
}
