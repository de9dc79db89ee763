// Reduces a design, its run or a command's JSON to what must stay the same across releases. The released data was
// recorded through these functions, so changing one invalidates it.

import { createHash } from 'node:crypto'
import { sim } from '../../sims/load/sim.ts'
import { scenarioOf, specOfRun } from '../../src/document/document.ts'
import { readRun, writeLink } from '../../src/document/links/link.ts'
import { createWorld } from '../../src/engine/world.ts'
import type { NodesReading } from '../../src/kit/topology/topology.ts'

/** A hash of the nodes and settings, or the span of a refusal. Messages and notices may be reworded. */
export function digestOf(reading: NodesReading): string {
  if (!reading.ok) return `refused ${reading.from}-${reading.to}`
  const json = JSON.stringify([reading.value, reading.settings ?? {}], sortKeys)
  return createHash('sha256').update(json).digest('hex').slice(0, 12)
}

function sortKeys(_key: string, value: unknown): unknown {
  if (typeof value !== 'object' || value === null || Array.isArray(value)) return value
  return Object.fromEntries(Object.entries(value).sort(([a], [b]) => (a < b ? -1 : 1)))
}

/** Runs a link up to its playhead and writes it again, with the resulting fingerprint in `f`. */
export async function replayLink(link: string): Promise<string> {
  const { document, problem } = await readRun(link, [sim])
  if (problem !== null) throw new Error(problem)
  const world = createWorld(specOfRun(scenarioOf([sim], document), document))
  world.advanceTo(document.at!.us)
  return writeLink({ ...document, fingerprint: world.fingerprint() }, [sim])
}

const PROSE_FIELDS = new Set([
  'account',
  'explanation',
  'method',
  'notices',
  'overrides',
  'summary',
  'text',
  'title',
  'way',
])

/** Fields that the output has gained since the release. */
const NEWER_FIELDS = new Set(['outage', 'outageMs'])

/** The output of `--json` without its prose and newer fields; null if the command printed nothing. */
export function stableFieldsOf(output: string): unknown {
  return output === ''
    ? null
    : JSON.parse(output, (key, value) => (PROSE_FIELDS.has(key) || NEWER_FIELDS.has(key) ? undefined : value))
}
