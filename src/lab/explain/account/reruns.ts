// Runs without some of the actions. A rerun without the latest actions stays the same when the user adds another, so they
// are kept, and each goes on where it stopped.

import type { Intervention } from '../../../engine/intervention.ts'
import { type Action, isEndedBy, isRepair } from './actions.ts'
import { FindingLog } from './findings.ts'
import { Replay, type ReplayPlan, secondBefore } from './replay.ts'
import type { System } from './requestWatch.ts'
import type { StartPoints } from './startPoints.ts'

const MAX_KEPT = 64

/** What a rerun has to log. */
export type Detail = 'events' | 'outcome' | 'notes'

/** The run that is explained. */
export interface Subject {
  readonly spec: ReplayPlan['spec']
  readonly starts: StartPoints
  readonly actions: readonly Action[]
}

export interface Variant {
  /** It is taken back, with every later action except client requests and the repairs of earlier faults. */
  readonly suspect: Action
  /** Earlier actions that are taken back too. */
  readonly excused: readonly Action[]
  /** The rerun starts no earlier: older actions stay, and their faults are healed here. */
  readonly startUs: number
  /** From the suspect on, other random numbers are drawn. */
  readonly salt: string | null
  readonly detail: Detail
}

export class Reruns {
  private readonly system: System
  private subject: Subject | null = null
  /** By their interventions, so that they outlive an edit of the run. The least recently used comes first. */
  private readonly replays = new Map<string, Replay>()
  /** Their keys by a name that is cheap to make, for the current subject. */
  private readonly keys = new Map<string, string>()

  constructor(system: System) {
    this.system = system
  }

  setSubject(subject: Subject): void {
    if (subject.actions !== this.subject?.actions) this.keys.clear()
    this.subject = subject
  }

  run(variant: Variant, untilUs: number): FindingLog {
    const { suspect, excused, startUs, salt, detail } = variant
    const healUs = [suspect, ...excused].some(({ atUs }) => atUs < startUs) ? startUs : 0
    const name = [detail, salt, healUs, suspect.id, ...excused.map(({ id }) => id)].join(' ')
    if (!this.replays.has(this.keys.get(name) ?? '')) this.keys.set(name, this.prepare(variant, healUs))
    const key = this.keys.get(name)!
    const replay = this.replays.get(key)!
    this.replays.delete(key)
    this.replays.set(key, replay)
    replay.advanceTo(untilUs)
    return replay.log
  }

  /** Returns the key of the replay. */
  private prepare(variant: Variant, healUs: number): string {
    const { detail, startUs } = variant
    const plan = planRerun(this.subject!, variant, healUs)
    const key = JSON.stringify([detail, plan.fromUs, plan.spec.interventions])
    if (this.replays.has(key)) return key
    for (const [old, { untilUs }] of this.replays)
      if (untilUs < startUs || this.replays.size >= MAX_KEPT) this.replays.delete(old)
    const logging = {
      isAuditDue: detail === 'outcome' ? () => true : null,
      logsEveryNote: detail === 'notes',
    }
    this.replays.set(key, new Replay(this.system, { ...plan, ...logging }, new FindingLog()))
    return key
  }
}

function planRerun(
  { spec, starts, actions }: Subject,
  { suspect, excused, salt }: Variant,
  healUs: number,
): Pick<ReplayPlan, 'spec' | 'start' | 'fromUs'> {
  const index = actions.indexOf(suspect)
  const earlier = actions
    .slice(0, index)
    .filter((each) => each.untilUs >= suspect.atUs && !excused.includes(each))
  // Without its repair, a brief earlier fault would become a lasting one, and be blamed for what the suspect did.
  const stays = (action: Action) =>
    action.isRequest ||
    (action !== suspect && isRepair(action) && earlier.some((each) => isEndedBy(each, action)))
  const undone = [...excused, ...actions.slice(index).filter((each) => !stays(each))]
  const removed = new Set(undone.filter(({ atUs }) => atUs >= healUs))
  const kept = actions.filter((each) => !removed.has(each)).flatMap(({ interventions }) => interventions)
  const heals = undone
    .filter(({ atUs, untilUs }) => atUs < healUs && untilUs >= healUs)
    .flatMap(({ interventions }) => interventions)
    .map(({ id }): Intervention => ({ id: `heal ${id}`, atUs: healUs, do: { kind: 'heal', fault: id } }))
  const reroll: readonly Intervention[] =
    salt === null ? [] : [{ id: 'reroll', atUs: Math.max(healUs, suspect.atUs), do: { kind: 'dice', salt } }]
  const fromUs = secondBefore(Math.max(healUs, Math.min(...undone.map(({ atUs }) => atUs))))
  return {
    spec: { ...spec, interventions: [...kept, ...heals, ...reroll] },
    start: starts.find(fromUs),
    fromUs,
  }
}
