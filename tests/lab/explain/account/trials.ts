// Random single-fault runs, and their symptoms. Symptoms are read from a plain run of the engine (its notes and its
// outcome), so nothing here shares code with the account or with "Why?".

import { SIMS } from '../../../../src/app/registry.ts'
import { type RunDocument, scenarioOf, specOfRun } from '../../../../src/document/document.ts'
import type { Command, Intervention } from '../../../../src/engine/intervention.ts'
import { createStreams } from '../../../../src/engine/random.ts'
import { Trace } from '../../../../src/engine/trace.ts'
import { createWorld, type World } from '../../../../src/engine/world.ts'
import { between } from '../../../../src/kit/chaos/partitions.ts'
import { measureOutcome } from '../../../../src/kit/outcome/measure.ts'
import type { Harm } from '../../../../src/kit/outcome/outcome.ts'
import type { Session } from '../../../../src/lab/session/session.ts'
import { open, type Setup } from './runs.ts'

const MS = 1000
const END_US = 11_000 * MS

const PRIMARY = 'n1 + n2 + n3 + m + c1 + c2'
const SHOP = 'k1 + stock + card + courier + c1 + c2'
const RING = 'n*4 + dir + c1 + c2'

export const SETUPS: Readonly<Record<string, readonly Setup[]>> = {
  raft: [
    {},
    { line: 'n*5 + c1 + c2' },
    { line: 'n*3 + c1 + c2', settings: { preVote: true, checkQuorum: true } },
  ],
  replication: [
    { line: PRIMARY },
    { line: PRIMARY, settings: { acks: 'none', shipDelayUs: 200 * MS } },
    { line: PRIMARY, settings: { whenCutOff: 'answer', reads: 'anywhere' } },
    { line: PRIMARY, settings: { protocol: 'chain' } },
  ],
  quorum: [
    { line: 'n*5 + c*2' },
    { line: 'n*3 + c*2', settings: { r: 1, w: 1 } },
    { line: 'n*5 + c*2', settings: { whenCutOff: 'answer', conflicts: 'siblings' } },
  ],
  hashing: [
    { line: RING },
    { line: RING, settings: { copies: 1 } },
    { line: RING, settings: { removeAfterUs: 1000 * MS } },
  ],
  transactions: [
    { line: SHOP },
    { line: SHOP, settings: { protocol: 'orchestrated' } },
    { line: 'k*3 + stock + card + courier + c*2', settings: { protocol: 'paxosCommit' } },
  ],
  events: [
    {},
    { line: 'w + r*3 + c*3', settings: { reads: 'own' } },
    { settings: { commit: 'before', applyUs: 50 * MS } },
  ],
  leases: [
    {},
    { settings: { workUs: 300 * MS } },
    { settings: { workUs: 300 * MS, storage: 'nothing', checksClock: false } },
  ],
  load: [
    { line: 'users(50/s) -> api -> db' },
    { line: 'users(50/s, 2 tries) -> lb(checks every 500ms) -> api*3 -> db' },
    { line: 'users(50/s, 100 keys, 20% writes) -> api -> cache -> db' },
    { line: 'users(30/s) -> api -> jobs -> worker*2' },
  ],
  isolation: [
    {},
    { settings: { isolation: 'serializable', clientTimeoutUs: 300 * MS, clientRetries: 2 } },
    { line: 'db + c*2', settings: { isolation: 'snapshot', synchronousCommit: false } },
  ],
  multileader: [
    { settings: { workloadEveryUs: 1200 * MS } },
    { line: 'n*3 + c*3', settings: { resolution: 'siblings' } },
    { line: 'n*2 + c*2', settings: { resolution: 'siblings', workload: 'cart' } },
    { line: 'n*3 + c*3', settings: { resolution: 'crdt', workload: 'balance', withdrawals: 'home' } },
  ],
  kafka: [
    {},
    { settings: { acks: 'leader', partitions: 2 } },
    { settings: { uncleanElection: true, minInsyncReplicas: 1 } },
  ],
  paxos: [
    {},
    { settings: { stableLeader: true } },
    { line: 'p*3 + a*5 + c*3', settings: { stableLeader: true, clientRetries: 0 } },
  ],
  gossip: [
    {},
    { line: 'n*8 + c*2', settings: { suspicionUs: 0, clientRetries: 0 } },
    { line: 'n*3 + c1', settings: { indirectProbes: 0, cacheTtlUs: 0 } },
  ],
}

