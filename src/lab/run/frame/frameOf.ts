// Builds the frame for one moment of a run. The frame is computed from the world at that moment and the trace up to
// that moment, and does not depend on playback history.

import { designOf, designsOf } from '../../../design/support.ts'
import type { World } from '../../../engine/world.ts'
import type { NodeView } from '../../../kit/engineTypes.ts'
import { type MeasuredOutcome, measureOutcome } from '../../../kit/outcome/measure.ts'
import type {
  ClusterPicture,
  GuaranteePicture,
  LanePicture,
  NodePicture,
  OperationPicture,
} from '../../../kit/pictures/picture.ts'
import { withoutUnused } from '../../../kit/pictures/unused.ts'
import type { Scenario } from '../../../kit/story/scenario.ts'
import type { PictureView, Sim } from '../../../kit/system/sim.ts'
import { fill } from '../../../kit/system/words.ts'
import type { FaultChip, FieldChange, Frame } from '../frame.ts'
import type { Chronicle } from '../timeline/chronicle.ts'
import type { LeaderPeriod } from '../timeline/leaderPeriods.ts'
import type { Origins } from '../timeline/origins.ts'
import type { Timeline } from '../timeline/timeline.ts'
import { applyLabels } from '../words/labels.ts'
import { type NarrationContext, narrate } from '../words/narrate.ts'
import { nameServers } from '../words/standIns.ts'
import { effectText, faultTitle } from '../words/titles.ts'
import { arrowsOf, type Steps, windowStart, withFullCaptions } from './arrows.ts'
import { clientStatusOf } from './clientStatus.ts'
import { clocksBetween } from './clocks.ts'
import { clusterOf, pictureView, type SimPicture, serversOf } from './clusterOf.ts'
import { withDecisions } from './decisions.ts'
import { groupStatusesOf } from './groupStatus.ts'
import { inspectNodes } from './inspect.ts'
import { layoutHintsOf, sandboxHintsOf } from './layoutHints.ts'
import { describeManualMode, toArrows } from './manual.ts'
import { mapOf, withDistance } from './map.ts'
import { generalMetrics, metricsOf, serviceMetrics } from './metrics.ts'
import { markChanges } from './partChanges.ts'
import type { RecentPast } from './recentPast.ts'
import { trailsOf } from './trails.ts'

/** In a long run, a frame includes only the most recent items of each kind, up to these limits. */
const MAX_OPERATIONS = 300
const MAX_TRUTHS = 200
const MAX_LANES = 600
const MAX_CLOCK_ROWS = 500
const WIPE_SHOWN_US = 15_000_000

export interface FrameSource {
  readonly sim: Sim
  readonly scenario: Scenario
  readonly timeline: Timeline
  readonly endUs: number
  readonly chronicle: Chronicle
  readonly origins: Origins
  /** Leadership intervals; null if the system never has a leader. */
  readonly reigns: readonly LeaderPeriod[] | null
  readonly narrated: NarrationContext
  readonly steps: Steps
  readonly recentPast: RecentPast
  readonly isSandbox: boolean
  /**
   * If not null, a reduced frame is built: it reuses this outcome, and omits the parts that only the Inspect view
   * shows.
   */
  readonly brief: MeasuredOutcome | null
  readonly row: number
  readonly world: World
  readonly changes: readonly FieldChange[]
  /** The state of the node that handles the current event, as it was just before the event. */
  readonly before: NodeView | null
}

export function frameOf(source: FrameSource): Frame {
  const { sim, timeline, narrated, row, world, changes, before } = source
  const { trace } = timeline
  const view = pictureView(world, before, timeline.samples)
  const picture = sim.picture(source.brief === null ? view : { ...view, isBrief: true })
  const wrong = sim.wrong(world.truth, world.violations)
  const bare = withLabels(clusterOf(narrated, world, view, picture), source.scenario)
  const manual = world.isManual ? describeManualMode(narrated, world) : undefined
  const cluster = {
    ...bare,
    ...(picture.flow
      ? { nodes: withRecentEvents(bare.nodes, source) }
      : stageOf(source, bare, wrong, manual)),
    ...(manual && { flights: [] }),
  }
  const clients = source.brief ?? measureOutcome(sim, world)
  const map = mapOf(source.scenario, cluster.nodes)
  return {
    row,
    rows: timeline.rows,
    atUs: world.nowUs,
    rowAtUs: row < 0 ? 0 : trace.atUs(row),
    nextUs: row + 1 < timeline.rows ? trace.atUs(row + 1) : null,
    endUs: source.endUs,
    fingerprint: world.fingerprint(),
    cluster: map === null ? cluster : { ...cluster, map },
    ring: picture.ring ?? null,
    ...(manual && { manual }),
    ...(picture.database && { database: picture.database }),
    flow: picture.flow
      ? {
          ...withDistance(
            {
              ...picture.flow,
              boxes: picture.flow.boxes.map((box) => ({ ...box, lines: applyLabels(source, box.lines) })),
            },
            source.scenario,
          ),
          loads: designsOf(sim)?.measureLoads(world.nodes, designOf(source.scenario)?.slice ?? 1) ?? [],
          traffic: sim.sampleTraffic?.({ trace, row, view }) ?? [],
        }
      : null,
    ...(source.brief === null ? detailsOf(source, view, picture, wrong) : NO_DETAILS),
    now: row < 0 ? null : applyLabels(source, narrate(narrated, row)),
    changes,
    faults: applyLabels(source, chipsOf(source, clients.outcome.sample !== undefined)),
    clients: applyLabels(source, clients),
    clientStatus:
      groupStatusesOf(sim, world, timeline.samples) ?? clientStatusOf(sim, world, cluster.nodes, wrong),
    hasTransactions: picture.transactions !== undefined,
    promises: applyLabels(source, guaranteePicturesOf(sim, world)),
    settings: world.settings,
    brokenRules: Object.keys(world.broken).filter((rule) => world.broken[rule]),
    ties: tiesAt(timeline, row),
  }
}

