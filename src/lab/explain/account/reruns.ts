// A cache of reruns that omit some actions. A rerun that omits the latest actions stays valid when the user adds
// another action, so reruns are kept and resumed where they stopped.

import type { Intervention } from '../../../engine/intervention.ts'
import type { Settings } from '../../../engine/process.ts'
import { type Action, isEndedBy, isRepair } from './actions.ts'
import { FindingLog, type Request } from './findings.ts'
import { rearmTrigger } from './rearm.ts'
import { Replay, type ReplayPlan, secondBefore } from './replay.ts'
import type { System } from './requestWatch.ts'
import type { StartPoints } from './startPoints.ts'
import { withoutActions } from './withoutActions.ts'

const MAX_CACHED_RERUNS = 64
/** A harm is traced to older actions, rules and settings only if the rerun covers at most this much time. */
export const MAX_RERUN_US = 120_000_000

/** The actual run that is being explained. */
export interface Subject {
  readonly spec: ReplayPlan['spec']
  readonly starts: StartPoints
  readonly actions: readonly Action[]
}

export interface Variant {
  /** The action to remove. All later actions are removed too, except client requests and repairs of earlier faults. */
  readonly suspect: Action
  /** Actions before `suspect` that are also removed from the rerun. */
  readonly excused: readonly Action[]
  /** The earliest start of the rerun. Older actions are not removed; their faults are healed at this time instead. */
  readonly startUs: number
  /** If not null, the rerun uses different random numbers from the time of the suspect action onward. */
  readonly salt: string | null
  /** Repairs from this time on are removed too. */
  readonly omitRepairsFromUs?: number
  readonly logsEveryNote?: boolean | undefined
}

/** Reruns with these other random numbers tell a cause from luck. */
export const LUCK_SALTS = ['first', 'second', 'third']

/** The changes that a rerun makes to the actual run. Everything else stays the same. */
export interface Edit {
  /** Faults to remove. A repair is removed too if it then ends nothing. */
  readonly removed?: readonly Action[]
  /** Leaves each heal pointed at its own fault, as removing the actions from the run by hand would. */
  readonly keepsHealTargets?: boolean
  /** An action whose crashes are replayed without disk loss. */
  readonly keepsDisks?: Action
  /** An action after the removed ones, whose trigger picks its moment again. */
  readonly rearmed?: Action
  readonly restoredRules?: readonly string[]
  readonly settings?: Settings
  /** Reseeds the random streams at the first removed fault or, if none is removed, at the first fault. */
  readonly salt?: string
  /** Reseeds at this action instead, which stays in the rerun. */
  readonly saltedAt?: Action
}

type Plan = Pick<ReplayPlan, 'spec' | 'start' | 'fromUs'>

export class Reruns {
  private readonly system: System
  private subject: Subject | null = null
  /**
   * Keyed by the rerun's interventions, so that entries survive an edit of the run. The least recently used entry comes
   * first.
   */
  private readonly replays = new Map<string, Replay>()
  /**
   * Maps a rerun variant's name, which is cheap to compute, to its key in `replays`. Valid only for the current
   * `subject`.
   */
  private readonly keys = new Map<string, string>()

  constructor(system: System) {
    this.system = system
  }

  setSubject(subject: Subject): void {
    if (subject.actions !== this.subject?.actions) this.keys.clear()
    this.subject = subject
  }

  run(variant: Variant, untilUs: number): FindingLog {
    const { suspect, excused, startUs, salt, logsEveryNote = false } = variant
    const healUs = [suspect, ...excused].some(({ atUs }) => atUs < startUs) ? startUs : 0
    const name = [
      logsEveryNote,
      salt,
      healUs,
      variant.omitRepairsFromUs,
      suspect.id,
      ...excused.map(({ id }) => id),
    ].join(' ')
    if (!this.isCached(name))
      this.keys.set(name, this.prepare(planRerun(this.subject!, variant, healUs), startUs, logsEveryNote))
    return this.resume(name, untilUs)
  }

  runEdited(edit: Edit, untilUs: number): FindingLog {
    const { removed = [], keepsDisks, rearmed, restoredRules, settings, salt } = edit
    const name = JSON.stringify([
      removed.map(({ id }) => id),
      edit.keepsHealTargets,
      keepsDisks?.id,
      rearmed?.id,
      restoredRules,
      settings,
      salt,
      edit.saltedAt?.id,
    ])
    if (!this.isCached(name)) {
      const plan = planEdit(this.subject!, edit)
      const spec = rearmed ? rearmTrigger(this.system, plan, rearmed) : plan.spec
      this.keys.set(name, this.prepare({ ...plan, spec }, 0))
    }
    return this.resume(name, untilUs)
  }

