// Unlisted scenarios for the topologies that a sweep draws, so that a link can open any of its runs.
//
//   raft/chaos-0                            the topology of the system's first scenario
//   raft/chaos-4                            the fourth of `chaosTopologies`
//   transactions/chaos-0:place:replicated   plus the nodes that `chaosNodes` adds under these settings

import type { Settings } from '../../engine/process.ts'
import type { Scenario, Story } from '../story/scenario.ts'
import type { Sim } from '../system/sim.ts'
import { defaultSettings, readSetting } from '../system/worldSpec.ts'
import { isSameJson } from '../util/sameJson.ts'

const DURATION_US = 20_000_000

/**
 * Builds the scenario for a chaos run. `topology` must be one of the system's `chaosTopologies`, or the topology of the
 * system's first scenario.
 */
export function chaosScenario(sim: Sim, topology: Scenario['topology'], settings: Settings): Scenario {
  const number = (sim.chaosTopologies?.indexOf(topology) ?? -1) + 1
  const extraNodes = sim.chaosNodes?.(settings) ?? []
  const start = (story: Story) => story.at(0)
  return {
    id: [`${sim.id}/chaos-${number}`, ...Object.entries(settingsBehindNodes(sim, settings)).flat()].join(':'),
    sim: sim.id,
    isRetired: true,
    title: 'A run with generated faults',
    blurb: 'The cluster, the settings and the faults were generated from a random seed.',
    question: 'What do these faults do to the system?',
    minutes: 5,
    seed: '1',
    topology: [...topology, ...extraNodes],
    settings: sim.traffic,
    rules: [],
    interventions: [],
    durationUs: DURATION_US,
    opensAt: start,
    press: { label: 'Next', does: 'next' },
    beats: [{ at: start, say: 'The faults in this run were generated from a random seed.' }],
  }
}

/** Cache of parsed chaos scenarios, needed because sessions compare scenarios by identity. */
const found = new WeakMap<Sim, Map<string, Scenario | null>>()

/** Returns the system's chaos scenario with this id, or null. `id` must be in lower case. */
export function findChaosScenario(sim: Sim, id: string): Scenario | null {
  const known = found.get(sim) ?? new Map<string, Scenario | null>()
  if (!known.has(id)) found.set(sim, known.set(id, parseId(sim, id)))
  return known.get(id)!
}

function parseId(sim: Sim, id: string): Scenario | null {
  const [name = '', ...pairs] = id.split(':')
  const digits = new RegExp(`^${sim.id}/chaos-(\\d+)$`).exec(name)?.[1]
  if (digits === undefined) return null
  const topology = digits === '0' ? sim.scenarios[0]?.topology : sim.chaosTopologies?.[Number(digits) - 1]
  const settings = parseSettings(sim, pairs)
  return topology && settings ? chaosScenario(sim, topology, settings) : null
}

/**
 * Returns the minimal subset of `settings` that makes `chaosNodes` add the same nodes when all other settings have
 * their defaults.
 */
function settingsBehindNodes(sim: Sim, settings: Settings): Settings {
  const { chaosNodes } = sim
  if (chaosNodes === undefined) return {}
  const [defaults, nodes] = [defaultSettings(sim), chaosNodes(settings)]
  let needed = settings
  for (const { key } of sim.settings) {
    const { [key]: _, ...rest } = needed
    if (isSameJson(chaosNodes({ ...defaults, ...rest }), nodes)) needed = rest
  }
  return needed
}

function parseSettings(sim: Sim, pairs: readonly string[]): Settings | null {
  const settings = { ...defaultSettings(sim) }
  for (let i = 0; i < pairs.length; i += 2) {
    const spec = sim.settings.find(({ key }) => key.toLowerCase() === pairs[i])
    if (spec === undefined) return null
    const text = pairs[i + 1] ?? ''
    const choice =
      spec.type === 'choice' ? spec.choices.find(({ value }) => value.toLowerCase() === text) : null
    const value = readSetting(sim, spec.key, choice?.value ?? text)
    if (!value.ok) return null
    settings[spec.key] = value.value
  }
  return settings
}
