// The five kinds of practice, each with the learner's count.

import { CHALLENGE_TITLES } from '../../../catalog/challenges.ts'
import { EXERCISES } from '../../../catalog/exercises.ts'
import { PUZZLES } from '../../../catalog/puzzles.ts'
import { CHALLENGES_LINK, PRACTICE_LINK, PUZZLES_LINK } from '../../../document/links/stockLink.ts'
import { listEntries } from '../../state/study/record.ts'
import type { Learner } from '../study/topics.ts'
import { useLearner } from '../study/useLearner.ts'

type Activity = readonly [title: string, link: string, text: string, count: string]

function listActivities({ study, progress: { tasks = [] } }: Learner): readonly Activity[] {
  const countSolved = (ids: readonly string[]) =>
    `${ids.filter((id) => tasks.includes(id)).length} of ${ids.length}`
  const incidents = listEntries(study, 'incident').filter(({ isCorrect }) => isCorrect).length
  const puzzles = PUZZLES.map(({ scenario, id }) => `${scenario}:${id}`)
  return [
    ['Questions', `${PRACTICE_LINK}/questions`, 'Predict a run, then watch it', 'always new'],
    ['Puzzles', PUZZLES_LINK, 'Break a protocol, then fix it', countSolved(puzzles)],
    [
      'Incidents',
      '#/diagnose',
      'Find the fault from the charts',
      incidents ? `${incidents} solved` : 'always new',
    ],
    [
      'Design',
      CHALLENGES_LINK,
      'Graded challenges and mock interviews',
      countSolved(Object.keys(CHALLENGE_TITLES)),
    ],
    [
      'Code',
      `${PRACTICE_LINK}/code`,
      'Write a protocol that survives',
      countSolved(EXERCISES.map(({ id }) => id)),
    ],
  ]
}

export function Activities() {
  return (
    <section aria-labelledby="activities-title">
      <h2 id="activities-title">Or pick your own</h2>
      <ul className="practice-cards">
        {listActivities(useLearner()).map(([title, link, text, count]) => (
          <li key={title}>
            <a href={link}>
              <b>{title}</b> <span>{text}</span> <small>{count}</small>
            </a>
          </li>
        ))}
      </ul>
    </section>
  )
}
