// Support for custom clusters of a system: the available node kinds and presets (`ClusterKit`), a parser for cluster
// text, and the scenarios `<sim>/own`, `<sim>/versus` and `<sim>/sandbox`.

import type { Settings } from '../../engine/process.ts'
import type { Row, Scenario, Story } from '../story/scenario.ts'
import type { Sim } from '../system/sim.ts'
import { MAX_IN_CLUSTER } from '../topology/topology.ts'
import type { NodeKind } from './cluster.ts'
import { type Builder, nodesOfLine } from './nodes.ts'

export interface OwnCluster extends Builder {
  /** Title of the custom scenario, such as "Build a Raft cluster and break it". */
  readonly title: string
  /** Settings that enable the client workload, with timeouts long enough for a cluster that spans three continents. */
  readonly settings: Settings
  /** The sandbox's initial cluster and setting overrides. Default: the first preset, with no overrides. */
  readonly sandbox?: SandboxStart
  /**
   * Adds `<sim>/sandbox-2` with a different initial cluster or settings. The original sandbox cannot change, because
   * existing links must still open the same runs.
   */
  readonly revisedSandbox?: SandboxStart
  /** Adds `<sim>/versus`, the sandbox that shows the system's `Pair`. It has the settings of the pair's first side. */
  readonly versus?: SandboxStart & { readonly title: string }
}

interface SandboxStart {
  readonly line?: string
  readonly settings?: Settings
}

/** Defines a kind of node. By default it is not a client, and at least one is required. */
export function nodeKind(
  name: string,
  title: string,
  prefix: string,
  differing: Partial<NodeKind> = {},
): NodeKind {
  return { name, title, prefix, isClient: false, min: 1, max: MAX_IN_CLUSTER, options: [], ...differing }
}

export const CLIENT_KIND: NodeKind = nodeKind('client', 'Client', 'c', { isClient: true, min: 0 })

/**
 * Returns the `Sim` fields that support custom clusters. The scenarios with an editable cluster are listed after the
 * system's stories.
 */
export function withOwn(
  stories: readonly Scenario[],
  own: OwnCluster,
): Required<Pick<Sim, 'kit' | 'nodesOf' | 'scenarios'>> {
  const { sim } = stories[0]!
  const revised = own.revisedSandbox
    ? [sandboxScenario(`${sim}/sandbox-2`, sim, own, own.revisedSandbox)]
    : []
  const versus = own.versus
    ? [{ ...sandboxScenario(`${sim}/versus`, sim, own, own.versus), title: own.versus.title }]
    : []
  return {
    kit: own.kit,
    nodesOf: (line, grammar) => nodesOfLine(line, own, grammar),
    scenarios: [
      ...stories,
      ownScenario(sim, own),
      ...versus,
      sandboxScenario(`${sim}/sandbox`, sim, own, own.sandbox),
      ...revised,
    ],
  }
}

const OPENS_US = 2_000_000

/**
 * Opens the scenario at OPENS_US or at the first successful write, whichever is later. That write can come after
 * OPENS_US in a large cluster that spans continents.
 */
function opensAt(story: Story): Row {
  const written = story.history.find(({ f, outcome }) => f !== 'read' && outcome === 'ok')
  return story.at(Math.max(OPENS_US, written?.completedUs ?? 0))
}

/** These settings slow down messages and requests enough to follow them by eye. */
const SANDBOX_SETTINGS: Settings = { latencyMinUs: 25_000, latencyMaxUs: 40_000, workloadEveryUs: 600_000 }

function sandboxScenario(id: string, sim: string, own: OwnCluster, start: SandboxStart = {}): Scenario {
  const base = ownScenario(sim, own, start.line)
  return {
    ...base,
    id,
    settings: { ...base.settings, ...SANDBOX_SETTINGS, ...start.settings },
  }
}

function ownScenario(sim: string, own: OwnCluster, line = own.kit.presets[0]!.line): Scenario {
  const nodes = nodesOfLine(line, own)
  if (!nodes.ok) throw new Error(`assertion failed: ${nodes.error}`)
  return {
    id: `${sim}/own`,
    sim,
    isOwn: true,
    title: own.title,
    blurb: 'Add nodes, put them into regions, and ask your own question.',
    question: 'Which faults does this cluster survive?',
    minutes: 10,
    seed: '1',
    line,
    topology: nodes.value,
    settings: { latencyMinUs: 800, latencyMaxUs: 1_200, ...own.settings },
    rules: [],
    interventions: [],
    durationUs: 8_000_000,
    opensAt,
    press: { label: 'Next', does: 'next' },
    beats: [{ at: opensAt, say: 'This cluster is yours. Change it, crash a node, or cut the network.' }],
  }
}
