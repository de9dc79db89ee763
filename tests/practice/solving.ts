// Solves tasks for tests: a run of the task with what a learner would do, judged as the page has it judged.

import { type Place, specOfRun } from '../../src/document/document.ts'
import type { Command } from '../../src/kit/engineTypes.ts'
import type { Practice } from '../../src/kit/story/practice.ts'
import type { Change } from '../../src/kit/story/scenario.ts'
import { withChange } from '../../src/lab/run/document/contrast.ts'
import { Timeline } from '../../src/lab/run/timeline/timeline.ts'
import type { PracticePicture } from '../../src/lab/session/practice/picture.ts'
import { practiceOf } from '../../src/lab/session/practice/practice.ts'
import { createStart } from '../../src/lab/session/practice/puzzle.ts'

type Judged = NonNullable<PracticePicture['current']>

/** On the page settings and rules are changed from a moment on: here from where the task opens. */
function asDeeds({ fromMs }: Practice, { settings = {}, rules = [], add = [] }: Change): Change {
  const now = (id: string, command: Command) => ({ id, atUs: fromMs * 1000, do: command })
  return {
    add: [
      ...Object.entries(settings).map(([key, value]) => now(`set-${key}`, { kind: 'set', key, value })),
      ...rules.map((rule) => now(`rule-${rule}`, { kind: 'rule', rule, broken: true })),
      ...add,
    ],
  }
}

/** What the run of a task comes to when this is done in it. */
export async function judged(place: Place, practice: Practice, deeds: Change): Promise<Judged> {
  const document = withChange(createStart(place, practice, { id: practice.id }), asDeeds(practice, deeds))
  const timeline = new Timeline(specOfRun(place, document))
  timeline.extendTo(place.scenario.durationUs)
  const { current } = await practiceOf({ place, document, timeline })
  if (current === null) throw new Error(`assertion failed: ${practice.id} is a task`)
  return current
}

export function isSolved({ excess, parts }: Judged): boolean {
  return excess === null && parts.every(({ met }) => met !== null)
}

/** The same with one of the deeds left out, for each of them; of one alone nothing is left. */
export function withOneLess({ settings = {}, rules = [], add = [] }: Change): readonly Change[] {
  const all = { settings, rules, add }
  if (Object.keys(settings).length + rules.length + add.length === 1) return []
  return [
    ...add.map((one) => ({ ...all, add: add.filter((other) => other !== one) })),
    ...rules.map((one) => ({ ...all, rules: rules.filter((other) => other !== one) })),
    ...Object.keys(settings).map((key) => ({
      ...all,
      settings: Object.fromEntries(Object.entries(settings).filter(([other]) => other !== key)),
    })),
  ]
}
