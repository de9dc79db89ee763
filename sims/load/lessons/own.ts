// The starting point for the user's own design. It opens with the smallest system that is still instructive.

import { S } from '../../../src/kit/util/time.ts'
import { withDesign } from '../compile/builtIn.ts'
import type { Scenario } from '../system.ts'

const DESIGN = `
  users: users [rate=100/s, keys=none]
  api: service
  db: database
  users -> api -> db`

export const own: Scenario = withDesign(DESIGN, {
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
})
