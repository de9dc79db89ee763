// Sandbox-only edits. Each one produces a new run document.

import { produce } from 'immer'
import { resolveRunningDesign } from '../../../design/support.ts'
import {
  interventionsOf,
  type Place,
  placeOf,
  type RunDocument,
  stockPlaceOf,
} from '../../../document/document.ts'
import { checkRunnableDesign, linePart, lineProblem } from '../../../document/line.ts'
import { START_WORKLOAD } from '../../../kit/client/workload.ts'
import type { Command, Intervention, Settings } from '../../../kit/engineTypes.ts'
import type { Sandbox } from '../../../kit/sandbox/sandbox.ts'
import { currentTiming, freshId, interventionsProblem, problemWithStart } from '../../run/document/checks.ts'
import {
  startRecipe,
  topologyRecipe,
  withoutInterventions,
  withoutLater,
} from '../../run/document/recipes.ts'
import { createNoOp, isSandbox, SANDBOX_ID } from '../../run/document/sandboxMarker.ts'
import type { Recording } from '../../run/recording/recording.ts'
import type { Playhead } from '../../run/timeline/seek.ts'
import { listTriggers, loadSandbox, meanLatencyUs } from './controls.ts'
import type { SandboxEdit } from './picture.ts'
import { MAX_WAIT_US, resolveTrigger, retimeTriggers } from './triggers.ts'

/** The think time between requests when a sandbox starts its clients, as a multiple of the mean message latency. */
const THINK_LATENCIES = 25
const MIN_THINK_US = 100_000

export interface PlannedEdit {
  readonly title: string
  readonly document: RunDocument
  /** The id of the intervention that the playhead moves to. */
  readonly focus?: string
}

/** Returns the edited document, or an error message if the edit is not possible. */
export async function planEdit(
  edit: SandboxEdit,
  recording: Recording,
  playhead: Playhead,
): Promise<PlannedEdit | string> {
  const sandbox = await loadSandbox(recording.place.sim)
  switch (edit.kind) {
    case 'open':
      return leaveScript(recording, playhead)
    case 'trigger':
      return armTrigger(sandbox, recording, playhead, edit.id)
    case 'message':
      return interceptMessage(recording, playhead, edit)
    case 'settings':
      return changeSettings(sandbox, recording, edit.title, edit.settings)
  }
}

/** A new action shifts the events after it, so each later trigger has to find its event again. */
export async function rearmTriggers(
  place: Place,
  document: RunDocument,
  fromUs: number,
): Promise<RunDocument> {
  return retimeTriggers(await loadSandbox(place.sim), place, document, fromUs)
}

function changeSettings(
  sandbox: Sandbox,
  recording: Recording,
  title: string,
  settings: Settings,
): PlannedEdit | string {
  const { place } = recording
  const { line, design, ...others } = settings
  const checked = design === undefined ? null : checkRunnableDesign(place, JSON.parse(String(design)))
  if (checked?.ok === false) return checked.error
  const problem =
    problemWithStart(place, others, []) ??
    (line === undefined ? null : lineProblem(place, String(line), place.scenario.grammar ?? 1))
  return problem ?? { title, document: withSettings(sandbox, recording, settings).document }
}

/**
 * Returns the same run with different initial settings. Mid-run changes to those settings are removed, because they
 * would override the new values.
 */
export function withSettings(
  sandbox: Sandbox,
  { place: before, document }: Recording,
  { line, design, ...settings }: Settings,
): { readonly place: Place; readonly document: RunDocument } {
  const overrides = interventionsOf(document, before.scenario).filter(
    ({ do: command }) => command.kind === 'set' && Object.hasOwn(settings, command.key),
  )
  const stock = stockPlaceOf([before.sim], document)
  let changed = produce(withoutInterventions(document, overrides), startRecipe(before, { settings }))
  if (line !== undefined)
    changed = produce(
      changed,
      topologyRecipe(stock, linePart(stock, String(line), before.scenario.grammar ?? 1)),
    )
  if (design !== undefined && design !== JSON.stringify(resolveRunningDesign(before)))
    changed = produce(changed, topologyRecipe(stock, { design: JSON.parse(String(design)) }))
  const place = (line ?? design) === undefined ? before : placeOf(stock, changed)
  return { place, document: retimeTriggers(sandbox, place, changed) }
}

