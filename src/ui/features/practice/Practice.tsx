// The Practice tab: the day's plan, what the learner knows, and everything else that tests them.

import { useRef, useState } from 'react'
import { PRACTICE_LINK } from '../../../document/links/stockLink.ts'
import { download } from '../../actions/files.ts'
import { toAbsoluteLink } from '../../actions/links.ts'
import { Notice } from '../../actions/Notice.tsx'
import { useFocusIfLost } from '../../base/useFocusIfLost.ts'
import type { Plan } from '../../state/study/record.ts'
import { useWorkspace } from '../../state/workspace.ts'
import { PageBar } from '../header/PageBar.tsx'
import { ProgressSummary } from '../progress/ProgressSummary.tsx'
import { countDaysLeft, describeCountdown } from '../study/describe.ts'
import { Knowledge } from '../study/Knowledge.tsx'
import { PlanForm } from '../study/PlanForm.tsx'
import { Today } from '../study/Today.tsx'
import { useLearner, useToday } from '../study/useLearner.ts'
import { Activities } from './Activities.tsx'
import { ChallengeList, ExerciseList, QuestionList } from './lists.tsx'
import './practice.css'

const SECTIONS = new Map([
  ['questions', QuestionList],
  ['design', ChallengeList],
  ['code', ExerciseList],
])

export function Practice({ section }: { readonly section: string | null }) {
  const Section = SECTIONS.get(section ?? '') ?? Overview
  return (
    <div className="practice">
      <PageBar section="Practice" />
      <main>
        <Section />
      </main>
      <Notice />
    </div>
  )
}

function Overview() {
  const [{ plan }, today] = [useLearner().study, useToday()]
  const [isChanging, setChanging] = useState(false)
  const current = plan !== null && (countDaysLeft(plan, today) ?? 0) >= 0 && !isChanging ? plan : null
  return (
    <>
      <Heading key={String(current === null)} title={current ? 'Today' : 'Prepare for an interview'}>
        {plan && describeCountdown(plan, today)}
      </Heading>
      <div className="practice-plan">
        {current ? <Today /> : <PlanForm onClose={() => setChanging(false)} />}
        <div>
          <Knowledge />
          {current && <PlanButtons plan={current} today={today} onChange={() => setChanging(true)} />}
        </div>
      </div>
      <Activities />
      <ProgressSummary hasCounts={false} />
    </>
  )
}

function Heading({ title, children }: React.PropsWithChildren<{ readonly title: string }>) {
  const heading = useRef<HTMLHeadingElement>(null)
  useFocusIfLost(heading)
  return (
    <header>
      <h1 ref={heading} tabIndex={-1}>
        {title}
      </h1>
      <p className="soft">{children}</p>
    </header>
  )
}

function PlanButtons({ plan, today, onChange }: { plan: Plan; today: number; onChange: () => void }) {
  const workspace = useWorkspace()
  const saveCalendar = async (): Promise<void> => {
    const { writeCalendar } = await import('../study/calendar.ts')
    const text = writeCalendar(plan, today, toAbsoluteLink(PRACTICE_LINK))
    download(workspace, 'netsplit-plan.ics', new Blob([text], { type: 'text/calendar' }))
  }
  return (
    <p className="acts">
      <button type="button" className="btn" onClick={onChange}>
        Change the plan
      </button>
      <button type="button" className="btn" onClick={saveCalendar}>
        Add to calendar
      </button>
    </p>
  )
}
