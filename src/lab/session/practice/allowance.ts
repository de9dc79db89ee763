// Checks the user's changes against a practice task's limits by comparing the current run with the task's initial run.

import { interventionsOf, type RunDocument } from '../../../document/document.ts'
import { PERSISTENT } from '../../../engine/intervention.ts'
import type { Command, Intervention } from '../../../kit/engineTypes.ts'
import type { Allowance } from '../../../kit/story/practice.ts'
import type { Scenario } from '../../../kit/story/scenario.ts'
import { isSameJson } from '../../../kit/util/sameJson.ts'

type Used = Readonly<Record<keyof Allowance, number>>

const NAMES: Readonly<Record<keyof Allowance, readonly [one: string, several: string]>> = {
  faults: ['fault', 'faults'],
  links: ['cut link', 'cut links'],
  settings: ['changed setting', 'changed settings'],
  options: ['changed option', 'changed options'],
  rules: ['rule left out', 'rules left out'],
}
const KINDS = Object.keys(NAMES) as readonly (keyof Allowance)[]

/** Formats a task's limits, e.g. "Allowed: 2 faults, any requests and repairs." */
export function allowanceText(allowed: Allowance): string {
  const parts = KINDS.filter((kind) => (allowed[kind] ?? 0) > 0).map((kind) =>
    usageText(kind, allowed[kind] ?? 0),
  )
  return `Allowed: ${[...parts, 'any requests and repairs'].join(', ')}.`
}

/** Returns a message that explains how the run breaks the task's limits, or null if it does not. */
export function checkAllowance(
  allowed: Allowance,
  start: RunDocument,
  now: RunDocument,
  scenario: Scenario,
): string | null {
  const [before, after] = [start, now].map((document) => interventionsOf(document, scenario))
  const gone = before!.find((one) => !after!.some((other) => isSameJson(one, other)))
  if (gone !== undefined) return 'Something that belongs to the task was moved or left out. Undo that first.'
  const mine = after!.filter((one) => !before!.some((other) => isSameJson(one, other)))
  const used = usedBy(mine, start, now, allowed)
  const kind = KINDS.find((each) => used[each] > (allowed[each] ?? 0))
  if (kind === undefined) return null
  return `That takes ${usageText(kind, used[kind])}, and the task allows ${allowed[kind] ?? 'none'}. Undo one.`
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
  return `${n === 1 ? 'one' : n} ${NAMES[kind][n === 1 ? 0 : 1]}`
}