/**
 * Builds the overlays for the stage's node cards: change marks, decisions, arrows and layout hints. A system under load
 * uses the flow figure instead.
 */
function stageOf(
  source: FrameSource,
  { nodes }: ClusterPicture,
  wrong: ReturnType<Sim['wrong']>,
  manual: Frame['manual'],
): Pick<ClusterPicture, 'nodes' | 'arrows' | 'hints'> {
  const { narrated, world, steps, recentPast } = source
  const earlierRow = windowStart(narrated, world, steps)
  // Before the first event no node has started, so everything would count as changed.
  const earlier = earlierRow < 0 ? [] : recentPast.cardsAt(earlierRow)
  const marked = nodes.map((node, i) =>
    withoutUnused(markChanges(node, earlier[i]), source.isSandbox ? {} : source.scenario),
  )
  return {
    nodes: withRecentEvents(marked, source),
    arrows: manual
      ? toArrows(manual.messages)
      : withFullCaptions(arrowsOf(narrated, world, steps, wrong), narrated, recentPast),
    hints: source.isSandbox ? sandboxHintsOf(source) : layoutHintsOf(source),
  }
}

function withRecentEvents(nodes: readonly NodePicture[], source: FrameSource): NodePicture[] {
  const wiped = nodes.map((node) => withWipe(node, source))
  return withDecisions(wiped, source.narrated, source.world, findLastStepRow(source))
}

function findLastStepRow({ steps, isSandbox }: FrameSource): number {
  // The reasons for nodes' decisions are hidden until after the story's last step, because they could give away the
  // answer to its question. Until then, the captions explain the run. Ignore a sandbox's single step: it follows the
  // first successful write, which a fault can delay for the whole run.
  const isUntold = isSandbox && steps.beats.length <= 1
  const stepRows = isUntold ? [] : steps.beats.map((beat) => beat.row)
  return Math.max(-1, ...stepRows, steps.predict?.row ?? -1)
}

/**
 * Adds a badge to a node whose disk was recently wiped. The badge outlasts the fault, which ends at the restart,
 * because the empty disk explains the node's later behavior.
 */
function withWipe(node: NodePicture, { chronicle, narrated, row, world }: FrameSource): NodePicture {
  const sinceRow = narrated.trace.rowAt(world.nowUs - WIPE_SHOWN_US)
  const isWiped = [...chronicle.interventionRows].some(([id, at]) => {
    const command = at > sinceRow && at <= row ? narrated.interventionOf(id)?.intervention.do : undefined
    return command?.kind === 'crash' && command.node === node.id && command.loseDisk === true
  })
  return isWiped ? { ...node, badges: [...node.badges, 'disk was wiped'] } : node
}

const NO_DETAILS = {
  table: null,
  charts: [],
  transactions: null,
  holds: [],
  keys: [],
  operations: [],
  truth: [],
  lanes: [],
  trails: [],
  nodes: [],
  metrics: [],
} as const

/**
 * Builds the parts of a frame that only the Inspect view shows. Building most of these parts requires reading the whole
 * history.
 */