function add(recording: Recording, title: string, added: readonly Intervention[], base = recording.document) {
  const problem = interventionsProblem(recording.place, added, base.added.length)
  return problem ?? { title, document: { ...base, added: [...base.added, ...added] }, focus: added[0]!.id }
}

function leaveScript(recording: Recording, playhead: Playhead): PlannedEdit | string {
  const { place, document } = recording
  if (isSandbox(document, place.scenario)) return 'this run is already a sandbox'
  const world = recording.world(playhead)
  const here = currentTiming(world)
  const thinkUs = Math.max(MIN_THINK_US, THINK_LATENCIES * meanLatencyUs(world.settings))
  const isIdle = world.settings.workloadEveryUs === 0
  const marker: Command = isIdle
    ? { kind: 'set', key: 'workloadEveryUs', value: thinkUs }
    : createNoOp(place.sim, world.settings)
  const starts = (isIdle ? world.group('client') : []).map(
    (node, i): Intervention => ({
      id: `${SANDBOX_ID}-${i + 1}`,
      ...here,
      do: { kind: 'tell', node, order: START_WORKLOAD },
    }),
  )
  const base = withoutLater(document, world)
  return add(recording, 'Open in sandbox', [{ id: SANDBOX_ID, ...here, do: marker }, ...starts], base)
}

function armTrigger(
  sandbox: Sandbox,
  recording: Recording,
  playhead: Playhead,
  id: string,
): PlannedEdit | string {
  const triggers = listTriggers(sandbox, recording.place)
  const trigger = triggers.find((each) => each.id === id)
  if (trigger === undefined)
    return `unknown trigger: "${id}"; try ${triggers.map((each) => each.id).join(', ') || 'another system'}`
  const title = trigger.title(recording.world(playhead).settings)
  // Fork the timeline, because the search may record further ahead than the current run needs.
  const timeline = recording.timeline.fork(recording.timeline.spec)
  const aimed = resolveTrigger(trigger, recording.place, timeline, playhead.us)
  if (aimed === null) {
    const isFaulty = recording.world(playhead).faults.length > 0
    return `“${title}” did not fire: that event does not happen in the next ${MAX_WAIT_US / 1e6} s. ${isFaulty ? 'Heal the faults' : 'Send a request that causes it'} first`
  }
  const base = withoutInterventions(
    recording.document,
    recording.document.added.filter((own) => own.id === aimed.id),
  )
  return add(recording, title, [aimed], base)
}

function interceptMessage(
  recording: Recording,
  playhead: Playhead,
  { id, delayUs }: Extract<SandboxEdit, { kind: 'message' }>,
): PlannedEdit | string {
  const { document, place, timeline } = recording
  const { trace } = timeline
  if (!(id >= 0 && id < trace.messages)) return `there is no message ${id}`
  const { ref: message, endRow, arrivesUs } = trace.messageAt(id)
  const hasEnded = endRow >= 0 && endRow <= playhead.row
  const here = currentTiming(hasEnded ? timeline.at(trace.sentRow(id)) : recording.world(playhead))
  const first: Intervention = {
    id: freshId(document, place.scenario),
    ...here,
    do: { kind: 'message', act: delayUs === 'drop' ? 'drop' : 'hold', message },
  }
  if (delayUs === 'drop') return add(recording, 'Drop a message', [first])
  const release: Intervention = {
    id: freshId({ ...document, added: [...document.added, first] }, place.scenario),
    atUs: Math.max(arrivesUs, here.atUs) + delayUs,
    do: { kind: 'message', act: 'deliver', message },
  }
  return add(recording, 'Delay a message', [first, release])
}
