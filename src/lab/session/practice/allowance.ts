// Checks the user's changes against a practice task's limits by comparing the current run with the task's initial run.

import { interventionsOf, type RunDocument } from '../../../document/document.ts'
import { isSameTopology } from '../../../document/line.ts'
import { PERSISTENT } from '../../../engine/intervention.ts'
import type { Command, Intervention } from '../../../kit/engineTypes.ts'
import type { Allowance } from '../../../kit/story/practice.ts'
import type { Scenario } from '../../../kit/story/scenario.ts'
import { isSameJson } from '../../../kit/util/sameJson.ts'

type Used = Readonly<Record<keyof Allowance, number>>

const NAMES: Readonly<Record<keyof Allowance, readonly [one: string, several: string]>> = {
  faults: ['fault', 'faults'],
  links: ['link cut', 'link cuts'],
  settings: ['setting change', 'setting changes'],
  options: ['option change', 'option changes'],
  rules: ['disabled rule', 'disabled rules'],
}
/** The id of the intervention that leaves manual mode after an attack has been replayed against a fix. */
export const END_OF_REPLAY = 'replayed'
export const CHANGED_START = 'Something that belongs to the puzzle was changed.'
const KINDS = Object.keys(NAMES) as readonly (keyof Allowance)[]

interface Usage {
  /** The interventions that the player added. */
  readonly mine: readonly Intervention[]
  readonly left: readonly string[]
  /** How the run breaks the task's limits, or null. */
  readonly excess: string | null
}

export function measureUsage(
  allowed: Allowance,
  start: RunDocument,
  now: RunDocument,
  scenario: Scenario,
): Usage {
  const [before, after] = [start, now].map((document) => interventionsOf(document, scenario))
  const isKept = before!.every((one) => after!.some((other) => isSameJson(one, other)))
  const isGiven = (one: Intervention) =>
    (one.id === END_OF_REPLAY && start.puzzle?.fix !== undefined) ||
    before!.some((other) => isSameJson(one, other))
  const mine = after!.filter((one) => !isGiven(one))
  const used = usedBy(mine, start, now, allowed)
  const left = KINDS.filter((kind) => allowed[kind]).map((kind) =>
    usageText(kind, Math.max(0, allowed[kind]! - used[kind])),
  )
  const isSameSetup = start.seed === now.seed && start.dice === now.dice && isSameTopology(start, now)
  if (!isKept || !isSameSetup || mine.some((one) => changesGame(one.do, start)))
    return { mine, left, excess: CHANGED_START }
  const kind = KINDS.find((each) => used[each] > (allowed[each] ?? 0))
  const excess =
    kind && `That takes ${usageText(kind, used[kind])}, and the puzzle allows ${allowed[kind] ?? 'none'}.`
  return { mine, left, excess: excess ?? null }
}

/** Whether the command changes the seed, or enters or leaves manual mode. */
function changesGame(command: Command, { added }: RunDocument): boolean {
  if (command.kind !== 'heal') return command.kind === 'manual' || command.kind === 'dice'
  return added.some((one) => one.id === command.fault && one.do.kind === 'manual')
}

function usedBy(
  mine: readonly Intervention[],
  start: RunDocument,
  now: RunDocument,
  { links = 0 }: Allowance,
): Used {
  const commands = mine.map((one) => one.do)
  const cuts = links > 0 ? commands.flatMap((one) => (one.kind === 'cut' ? one.links : [])) : []
  const settings = [
    ...changedKeys(start, now),
    ...commands.flatMap((one) => (one.kind === 'set' ? [one.key] : [])),
  ]
  const rules = [
    ...now.broken.filter((rule) => !start.broken.includes(rule)),
    ...commands.flatMap((one) => (one.kind === 'rule' && one.broken ? [one.rule] : [])),
  ]
  return {
    faults: commands.filter((one) => isFault(one) && !(links > 0 && one.kind === 'cut')).length,
    links: new Set(cuts.map((link) => [...link].sort().join())).size,
    settings: new Set(settings).size,
    options: commands.filter(({ kind }) => kind === 'plan').length,
    rules: new Set(rules).size,
  }
}

function isFault(command: Command): boolean {
  return PERSISTENT.has(command.kind) || (command.kind === 'message' && command.act !== 'deliver')
}

function changedKeys({ settings: before }: RunDocument, { settings: after }: RunDocument): readonly string[] {
  return [...new Set([...Object.keys(before), ...Object.keys(after)])].filter(
    (key) => before[key] !== after[key],
  )
}

function usageText(kind: keyof Allowance, n: number): string {
  return `${n} ${NAMES[kind][n === 1 ? 0 : 1]}`
}
