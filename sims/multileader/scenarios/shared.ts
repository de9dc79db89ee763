// The cluster that all multi-leader lessons run on, and shared helpers for their steps.

import * as kit from '../../../src/kit/index.ts'
import { cellOf } from '../protocol/resolution.ts'
import { formatValue } from '../protocol/text.ts'
import type { Resolution } from '../settings.ts'
import type { Scenario, Story, System } from '../system.ts'

export type Beat = kit.Beat<System>

const EUROPE = { region: 'europe', distancesUs: { america: 50 * kit.MS } }
const AMERICA = { region: 'america', distancesUs: { europe: 50 * kit.MS } }

/**
 * Defines a two-region lesson. A message takes 10 ms within a region and 60 ms between regions. Anti-entropy first runs
 * after 1 s.
 */
export function defineLesson(
  name: string,
  lesson: Omit<Scenario, 'id' | 'sim' | 'minutes' | 'seed' | 'topology' | 'rules' | 'opensAt' | 'press'>,
): Scenario {
  return {
    ...lesson,
    id: `multileader/${name}`,
    sim: 'multileader',
    minutes: 3,
    seed: '1',
    topology: [
      { id: 'EU', process: 'leader', ...EUROPE },
      { id: 'US', process: 'leader', ...AMERICA },
      { id: 'Alice', process: 'client', label: 'Alice', ...EUROPE },
      { id: 'Bob', process: 'client', label: 'Bob', ...AMERICA },
    ],
    settings: {
      latencyMinUs: 10 * kit.MS,
      latencyMaxUs: 10 * kit.MS,
      antiEntropyUs: 1_000 * kit.MS,
      ...lesson.settings,
    },
    rules: [],
    opensAt: (story) => story.at(0),
    press: { label: 'Next', does: 'next' },
  }
}

export function partition(atMs: number): kit.Intervention {
  return kit.cut('partition', atMs, {
    name: 'EU and US partitioned',
    links: kit.between(['EU', 'Alice'], ['US', 'Bob']),
  })
}

/** Restricts the lesson steps to runs that use this conflict resolution strategy and violate no guarantee. */
export function onlyWithResolution(resolution: Resolution, beats: readonly Beat[]): Beat[] {
  return beats.map((beat) => ({
    ...beat,
    at: (story) => (usesResolution(story, resolution) ? beat.at(story) : null),
  }))
}

export function usesResolution(story: Story, resolution: Resolution): boolean {
  return story.settings.resolution === resolution && story.violations.length === 0
}

export function forVariant(beats: readonly Beat[]): Beat[] {
  return beats.map((beat) => ({ ...beat, isForChangedRuns: true }))
}

type ChangeCode =
  | 'accepts'
  | 'applies'
  | 'overwrites'
  | 'discards'
  | 'breaksTie'
  | 'merges'
  | 'forwards'
  | 'declines'
  | 'answered'
  | 'gaveUp'

/** The first note with this code that `node` emitted about the given change. */
export function firstChangeNote<Code extends ChangeCode>(
  story: Story,
  node: string,
  code: Code,
  change: string,
) {
  const isMatch = (note: kit.StoryNote) => note.node === node && note.fields.change === change
  return story.first(code, isMatch)
}

export function firstReplyNote(story: Story, client: string, change: string, answer = 'OK') {
  return story.first(
    'answered',
    ({ node, fields }) => node === client && fields.change === change && fields.answer === answer,
  )
}

/** Returns `moment` if EU and US hold these formatted values for the key at that point, and null otherwise. */
export function ifRegionsHold<Moment extends kit.NarratedMoment>(
  story: Story,
  moment: Moment | null,
  key: string,
  eu: string,
  us = eu,
) {
  const shows = (region: string, text: string) => {
    const { memory } = story.node(region, moment!.row, 'leader')
    return memory !== null && formatValue(key, cellOf(memory.data, key).value) === text
  }
  return moment !== null && shows('EU', eu) && shows('US', us) ? moment : null
}

export function laterMoment<Moment extends kit.NarratedMoment>(
  a: Moment | null,
  b: Moment | null,
): Moment | null {
  return a && b && (a.row > b.row ? a : b)
}

export function atIntervention(story: Story, id: string): kit.NarratedMoment | null {
  const row = story.intervention(id)
  return row === null ? null : { row }
}
