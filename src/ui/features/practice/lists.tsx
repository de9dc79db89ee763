// The Practice tab's lists: the topics of questions, the design challenges and the code exercises.

import { ArrowRight } from 'lucide-react'
import type { PropsWithChildren } from 'react'
import { CHALLENGE_TITLES } from '../../../catalog/challenges.ts'
import { CHAPTERS } from '../../../catalog/course.ts'
import { EXERCISES } from '../../../catalog/exercises.ts'
import { listFamilies } from '../../../catalog/families.ts'
import { stockLink } from '../../../document/links/stockLink.ts'
import { useCodeLink } from '../../state/code/lastExercise.ts'
import { useCatalogue } from '../../state/hooks/useCatalogue.ts'
import { interviewLink, isGuided } from '../../state/interview/address.ts'
import { roundLink } from '../../state/study/address.ts'
import { ResultMark } from '../panels/Result.tsx'
import { listTopics } from '../study/topics.ts'
import { useLearner } from '../study/useLearner.ts'

function Header({
  title,
  text,
  children,
}: PropsWithChildren<{ readonly title: string; readonly text: string }>) {
  return (
    <header>
      <h1>{title}</h1>
      <p className="soft">{text}</p>
      {children}
    </header>
  )
}

export function QuestionList() {
  const known = new Map(listTopics(useLearner()).map(({ family, isKnown }) => [family, isKnown]))
  return (
    <>
      <Header title="Questions" text="Predict a run, then watch it.">
        <a className="primary" href={roundLink({ kind: 'mixed' })}>
          Mixed questions <ArrowRight size={18} aria-hidden />
        </a>
      </Header>
      <div className="practice-topics">
        {CHAPTERS.filter((chapter) => listFamilies(chapter).length > 0).map((chapter) => (
          <section key={chapter.title} aria-label={chapter.title}>
            <h2>{chapter.title}</h2>
            {listFamilies(chapter).map((family) => (
              <a key={family.id} className="btn" href={roundLink({ kind: 'topic', family: family.id })}>
                {family.title} <LatestAnswer isKnown={known.get(family) ?? null} />
              </a>
            ))}
          </section>
        ))}
      </div>
    </>
  )
}

function LatestAnswer({ isKnown }: { readonly isKnown: boolean | null }) {
  return (
    isKnown !== null && <ResultMark isGood={isKnown} label={`Last answer: ${isKnown ? 'right' : 'wrong'}`} />
  )
}

export function ChallengeList() {
  const cards = useCatalogue().flatMap(({ scenarios }) => scenarios)
  return (
    <>
      <Header
        title="Design challenges"
        text="Draw a system and get it graded, or take it as a mock interview."
      />
      <ul className="practice-cards" data-wide>
        {Object.entries(CHALLENGE_TITLES).map(([id, title]) => (
          <Card key={id} id={id} title={title} text={cards.find((card) => card.id === id)?.blurb}>
            {isGuided(id) && (
              <a className="btn framed" href={interviewLink(id)} title={title}>
                Mock interview
              </a>
            )}
          </Card>
        ))}
      </ul>
    </>
  )
}

export function ExerciseList() {
  return (
    <>
      <Header title="Code" text="Write a protocol that survives.">
        <a className="primary" href={useCodeLink()}>
          Open the editor <ArrowRight size={18} aria-hidden />
        </a>
      </Header>
      <ul className="practice-cards" data-wide>
        {EXERCISES.map(({ id, title, blurb }) => (
          <Card key={id} id={id} title={title} text={blurb} />
        ))}
      </ul>
    </>
  )
}

function Card({
  id,
  title,
  text,
  children,
}: PropsWithChildren<{ id: string; title: string; text: string | undefined }>) {
  const isSolved = useLearner().progress.tasks?.includes(id)
  return (
    <li>
      <a href={stockLink(id)}>
        <b>
          {isSolved && <ResultMark isGood label="Solved:" />} {title}
        </b>{' '}
        <span>{text}</span>
      </a>
      {children}
    </li>
  )
}
