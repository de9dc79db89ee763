// Turns every interview prompt into a scenario. Each scenario opens with a minimal design, which the user can change
// freely.

import { type NarratedMoment, nodesRunning, withFields } from '../../../src/kit/index.ts'
import { S } from '../../../src/kit/util/time.ts'
import { revisionOf, withDesign } from '../compile/builtIn.ts'
import { ACTION_PROMPTS } from '../grade/prompts/actions.ts'
import { FLOWS } from '../grade/prompts/flows.ts'
import type { Prompt } from '../grade/prompts/prompt.ts'
import { REQUESTS } from '../grade/prompts/requests.ts'
import type { Scenario, Story } from '../system.ts'
import { nodeAt } from './measure.ts'

const SECONDS = 8

export const designs: readonly Scenario[] = [...ACTION_PROMPTS, ...REQUESTS, ...FLOWS].map(designOf)

function designOf(prompt: Prompt): Scenario {
  const { design, formerDesign, lineInGrammar1: released, asks = [] } = prompt
  const successor = ACTION_PROMPTS.find(({ id }) => id === prompt.successor)
  return withDesign(design, {
    ...firstDraft(prompt),
    ...(released !== undefined && { lineInGrammar1: released }),
    ...(formerDesign !== undefined && { revision: revisionOf(formerDesign, design) }),
    interview: {
      asks,
      ...(successor && { successor: { id: `load/${successor.id}`, title: successor.title } }),
    },
    ...(successor && { isRetired: true }),
  })
}

function firstDraft({ id, title, blurb }: Prompt): Omit<Scenario, 'topology'> {
  return {
    id: `load/${id}`,
    sim: 'load',
    isOwn: true,
    title,
    blurb,
    question: 'What breaks first, and what would you add?',
    minutes: 15,
    seed: '1',
    settings: {},
    rules: [],
    interventions: [],
    durationUs: SECONDS * S,
    opensAt: (story) => story.at(S),
    press: { label: 'Next', does: 'next' },
    beats: [
      {
        at: (story) => (isHealthy(story) ? story.at(S) : null),
        say: 'This is a first draft. Inject a fault, add load, or add what is missing.',
      },
      {
        at: result,
        say: `After ${SECONDS} seconds, {succeeded:number} requests have succeeded and {failed:number} have failed.`,
        show: 'chart',
      },
    ],
  }
}

const NEARLY_ALL = 0.97

function isHealthy(story: Story): boolean {
  const { succeeded, failed } = totals(story)
  return succeeded > 0 && succeeded >= NEARLY_ALL * (succeeded + failed)
}

/**
 * Returns the final moment of the run, with the request totals. Returns null if the run is incomplete, or if a load
 * generator node crashed and lost its totals.
 */
function result(story: Story): NarratedMoment | null {
  const { succeeded, failed } = totals(story)
  const isComplete =
    story.endUs >= SECONDS * S &&
    nodesRunning(story.nodes, 'users').every(({ memory }) => memory?.tries.bootUs === 0)
  return isComplete ? withFields({ row: story.at(SECONDS * S) }, { succeeded, failed }) : null
}

function totals(story: Story): { readonly succeeded: number; readonly failed: number } {
  const users = nodesRunning(story.nodes, 'users').map(
    ({ id }) => nodeAt(story, id, story.at(SECONDS * S), 'users').memory,
  )
  const sum = (field: 'inTime' | 'failed') =>
    users.reduce((total, memory) => total + (memory?.[field] ?? 0), 0)
  return { succeeded: sum('inTime'), failed: sum('failed') }
}