/** Failovers and lease expiries by the code of their note, with how the account words them. */
const EVENTS: Readonly<Record<string, Readonly<Record<string, RegExp>>>> = {
  raft: { elected: /won with/ },
  replication: { promotes: /promoted/, leaseOut: /lease expired|lease had expired|lease has expired/ },
  hashing: { letsGo: /had stopped answering/ },
  transactions: { takesOver: /took over/ },
  leases: { runsOut: /lease expired/ },
  load: { takenOut: /failed health checks|stopped routing to it/, sessionOver: /dropped out/ },
  kafka: { elects: /elected/ },
  paxos: { elected: /became the leader/ },
  gossip: { declaresDead: /declared \w+ dead/, confirmsDead: /declared \w+ dead/ },
}

const UNAVAILABLE = /requests? failed|unknown outcome|past the client timeout|waited at least 1 s/
const HARMS: Readonly<Record<string, RegExp>> = {
  errors: /^[\d,]+ requests? (failed|ended with an unknown outcome)/,
  slow: UNAVAILABLE,
  overdue: UNAVAILABLE,
  stalls: UNAVAILABLE,
  lostWrites: /acknowledged (write|commit|job).* lost|lost after the producer had reported success/,
  duplicateWrites: /(applied|stored) more than once/,
  staleReads: /stale data/,
  conflictingReads: /returned conflicting values/,
  keysLost: /last copy/,
  eventsSkipped: /skipped/,
  eventsAppliedTwice: /applied twice/,
  wrongReads: /wrong balance/,
  overdrafts: /overdrew/,
  partialResults: /wrong total/,
  backlog: /waited for more than 5 s/,
  lostUpdates: /updates? w\w+ lost/,
  readSkews: /read skew/,
  writeSkews: /write skew/,
  phantomReads: /phantom read/,
  nonRepeatableReads: /non-repeatable read/,
  resurrectedItems: /returned to the cart|from the cart were undone/,
  falsePositives: /false positive/,
}

export interface Symptom {
  readonly kind: string
  /** The event that a user would ask "Why?" about. */
  readonly row: number
  /** It is a state without an event of its own, so there is nothing to ask "Why?" about. */
  readonly isState?: boolean
  readonly wording: RegExp
}

export function findSymptoms(
  document: RunDocument,
  interventions: readonly Intervention[],
): readonly Symptom[] {
  const place = scenarioOf(SIMS, document)
  const spec = specOfRun(place, document, interventions)
  const trace = new Trace(spec.nodes.map(({ id }) => id))
  const world = createWorld(spec, { trace })
  world.advanceTo(END_US)
  const events = new Map<string, Symptom>()
  for (let row = trace.rowAt(2000 * MS); row < trace.rows; row++)
    for (const { code } of trace.notes(row)) {
      const wording = EVENTS[place.sim.id]?.[code]
      if (wording !== undefined && !events.has(code)) events.set(code, { kind: code, row, wording })
    }
  const harms = measureOutcome(place.sim, world).outcome.harms.map((harm) => ({
    kind: harm.kind,
    row: rowOfHarm(harm, world, trace),
    isState: harm.kind === 'backlog',
    wording: HARMS[harm.kind] ?? new RegExp(harm.text.split(' ').at(-1)!),
  }))
  return [...events.values(), ...harms]
}

/** The outcome dates a wait by the start of its request. Its symptom is the last event of that client in the wait. */
function rowOfHarm({ kind, event }: Harm, { history }: World, trace: Trace): number {
  const request = history.find(({ invokedRow }) => invokedRow === event - 1)
  if ((kind !== 'overdue' && kind !== 'stalls') || request === undefined) return event - 1
  let row = request.completedRow ?? trace.rows - 1
  while (trace.nodeIds[trace.node(row)] !== request.client || trace.kind(row) === 'lost') row--
  return row
}

export interface Trial {
  readonly name: string
  readonly document: RunDocument
  /** A fault, and in half of the trials its heal. */
  readonly fault: readonly Intervention[]
  /** Something small that shifts the timing of the run, close to the fault. */
  readonly nudge: readonly Intervention[]
}

const documents = new Map<Setup, RunDocument>()

/** Each edit of a session reruns it, so a setup is applied once for all seeds. */
function documentOf(system: string, setup: Setup, seed: number): RunDocument {
  if (!documents.has(setup)) documents.set(setup, open(system, setup).document)
  return { ...documents.get(setup)!, seed: String(seed) }
}

function createDice(name: string) {
  const random = createStreams(name).open('trial')
  const below = (count: number) => Math.floor(random() * count)
  return { below, pick: <T>(items: readonly T[]) => items[below(items.length)]! }
}

