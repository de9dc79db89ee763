// A retired lesson keeps its run, so that links and practice tasks still open, and loses its story.

import type { SystemTypes } from '../../engine/systemTypes.ts'
import type { Scenario } from './scenario.ts'

type Kept =
  'id' | 'title' | 'blurb' | 'seed' | 'topology' | 'settings' | 'interventions' | 'durationUs' | 'opensAt'
type Optional =
  'rules' | 'seedOfDice1' | 'line' | 'grammar' | 'lineInGrammar1' | 'design' | 'unusedNodes' | 'unusedParts'

export type RetiredRun<S extends SystemTypes> = Pick<Scenario<S>, Kept> & Partial<Pick<Scenario<S>, Optional>>

export const RETIRED_NOTICE = 'Another lesson has replaced this one. Its run is unchanged, and Next plays it.'

/** The system's catalog names the successor. */
export function retire<S extends SystemTypes>(run: RetiredRun<S>): Scenario<S> {
  return {
    rules: [],
    ...run,
    sim: run.id.split('/')[0]!,
    isRetired: true,
    question: run.blurb,
    minutes: 1,
    press: { label: 'Next', does: 'next' },
    beats: [{ at: run.opensAt, say: RETIRED_NOTICE }],
  }
}