  /** Reruns one request without a fault. A fault that began earlier is healed just before the request. */
  runRequestWithout(fault: Action, request: Request, untilUs: number): FindingLog {
    const us = request.invokedUs
    if (fault.atUs > us || fault.untilUs === fault.atUs) return this.runEdited({ removed: [fault] }, untilUs)
    const { spec, starts } = this.subject!
    const heals = healsOf(fault, Math.max(fault.atUs + 1, us - 1))
    const fromUs = secondBefore(us - 1)
    const healed = { ...spec, interventions: [...spec.interventions, ...heals] }
    // Each of these reruns serves one request, so it is not cached.
    const plan = { spec: healed, start: starts.find(fromUs), fromUs, isAuditDue: null }
    const replay = new Replay(this.system, plan, new FindingLog())
    replay.advancePast(request, untilUs)
    return replay.log
  }

  private isCached(name: string): boolean {
    return this.replays.has(this.keys.get(name) ?? '')
  }

  private resume(name: string, untilUs: number): FindingLog {
    const key = this.keys.get(name)!
    const replay = this.replays.get(key)!
    this.replays.delete(key)
    this.replays.set(key, replay)
    replay.advanceTo(untilUs)
    return replay.log
  }

  /** Creates the replay for a variant unless it is cached, and returns its key. */
  private prepare(plan: Plan, startUs: number, logsEveryNote = false): string {
    const { interventions, broken, settings } = plan.spec
    const key = JSON.stringify([logsEveryNote, plan.fromUs, interventions, broken, settings])
    if (this.replays.has(key)) return key
    for (const [old, { untilUs }] of this.replays)
      if (untilUs < startUs || this.replays.size >= MAX_CACHED_RERUNS) this.replays.delete(old)
    // Audits cost less than the second rerun that a later question about harms would need.
    const logging = { isAuditDue: () => true, logsEveryNote }
    this.replays.set(key, new Replay(this.system, { ...plan, ...logging }, new FindingLog()))
    return key
  }
}

function planEdit({ spec, starts, actions }: Subject, edit: Edit): Plan {
  const { removed = [], keepsDisks, restoredRules = [], settings, salt } = edit
  const interventions = withoutActions(actions, removed, edit.keepsHealTargets).flatMap(
    ({ id, interventions: own }) => (id === keepsDisks?.id ? own.map(keepDisk) : own),
  )
  const faults = removed.length > 0 ? removed : actions.filter(({ isRequest }) => !isRequest)
  const rerollUs = faults.length > 0 ? Math.min(...faults.map(({ atUs }) => atUs)) : 0
  if (salt !== undefined) interventions.push(rerollAt(edit.saltedAt?.atUs ?? rerollUs, salt))
  const broken = spec.broken.filter((rule) => !restoredRules.includes(rule))
  const edited = { ...spec, interventions, broken, settings: { ...spec.settings, ...settings } }
  if (restoredRules.length > 0 || settings !== undefined) return { spec: edited, start: null, fromUs: 0 }
  const fromUs = secondBefore(
    Math.min(...[keepsDisks ?? [], edit.saltedAt ?? [], removed].flat().map(({ atUs }) => atUs)),
  )
  return { spec: edited, start: starts.find(fromUs), fromUs }
}

function rerollAt(atUs: number, salt: string): Intervention {
  return { id: 'reroll', atUs, do: { kind: 'dice', salt } }
}

function healsOf({ interventions }: Action, atUs: number): readonly Intervention[] {
  return interventions.map(({ id }) => ({ id: `heal ${id}`, atUs, do: { kind: 'heal', fault: id } }))
}

function keepDisk(intervention: Intervention): Intervention {
  const { do: command } = intervention
  return command.kind === 'crash' ? { ...intervention, do: { ...command, loseDisk: false } } : intervention
}

function planRerun(
  { spec, starts, actions }: Subject,
  { suspect, excused, salt, omitRepairsFromUs = Number.POSITIVE_INFINITY }: Variant,
  healUs: number,
): Plan {
  const index = actions.indexOf(suspect)
  const earlier = actions
    .slice(0, index)
    .filter((each) => each.untilUs >= suspect.atUs && !excused.includes(each))
  // Keep the actions that repair earlier faults. Otherwise a brief fault would become permanent in the rerun, and be
  // blamed for the effects of the action under test.
  const stays = (action: Action) =>
    action.isRequest ||
    (action !== suspect &&
      action.atUs < omitRepairsFromUs &&
      isRepair(action) &&
      earlier.some((each) => isEndedBy(each, action)))
  const undone = [...excused, ...actions.slice(index).filter((each) => !stays(each))]
  const removed = new Set(undone.filter(({ atUs }) => atUs >= healUs))
  const kept = actions.filter((each) => !removed.has(each)).flatMap(({ interventions }) => interventions)
  const heals = undone
    .filter(({ atUs, untilUs }) => atUs < healUs && untilUs >= healUs)
    .flatMap((action) => healsOf(action, healUs))
  const reroll = salt === null ? [] : [rerollAt(Math.max(healUs, suspect.atUs), salt)]
  const fromUs = secondBefore(Math.max(healUs, Math.min(...undone.map(({ atUs }) => atUs))))
  return {
    spec: { ...spec, interventions: [...kept, ...heals, ...reroll] },
    start: starts.find(fromUs),
    fromUs,
  }
}