function drawFault({ below, pick }: ReturnType<typeof createDice>, document: RunDocument) {
  const { sim, scenario } = scenarioOf(SIMS, document)
  const ids = scenario.topology.map(({ id }) => id)
  const servers = scenario.topology.filter(({ process }) => sim.servers.includes(process)).map(({ id }) => id)
  const linksOf = (side: readonly string[]) =>
    between(
      side,
      ids.filter((id) => !side.includes(id)),
    )
  const node = pick(servers)
  const side = [...new Set([node, pick(ids)])]
  const wipe = { kind: 'crash', node, loseDisk: true } as const
  const canWipe = !sim.faultProblem?.(scenario.topology[ids.indexOf(node)]!, wipe)
  const command = pick<Command>([
    { kind: 'crash', node },
    { kind: 'crash', node },
    canWipe ? wipe : { kind: 'crash', node },
    { kind: 'pause', node },
    { kind: 'cut', name: `${node} cut off`, links: linksOf([node]) },
    { kind: 'cut', name: `${side.join(', ')} cut off`, links: linksOf(side) },
    { kind: 'slow', node, serviceUs: (50 + below(400)) * MS },
    { kind: 'latency', links: linksOf([node]), latency: { kind: 'constant', us: (200 + below(1000)) * MS } },
    { kind: 'loss', links: linksOf([node]), probability: 0.5 },
  ])
  return { ids, node, command }
}

/** A run with two or three faults between 2 and 6 s. Each is healed in half of the runs. */
export function drawFaults(system: string, seed: number) {
  const dice = createDice(`${system} ${seed} faults`)
  const { below, pick } = dice
  const document = documentOf(system, pick(SETUPS[system]!), seed)
  const faults = Array.from({ length: 2 + below(2) }, (_, i): readonly Intervention[] => {
    const fault = {
      id: `fault${i}`,
      atUs: 2000 * MS + below(4000 * MS),
      do: drawFault(dice, document).command,
    }
    const atUs = fault.atUs + 500 * MS + below(3000 * MS)
    const heal: Intervention = { id: `${fault.id}-end`, atUs, do: { kind: 'heal', fault: fault.id } }
    return below(2) === 0 ? [fault, heal] : [fault]
  })
  return { document, interventions: faults.flat() }
}

export function drawTrial(system: string, seed: number, setups = SETUPS[system]!): Trial {
  const dice = createDice(`${system} ${seed}`)
  const { below, pick } = dice
  const document = documentOf(system, pick(setups), seed)
  const { ids, node, command } = drawFault(dice, document)
  const atUs = 3000 * MS + below(1000 * MS)
  const heal: Intervention = {
    id: 'fault-end',
    atUs: atUs + 500 * MS + below(3500 * MS),
    do: { kind: 'heal', fault: 'fault' },
  }
  const fault = [{ id: 'fault', atUs, do: command }, ...(below(2) === 0 ? [heal] : [])]

  const other = pick(ids.filter((id) => id !== node))
  const nudgeUs = atUs - 300 * MS + below(1000 * MS)
  const small = pick<Command>([
    { kind: 'slow', node: other, serviceUs: 300 },
    { kind: 'slowDisk', node: other, syncUs: 3 * MS },
    { kind: 'pause', node: other },
    { kind: 'reorder', links: 'all', probability: 0.2, extraUs: 2 * MS },
    { kind: 'clock', node: other, offsetUs: MS, driftPpm: 100 },
  ])
  const resume: Intervention = {
    id: 'nudge-end',
    atUs: nudgeUs + 20 * MS,
    do: { kind: 'resume', node: other },
  }
  const nudge = [{ id: 'nudge', atUs: nudgeUs, do: small }, ...(small.kind === 'pause' ? [resume] : [])]
  return {
    name: `${system} ${seed}: ${command.kind} ${node}, ${small.kind} ${other}`,
    document,
    fault,
    nudge,
  }
}

export interface Blamed {
  /** Ids of the actions under which the account lists the symptom. */
  readonly account: readonly string[]
  /** Id of the intervention at which its "Why?" ends; null if it ends elsewhere. */
  readonly why: string | null
}

export async function askBlame(
  session: Session,
  interventions: readonly Intervention[],
  symptoms: readonly Symptom[],
): Promise<readonly Blamed[]> {
  session.setInterventions(interventions)
  session.seek({ us: END_US })
  const { actions } = await session.account()
  const blamed: Blamed[] = []
  for (const { row, wording } of symptoms) {
    const root = (await session.why({ row })).lines.at(-1)!
    const has = ({ consequences }: (typeof actions)[number]) =>
      consequences.some(({ text, topic }) => topic !== 'verdict' && wording.test(text))
    blamed.push({
      account: actions.filter(has).map(({ id }) => id),
      why: actions.find((action) => action.row === root.row)?.id ?? null,
    })
  }
  return blamed
}
