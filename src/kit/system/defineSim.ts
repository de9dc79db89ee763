// Builds a `Sim` from a system's definition, filling in the defaults.

import type { Scalar } from '../../engine/json.ts'
import type { AnySystem, SystemTypes } from '../../engine/systemTypes.ts'
import { withWorkloadOrder } from '../client/workload.ts'
import { describeOperation } from '../pictures/drawNodes.ts'
import type { WrongAnswer } from '../pictures/picture.ts'
import { constantLatencyDisk, uniformNetwork } from './commonSettings.ts'
import type {
  SimChaos,
  SimChecks,
  SimControls,
  SimInfo,
  SimMeasurement,
  SimMessages,
  SimNarration,
  SimProtocol,
  SimView,
} from './groups.ts'
import type { Sim } from './sim.ts'

const DEFAULTS = {
  traffic: { workloadEveryUs: 60_000 },
  swarm: {},
  network: uniformNetwork,
  disk: constantLatencyDisk,
  chaosOrders: [],
  actions: [],
  landmarks: {},
  decisions: [],
  alignable: null,
  leader: () => null,
  waits: [],
  operation: describeOperation,
  lane: () => null,
  truth: parseTruthNote,
  wrong: wrongAnswersOf,
} satisfies Partial<Sim>

type WithDefaults<Group> = Omit<Group, keyof typeof DEFAULTS> & Partial<Group>

export interface SimDefinition<S extends SystemTypes> extends SimInfo, Pick<Sim, 'code'> {
  readonly protocol: WithDefaults<SimProtocol<S>>
  readonly checks: WithDefaults<SimChecks<S>>
  readonly chaos?: WithDefaults<SimChaos<S>>
  readonly controls?: WithDefaults<SimControls<S>>
  readonly messages: WithDefaults<SimMessages>
  readonly view: WithDefaults<SimView<S>>
  readonly narration: WithDefaults<SimNarration<S>>
  readonly measurement?: WithDefaults<SimMeasurement<S>>
}

export function defineSim<S extends SystemTypes = AnySystem>(definition: NoInfer<SimDefinition<S>>): Sim {
  const { protocol, checks, chaos, controls, messages, view, narration, measurement, ...info } = definition
  const { client } = protocol.processes as Sim['processes']
  return {
    ...DEFAULTS,
    ...info,
    ...protocol,
    ...(client && { processes: { ...protocol.processes, client: withWorkloadOrder(client) } }),
    ...checks,
    ...chaos,
    ...controls,
    ...messages,
    ...view,
    ...narration,
    ...measurement,
  } as Sim<S>
}

/**
 * Builds the `leader` function for a system with one fixed leader and no failover. The leader is the node that runs
 * this process, as long as that node is up.
 */
export function soleLeader(process: string): Sim['leader'] {
  return (nodes) => nodes.find((node) => node.process === process && node.up)?.id ?? null
}

/** Default for `truth`: reads the observer's `truth` note, which holds a key and its current value. */
function parseTruthNote(code: string, [key, value]: readonly Scalar[]): ReturnType<Sim['truth']> {
  return code === 'truth' ? { key: String(key), text: `${key}=${value}` } : null
}

/** Default for `wrong`: reads the observer's `wrong` list, if it has one, and indexes it by operation id. */
function wrongAnswersOf(
  truth: {
    readonly wrong?: readonly ({ readonly operation: number; readonly incident?: unknown } & WrongAnswer)[]
  } | null,
): ReturnType<Sim['wrong']> {
  return Object.fromEntries(
    (truth?.wrong ?? []).map(({ operation, incident: _, ...wrong }) => [operation, wrong]),
  )
}
