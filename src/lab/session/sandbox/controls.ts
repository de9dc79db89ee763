// The controls that a sandbox displays: the selected option of each control, and the alternatives to compare that
// option with.

import { resolveRunningDesign } from '../../../design/support.ts'
import type { Place } from '../../../document/document.ts'
import type { Settings } from '../../../kit/engineTypes.ts'
import type {
  RequestTool,
  Sandbox,
  SandboxAction,
  SettingControl,
  SettingOption,
  Trigger,
} from '../../../kit/sandbox/sandbox.ts'
import type { Sim } from '../../../kit/system/sim.ts'
import { startSettings } from '../../../kit/system/worldSpec.ts'
import { isPair } from '../../run/document/sandboxMarker.ts'
import type { Recording } from '../../run/recording/recording.ts'
import type { SandboxPicture } from './picture.ts'

const DEFAULT_FIGURES = [
  { id: 'lostWrites', title: 'Lost writes' },
  { id: 'staleReads', title: 'Stale reads' },
]

export async function loadSandbox({ sandbox }: Sim): Promise<Sandbox> {
  return (await sandbox?.()) ?? {}
}

export function describeSandbox(
  sandbox: Sandbox,
  place: Place,
  values: Settings,
  actions: readonly SandboxAction[],
): SandboxPicture {
  const settings = withDesign(values, place)
  const controls = listVisibleControls(sandbox, settings, place)
  const { requests = defaultRequests(place.sim), figures = DEFAULT_FIGURES, guarantee = null } = sandbox
  const hasClients = place.scenario.topology.some(({ process }) => !place.sim.servers.includes(process))
  return {
    guarantee: typeof guarantee === 'function' ? guarantee(settings, place.scenario.topology) : guarantee,
    controls: controls.map(({ title, options }) => ({
      title,
      options: options.map((option) => ({ ...option, isChosen: isChosen(option, settings) })),
    })),
    alternatives: listComparisons(sandbox, place, values, actions).map(({ sides }) => toTarget(sides[1])),
    triggers: listTriggers(sandbox, place).map(({ id, title }) => ({ id, title: title(settings) })),
    requests: !hasClients ? [] : typeof requests === 'function' ? requests(settings) : requests,
    incidents: sandbox.incidents?.(place.scenario.topology) ?? [],
    figures: typeof figures === 'function' ? figures(settings) : figures,
    latencyUs: meanLatencyUs(settings),
  }
}

/** An option's design stays behind, because links store the target. `findChoice` finds it again. */
export function toTarget({
  name,
  settings: { design: _, ...settings },
}: SettingOption): SandboxPicture['alternatives'][number] {
  return { name, settings }
}

/** The choice between the option that a run starts with and the option that has this name. */
export function findChoice(
  sandbox: Sandbox,
  { place, timeline }: Recording,
  name: string,
): Choice | undefined {
  const { pair: ready, controls } = sandbox
  if (isPair(place.scenario) && ready?.sides[1].name === name) return ready
  const values = timeline.spec.settings
  const settings = withDesign(values, place)
  const single = (controls?.(settings, place.scenario.topology) ?? []).flatMap((control) => {
    const [current, other] = [chosenIn(control, settings), control.options.find((each) => each.name === name)]
    return current && other ? [pair(control, current, other)] : []
  })
  return single[0] ?? listComparisons(sandbox, place, values, []).find(({ sides }) => sides[1].name === name)
}

function listVisibleControls(
  sandbox: Sandbox,
  settings: Settings,
  { scenario }: Place,
): readonly SettingControl[] {
  return (sandbox.controls?.(settings, scenario.topology) ?? []).filter(({ isReplayOnly }) => !isReplayOnly)
}

export function listTriggers({ triggers = [] }: Sandbox, { scenario }: Place): readonly Trigger[] {
  return triggers.filter((trigger) => trigger.appliesTo?.(scenario.topology) !== false)
}

/** A lesson's design is fixed, and converting text in grammar 1 could change more than the control's option. */
function withDesign(settings: Settings, place: Place): Settings {
  const { isOwn, grammar } = place.scenario
  const design = isOwn && grammar === 2 ? resolveRunningDesign(place) : null
  return design === null ? settings : { ...settings, design: JSON.stringify(design) }
}

export function meanLatencyUs({ latencyMinUs = 0, latencyMaxUs = 0 }: Settings): number {
  return Math.max(1, Math.round((Number(latencyMinUs) + Number(latencyMaxUs)) / 2))
}

function defaultRequests({ actions }: Sim): RequestTool[] {
  const tool = (key: string, title: string, icon: RequestTool['icon']) =>
    actions.filter((action) => action.key === key).map(({ id }) => ({ action: id, title, icon }))
  return [...tool('W', 'Write', 'write'), ...tool('Q', 'Read', 'read')]
}

