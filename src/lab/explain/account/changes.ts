// Lists the reruns of the table: the same seed without a fault, with the rules restored, or with another setting.

import type { Place, RunDocument } from '../../../document/document.ts'
import { faultsAfter } from '../../../engine/faultsInForce.ts'
import type { ActiveFault, Command, Intervention } from '../../../engine/intervention.ts'
import { findManualSpans } from '../../../kit/outcome/manualMode.ts'
import { formatSeconds } from '../../../kit/util/seconds.ts'
import type { Recording } from '../../run/recording/recording.ts'
import { namesOf } from '../../run/words/narrate.ts'
import { type Action, groupActions } from './actions.ts'
import { nameAction } from './actionText.ts'
import type { Change, RerunRow } from './picture.ts'
import type { System } from './system.ts'

const MAX_FAULTS = 6

/** A run that differs from the current one by one change. */
export interface Variant {
  readonly title: string
  readonly change: Change
  readonly option?: RerunRow['option']
  readonly place: Place
  readonly document: RunDocument
}

/**
 * The time until which a rerun cannot change anything. Manual moves name their messages and times, so after an earlier
 * change they would miss, and the rerun would show the effect of that instead.
 */
export function findFixedUntilUs({ timeline }: Recording, untilUs: number): number | null {
  return findManualSpans(timeline.end.interventions, untilUs).at(-1)?.untilUs ?? null
}

export function listVariants(system: System, recording: Recording, untilUs: number): Variant[] {
  const { place, document } = recording
  const actions = groupActions(system, recording)
  const past = actions.filter(({ type, atUs }) => type === 'fault' && atUs <= untilUs)
  const switches = past.filter((action) => listDisabledRules(action).length > 0)
  const fixedUs = findFixedUntilUs(recording, untilUs)
  const faults = past.filter((action) => !switches.includes(action) && action.atUs >= (fixedUs ?? 0))
  const without = (title: string, removed: readonly Action[]): Variant => ({
    title,
    change: { without: removed.map(({ id }) => id) },
    place,
    document: withoutActions(document, actions, removed),
  })
  const latest = faults.slice(-MAX_FAULTS)
  const names = latest.map((action) => nameAction(action, namesOf(recording.narrated())))
  const variants = latest.map((action, i) => {
    const isAmbiguous = names.indexOf(names[i]!) !== names.lastIndexOf(names[i]!)
    return without(`Without ${names[i]}${isAmbiguous ? ` at ${formatSeconds(action.atUs)}` : ''}`, [action])
  })
  if (faults.length > 1 && fixedUs === null) variants.push(without('Without any fault', faults))
  const restoring = [...new Set([...document.broken, ...switches.flatMap(listDisabledRules)])]
  if (restoring.length === 0) return variants
  const title = `With the ${restoring.length === 1 ? 'rule' : 'rules'} restored`
  const restored = { ...withoutActions(document, actions, switches), broken: [] }
  return [...variants, { title, change: { restoring }, place, document: restored }]
}

function listDisabledRules({ interventions }: Action): string[] {
  return interventions.flatMap(({ do: command }) =>
    command.kind === 'rule' && command.broken ? command.rule : [],
  )
}

/**
 * Disables actions, together with the repairs that then have nothing left to end. Wiping a crashed node starts no fault,
 * but without the crash it does, and the crash's repair must then end that one.
 */
function withoutActions(
  document: RunDocument,
  actions: readonly Action[],
  removed: readonly Action[],
): RunDocument {
  const gone = removed.flatMap(({ interventions }) => interventions)
  const disabled = gone.map(({ id }) => id)
  const retargeted = new Map<string, Intervention>()
  let faults: readonly ActiveFault[] = []
  for (const action of actions.filter((each) => !removed.includes(each))) {
    const before = faults
    for (const each of action.interventions) {
      retargeted.set(each.id, retargetHeal(each, gone, faults))
      faults = faultsAfter(faults, retargeted.get(each.id)!)
    }
    if (action.type === 'repair' && action.ends.length > 0 && faults === before)
      disabled.push(...action.interventions.map(({ id }) => id))
  }
  return {
    ...document,
    added: document.added.map((each) => retargeted.get(each.id) ?? each),
    disabled: [...document.disabled, ...disabled],
  }
}

/** Points the heal of a removed crash or pause at the fault that halts the same node in its place. */
function retargetHeal(
  intervention: Intervention,
  gone: readonly Intervention[],
  faults: readonly ActiveFault[],
): Intervention {
  const { do: heal } = intervention
  const target = heal.kind === 'heal' && gone.find(({ id }) => id === heal.fault)
  const node = target && haltedNodeOf(target.do)
  const successor =
    node && faults.find(({ command, sinceUs }) => haltedNodeOf(command) === node && sinceUs >= target.atUs)
  return successor ? { ...intervention, do: { kind: 'heal', fault: successor.id } } : intervention
}

function haltedNodeOf(command: Command): string | undefined {
  return command.kind === 'crash' || command.kind === 'pause' ? command.node : undefined
}
