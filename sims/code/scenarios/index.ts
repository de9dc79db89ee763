// Lists the exercises, and derives each one's scenario and description.

import type { Exercise, ExerciseFault } from '../../../src/kit/code/exercise.ts'
import { EXERCISE_TITLES } from '../../../src/kit/code/titles.ts'
import { MS, numberedNodes, type Scenario } from '../../../src/kit/index.ts'
import { BURST_TEXT } from '../protocol/client.ts'
import { TIMING_TEXT } from '../settings.ts'
import type { ExerciseSpec } from '../system.ts'
import { broadcast, efficientBroadcast } from './broadcast.ts'
import { counter } from './counter.ts'
import { echo } from './echo.ts'
import { kvStore } from './kvStore.ts'
import { leaderElection } from './leaderElection.ts'
import { twoPhaseCommit } from './twoPhaseCommit.ts'
import { uniqueIdsExercise } from './uniqueIds.ts'

export const SPECS = [
  echo,
  uniqueIdsExercise,
  broadcast,
  efficientBroadcast,
  counter,
  leaderElection,
  twoPhaseCommit,
  kvStore,
]

const FAULT_TEXT: Readonly<Record<ExerciseFault, string>> = {
  crash: 'Any number of nodes can crash. A restarted node keeps only what it saved to `disk`.',
  pause: 'A node can pause, and later continue where it stopped.',
  partition: 'Links can be cut, in one direction or both.',
  delay: 'Messages can be delayed and reordered.',
  loss: 'Messages can be lost.',
  duplicate: 'A message or a request can arrive twice.',
  clock: 'A node’s clock can drift, and jump forward or back.',
}

export function describeExercise({ nodes: _, workload, ...spec }: ExerciseSpec): Exercise {
  return {
    ...spec,
    title: EXERCISE_TITLES[spec.id].title,
    task: [...spec.task, workload.isBursty ? `${TIMING_TEXT} ${BURST_TEXT}` : TIMING_TEXT],
    requirements: spec.requirements.map(({ id, title, text }) => ({ id, title, text })),
    faults: spec.faults.map((id) => ({ id, text: FAULT_TEXT[id] })),
  }
}

export function createScenario({ id, nodes, workload }: ExerciseSpec): Scenario {
  return {
    id,
    sim: 'code',
    isOwn: true,
    ...EXERCISE_TITLES[id],
    question: 'Which faults does your code survive?',
    minutes: 20,
    seed: '1',
    topology: [...numberedNodes('n', nodes, 'node'), ...numberedNodes('c', workload.clients, 'client')],
    settings: { workloadEveryUs: workload.thinkUs },
    rules: [],
    interventions: [],
    // A chaos sweep heals its faults with a third of the run left, which must exceed every recovery deadline.
    durationUs: 12_000 * MS,
    opensAt: (story) => story.at(0),
    press: { label: 'Next', does: 'next' },
    beats: [{ at: (story) => story.at(0), say: 'Every node runs your class.' }],
  }
}