function isChosen(option: SettingOption, settings: Settings): boolean {
  return Object.entries(option.settings)
    .slice(0, 1)
    .every(([key, value]) => settings[key] === value)
}

export interface Choice {
  readonly sides: readonly [current: SettingOption, other: SettingOption]
  readonly keyFigures: readonly string[]
}

/**
 * Lists the pairs of options to compare, in this order:
 * 1. Each selected option against the option that prevents its anomaly (`fixedBy`).
 * 2. The user's changes against the defaults.
 * 3. Each control's selected option against a contrasting one.
 * Only the controls that are relevant to `actions` count, unless the user changed none of those.
 */
function listComparisons(
  sandbox: Sandbox,
  place: Place,
  current: Settings,
  actions: readonly SandboxAction[],
): Choice[] {
  const { sim, scenario } = place
  const settings = withDesign(current, place)
  const defaults = withDesign(startSettings(sim, scenario, {}), place)
  const controlsAt = (values: Settings) =>
    (sandbox.controls?.(values, scenario.topology) ?? []).filter(({ isWorkload }) => !isWorkload)
  const controls = controlsAt(settings)
  const relevant = rankControls(controls, actions)
  const restore = (control: SettingControl) => {
    const atDefaults = controlsAt(defaults).find(({ title }) => title === control.title) ?? control
    const [current, original] = [chosenIn(control, settings), chosenIn(atDefaults, defaults)]
    return current && original && current.name !== original.name ? [pair(control, current, original)] : []
  }
  const relevantChanges = controls.filter((each) => relevant.includes(each)).flatMap(restore)
  const changed = relevantChanges.length > 0 ? relevantChanges : controls.flatMap(restore)
  const flipped = relevant
    .filter(({ options }) => options.length > 1)
    .flatMap((control) => {
      const current = chosenIn(control, settings) ?? { name: 'Current settings', settings: {} }
      return listContrasts(control, current, actions).map((other) => pair(control, current, other))
    })
  const fixes = relevant.flatMap((control) => {
    const current = chosenIn(control, settings)
    const fix = control.options.find(({ name }) => name === current?.fixedBy)
    return current && fix ? [pair(control, current, fix)] : []
  })
  const all = [...fixes, ...(changed.length > 0 ? [combine(changed)] : []), ...flipped]
  return all.filter(({ sides }, i) => all.findIndex((each) => each.sides[1].name === sides[1].name) === i)
}

/** Every option that is not selected, starting with those of `listComparisons`. */
export function listOtherOptions(
  sandbox: Sandbox,
  place: Place,
  current: Settings,
  actions: readonly SandboxAction[],
): SettingOption[] {
  const settings = withDesign(current, place)
  const all = [
    ...listComparisons(sandbox, place, current, actions).map(({ sides }) => sides[1]),
    ...(sandbox.controls?.(settings, place.scenario.topology) ?? [])
      .filter(({ isWorkload }) => !isWorkload)
      .flatMap(({ options }) => options.filter((option) => !isChosen(option, settings))),
  ]
  return all.filter(({ name }, i) => all.findIndex((each) => each.name === name) === i)
}

function listContrasts(
  { options, contrast }: SettingControl,
  current: SettingOption,
  actions: readonly SandboxAction[],
): readonly SettingOption[] {
  const preferred = [contrast?.(actions) ?? []]
    .flat()
    .flatMap((name) => options.filter((each) => each.name === name && each !== current))
  return preferred.length > 0 ? preferred : [options.at(current === options[0] ? -1 : 0)!]
}

function combine(comparisons: readonly Choice[]): Choice {
  const mergeSide = (i: 0 | 1) => merge(comparisons.map(({ sides }) => sides[i]))
  return {
    sides: [mergeSide(0), mergeSide(1)],
    keyFigures: comparisons.flatMap(({ keyFigures }) => keyFigures),
  }
}

/** Sorts the setting controls by their relevance to the sandbox actions taken, and drops irrelevant controls. */
function rankControls(
  controls: readonly SettingControl[],
  actions: readonly SandboxAction[],
): readonly SettingControl[] {
  if (actions.length === 0) return controls
  const score = (control: SettingControl) =>
    Math.max(...actions.map((action) => control.relevance?.(action, actions) ?? 1))
  return controls.filter((control) => score(control) > 0).sort((a, b) => score(b) - score(a))
}

function pair({ keyFigures = [] }: SettingControl, current: SettingOption, other: SettingOption): Choice {
  return { sides: [current, other], keyFigures }
}

function chosenIn({ options }: SettingControl, settings: Settings): SettingOption | undefined {
  return options.find((option) => isChosen(option, settings))
}

function merge(options: readonly SettingOption[]): SettingOption {
  if (options.length === 1) return options[0]!
  return {
    name: options.map(({ name }) => name).join(', '),
    settings: Object.assign({}, ...options.map(({ settings }) => settings)),
  }
}