function detailsOf(
  source: FrameSource,
  view: PictureView,
  picture: SimPicture,
  wrong: ReturnType<Sim['wrong']>,
): Pick<Frame, keyof typeof NO_DETAILS | 'clocks'> {
  const { sim, chronicle, narrated, row, world } = source
  const servers = serversOf(sim, world)
  const truths = chronicle.truths.filter((truth) => truth.row <= row)
  return {
    table: picture.table,
    charts: picture.charts,
    transactions: picture.transactions ?? null,
    holds: picture.holds ?? [],
    ...(sim.clockLabel && { clocks: clocksBetween(sim, chronicle.notes, row - MAX_CLOCK_ROWS, row + 1) }),
    keys: picture.keys ?? [],
    operations: operationsOf(sim, world, wrong),
    truth: latest(truths, MAX_TRUTHS).map(({ key, text, fromUs }) => ({ key, text, fromUs })),
    lanes: lanesAt(chronicle, row, servers),
    trails: trailsOf(narrated, world, row, servers),
    nodes: inspectNodes(sim, world),
    metrics: metricsAt(source, view, wrong),
  }
}

function withLabels(cluster: ClusterPicture, { topology }: Scenario): ClusterPicture {
  const nodes = cluster.nodes.map((node, i) => {
    const label = node.label ?? topology[i]?.label
    return label === undefined ? node : { ...node, label }
  })
  return { ...cluster, nodes }
}

function metricsAt(
  { sim, world, reigns, origins, row, chronicle }: FrameSource,
  view: PictureView,
  wrong: ReturnType<Sim['wrong']>,
): Frame['metrics'] {
  const { history, nowUs } = world
  const notes = chronicle.notes.filter((note) => note.row <= row)
  const outcome = { history, wrong, reigns, caused: origins.causedBy(row), nowUs }
  const own = sim.metrics?.(view, notes) ?? []
  return [...metricsOf(generalMetrics(sim, outcome), own), ...serviceMetrics(sim, outcome, own)]
}

function operationsOf(sim: Sim, world: World, wrong: ReturnType<Sim['wrong']>): OperationPicture[] {
  return latest(world.history, MAX_OPERATIONS).map((operation) => {
    const { id, client, invokedUs, completedUs, outcome } = operation
    return {
      id,
      client,
      invokedUs,
      completedUs,
      outcome,
      ...sim.operation(operation),
      broken: wrong[id] ?? null,
    }
  })
}

function lanesAt(chronicle: Chronicle, row: number, isServer: ReadonlySet<string>): LanePicture[] {
  const past = chronicle.lanes.filter((lane) => lane.fromRow <= row && isServer.has(lane.node))
  return latest(past, MAX_LANES).map(({ node, fromUs, untilUs, untilRow, style, hue }) => ({
    node,
    fromUs,
    untilUs: untilRow === null || untilRow > row ? null : untilUs,
    style,
    hue,
  }))
}

function chipsOf(
  { world, timeline, scenario, endUs, narrated: { sim, interventionOf } }: FrameSource,
  isSampled: boolean,
): FaultChip[] {
  const isPartial = timeline.endUs < Math.min(endUs, scenario.durationUs)
  return world.faults.map(({ id, sinceUs, command }) => {
    const receipt = { ...(world.faultImpacts[id] ?? { messages: 0, timers: 0, writes: 0 }) }
    const now = effectText(command, receipt, isSampled)
    // If the fault may have an effect later in the run, label it "no effect yet" instead of saying that it has no
    // effect.
    const later = effectText(command, timeline.end.faultImpacts[id] ?? receipt)
    const effect = now === NO_EFFECT && (isPartial || later !== NO_EFFECT) ? 'no effect yet' : now
    const isPlanned = (interventionOf(id)?.doer ?? 'you') !== 'you'
    return {
      id,
      title: faultTitle(nameServers(sim, world.nodes, command)),
      sinceUs,
      isPlanned,
      receipt,
      effect,
    }
  })
}

const NO_EFFECT = 'no effect on this run'

function guaranteePicturesOf(sim: Sim, world: World): GuaranteePicture[] {
  return sim.invariants.map(({ id, title, formal, statement, paper, broken, unless }) => {
    const violation = world.violations.find(({ invariant }) => invariant === id)
    const notMade = unless?.(world.settings) ?? null
    const guarantee = { id, title, formal, ...(statement && { statement }), paper, notMade }
    if (violation === undefined) return { ...guarantee, broken: null }
    const { row, atUs, params } = violation
    return { ...guarantee, broken: { row, atUs, detail: fill(broken, params, '', sim.words.reasons) } }
  })
}

/** Counts the events that occur in the same microsecond as this row. */
function tiesAt({ trace, rows }: Timeline, row: number): number {
  if (row < 0) return 0
  const atUs = trace.atUs(row)
  let [first, last] = [row, row]
  while (first > 0 && trace.atUs(first - 1) === atUs) first--
  while (last + 1 < rows && trace.atUs(last + 1) === atUs) last++
  return last - first + 1
}

function latest<T>(items: readonly T[], max: number): readonly T[] {
  return items.length <= max ? items : items.slice(-max)
}
