// The day's plan: what is done, and one button that continues with the rest.

import { Circle, CircleCheck } from 'lucide-react'
import { useEffect, useMemo, useRef } from 'react'
import { useFocusIfLost } from '../../base/useFocusIfLost.ts'
import { roundLink } from '../../state/study/address.ts'
import { prepareQuestion } from '../../state/study/prepare.ts'
import { useWorkspace } from '../../state/workspace.ts'
import { describeItem, type Line } from './describe.ts'
import { sumMinutes } from './item.ts'
import { isDone, planDay } from './planDay.ts'
import { findNextQuestion } from './round.ts'
import { useLearner, useToday } from './useLearner.ts'
import './study.css'

export function Today() {
  const [learner, today] = [useLearner(), useToday()]
  const items = useMemo(() => planDay(learner, today), [learner, today])
  const lines = items.map((item) => ({
    ...describeItem(item, learner.study, today),
    ...{ kind: item.kind, minutes: item.minutes, isFinished: isDone(item, learner.study, today) },
  }))
  const next = lines.find(({ isFinished }) => !isFinished)
  const kind = next?.kind === 'review' ? 'today' : next?.kind === 'placement' ? next.kind : null
  usePreparedQuestion(kind && findNextQuestion({ kind }, learner, today)?.family)
  return (
    <section className="today" aria-label="Today’s plan">
      <header>
        <h2>{next ? `${sumMinutes(items)} minutes` : 'Done for today'}</h2>
        <Continue link={next?.link} isStarted={next !== lines[0]} />
      </header>
      <ol>
        {lines.map((line) => (
          <Row key={line.link} {...line} />
        ))}
      </ol>
    </section>
  )
}

function Continue({ link, isStarted }: { readonly link: string | undefined; readonly isStarted: boolean }) {
  const anchor = useRef<HTMLAnchorElement>(null)
  useFocusIfLost(anchor, 'afterEnter')
  return (
    <a ref={anchor} className={link ? 'primary' : 'btn framed'} href={link ?? roundLink({ kind: 'mixed' })}>
      {link ? (isStarted ? 'Continue' : 'Start') : 'More questions'}
    </a>
  )
}

function Row({ title, note, link, minutes, isFinished }: Line & { minutes: number; isFinished: boolean }) {
  return (
    <li data-done={isFinished}>
      <a href={link}>
        {isFinished ? (
          <CircleCheck size={26} role="img" aria-label="Done:" />
        ) : (
          <Circle size={26} aria-hidden />
        )}
        <b>{title}</b>
        <span className="soft">{note}</span>
        <span className="today-minutes">{`${minutes} min`}</span>
      </a>
    </li>
  )
}

function usePreparedQuestion(family: string | null | undefined): void {
  const workspace = useWorkspace()
  useEffect(() => {
    if (family) prepareQuestion(workspace, family)
  }, [workspace, family])
}
