// The starting point for the user's own design. It opens with the smallest system that is still instructive.

import { S } from '../../../src/kit/util/time.ts'
import { type ScenarioFields, withExample } from '../compile/builtIn.ts'
import type { Scenario } from '../system.ts'

const DESIGN = `
  users: users [rate=500/s, keys=none]
  api: service
  db: database
  users -> api -> db`

/** Stored runs without a design of their own still run this one. */
const FORMER_DESIGN = `
  users: users [rate=100/s, keys=none]
  api: service
  db: database
  users -> api -> db`

/** What the scenarios without a story share. */
export const OWN_FIELDS: ScenarioFields = {
  id: 'load/own',
  sim: 'load',
  isOwn: true,
  title: 'Build a system and break it',
  blurb: 'Draw an architecture, put it under load, and find the bottleneck.',
  question: 'What breaks first?',
  minutes: 10,
  seed: '1',
  settings: {},
  rules: [],
  interventions: [],
  durationUs: 20 * S,
  opensAt: (story) => story.at(S),
  press: { label: 'Next', does: 'next' },
  beats: [
    {
      at: (story) => story.at(S),
      say: 'Watch the error rate and latency as you change the design, add load, or inject a fault.',
    },
  ],
}

export const own: Scenario = withExample(FORMER_DESIGN, DESIGN, OWN_FIELDS)
