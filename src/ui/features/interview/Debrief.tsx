// The debrief of a mock interview. Its drills run again whenever it opens, so it holds no stored result.

import { type PropsWithChildren, useEffect, useState } from 'react'
import { SYLLABUS } from '../../../catalog/syllabus.ts'
import { stockLink } from '../../../document/links/stockLink.ts'
import { isNotApplicable } from '../../../kit/challenge/score.ts'
import type { Result } from '../../../kit/util/result.ts'
import type { GradedRequirement, Scorecard } from '../../../lab/tools/grade/types.ts'
import { LinkField } from '../../actions/LinkField.tsx'
import { LocalLinkWarning } from '../../actions/LocalLinkWarning.tsx'
import { toAbsoluteLink } from '../../actions/links.ts'
import { type Interview, PHASES } from '../../state/interview/schema.ts'
import { openLink } from '../../state/openLink.ts'
import { logActivity } from '../../state/study/storage.ts'
import { useWorkspace } from '../../state/workspace.ts'
import { ResultMark } from '../panels/Result.tsx'
import { writeDebriefLink } from './link.ts'
import { useScorecard, useVerdicts } from './measure.ts'
import { describeMeasurement, describeOutcome, StepHeading, type StepProps } from './parts.tsx'
import {
  BUDGET_MINUTES,
  computeRemainingMs,
  formatClock,
  MINUTE_MS,
  PHASE_TITLES,
  varySeed,
} from './progress.ts'
import { type Discovery, findDiscovery } from './questions.ts'
import { compareEstimate, listAskedEstimates, listLessons, TOLERANCE, type Verdict } from './review.ts'
import { startInterview } from './session.ts'

const DISCOVERIES: Readonly<Record<Discovery, string>> = {
  asked: 'Asked',
  prompted: 'Asked after a prompt',
  told: 'Given away',
  missed: 'Never asked',
}

const formatNumber = (value: number): string => value.toLocaleString('en-US')

/** `isShared` is set for a debrief from a link, which may be someone else's. */
export function Debrief({ guide, interview, isShared = false }: StepProps & { readonly isShared?: boolean }) {
  const { challenge, answers, board, summary } = interview
  const verdicts = useVerdicts(challenge, answers)
  const graded = useScorecard(challenge, board)
  const lessons = listLessons(guide, interview, verdicts, graded?.ok ? graded.value : null)
  const isMeasured =
    (!board || graded !== null) && answers.every(({ prediction }, i) => !prediction || verdicts[i])
  useLoggedMisses(interview, isMeasured && !isShared ? lessons : null)
  return (
    <div className="interview-task interview-debrief">
      <StepHeading>Debrief</StepHeading>
      <p className="soft">{guide.prompt}</p>
      <Requirements {...{ guide, interview }} />
      <Estimates {...{ guide, interview }} />
      <Predictions {...{ guide, interview, verdicts }} />
      <Grade graded={board ? graded : { ok: false, error: 'The final design could not run.' }} />
      <Times interview={interview} />
      {summary.trim() !== '' && (
        <Section title="Wrap-up" result="not assessed">
          <li className="interview-summary">{summary}</li>
        </Section>
      )}
      {lessons.length > 0 && (
        <Section title="Lessons for what you missed">
          {lessons.map((id) => (
            <li key={id}>
              <a href={stockLink(id)}>{SYLLABUS.get(id)![0]}</a>
            </li>
          ))}
        </Section>
      )}
      <NextSteps {...{ guide, interview }} canOpen={graded?.ok === true} />
    </div>
  )
}

function useLoggedMisses(interview: Interview, missed: string[] | null): void {
  // The time taken tells two attempts at one seed apart.
  const seed = `${interview.seed} ${computeRemainingMs(interview)}`
  useEffect(() => {
    if (missed !== null) logActivity({ kind: 'mock', id: interview.challenge, seed, missed })
  }, [interview.challenge, seed, missed?.join()])
}

function Section({
  title,
  result,
  children,
}: PropsWithChildren<{ readonly title: string; readonly result?: string | undefined }>) {
  return (
    <section aria-label={title}>
      <h3>{result ? `${title}: ${result}` : title}</h3>
      <ul>{children}</ul>
    </section>
  )
}

/** `isGood` is null if nothing was measured. */
function Row({
  isGood,
  title,
  children,
}: PropsWithChildren<{ readonly isGood: boolean | null; readonly title: string }>) {
  return (
    <li className="interview-row">
      <span>{isGood !== null && <ResultMark {...{ isGood }} label={isGood ? 'Good:' : 'Missed:'} />}</span>
      <b>{title}</b>
      <div>{children}</div>
    </li>
  )
}

function Measurement({ requirement }: { readonly requirement: GradedRequirement }) {
  const { title, text, status, explanation, watch } = requirement
  if (status === 'skipped') return <p>Not measured.</p>
  return (
    <p>
      {`${describeMeasurement(requirement)} ${explanation ?? ''}`.trim() || text}{' '}
      {watch && (
        <a href={`${watch.link}&see=view:sandbox`} aria-label={`Watch the run: ${title}`}>
          Watch the run
        </a>
      )}
    </p>
  )
}

function Requirements({ guide, interview: { exchanges } }: StepProps) {
  const rows = guide.clarifications.map((each) => ({ ...each, how: findDiscovery(exchanges, each.id) }))
  const unmatched = exchanges.flatMap((each) =>
    each.kind === 'asked' && each.id === null ? `“${each.text}”` : [],
  )
  const count = rows.filter(({ how }) => how === 'asked').length
  return (
    <Section title="Requirements" result={`${count} of ${rows.length} asked for without help`}>
      {rows.map(({ id, question, answer, how }) => (
        <Row key={id} isGood={how === 'asked'} title={question}>
          {`${DISCOVERIES[how]}. `}
          <span className="soft">{answer}</span>
        </Row>
      ))}
      {unmatched.length > 0 && (
        <Row isGood={null} title="Questions that matched no keyword">
          {unmatched.join(' ')}
        </Row>
      )}
    </Section>
  )
}

function Estimates({ guide, interview }: StepProps) {
  const rows = listAskedEstimates(guide, interview).map((each) => ({
    ...each,
    ...compareEstimate(each, interview),
  }))
  const count = rows.filter(({ isClose }) => isClose).length
  return (
    <Section title="Estimates" result={`${count} of ${rows.length} within a factor of ${TOLERANCE}`}>
      {rows.map(({ id, title, facts, unit, real, value, isClose }) => (
        <Row key={id} isGood={isClose} title={title}>
          <p>{`Estimate: ${value === null ? 'none' : formatNumber(value)}. Real: ${formatNumber(real)} ${unit}.`}</p>
          {!isClose && <p className="soft">{facts}</p>}
        </Row>
      ))}
    </Section>
  )
}

function Predictions({
  guide,
  interview,
  verdicts,
}: StepProps & { readonly verdicts: readonly (Verdict | null)[] }) {
  const rows = interview.answers.map(({ id, prediction }, index) => {
    const verdict = verdicts[index]
    const isRight = verdict?.kind === 'measured' ? verdict.holds === prediction?.holds : null
    return { id, prediction, verdict, isRight, followUp: guide.followUps.find((each) => each.id === id) }
  })
  const isRunning = rows.some(({ prediction, verdict }) => prediction && !verdict)
  const count = rows.filter(({ isRight }) => isRight).length
  return (
    <Section title="Predictions" result={isRunning ? 'running…' : `${count} of ${rows.length} correct`}>
      {rows.map(({ id, prediction, verdict, isRight, followUp }) => (
        <Row key={id} isGood={isRight} title={followUp?.question ?? id}>
          <p>
            {prediction ? `Predicted: ${describeOutcome(prediction.holds).toLowerCase()}. ` : 'Skipped.'}
            {verdict?.kind === 'measured' && `Result: ${describeOutcome(verdict.holds).toLowerCase()}.`}
          </p>
          {verdict &&
            (verdict.kind === 'measured' ? (
              <Measurement requirement={verdict.requirement} />
            ) : (
              <p>{`Nothing was measured. ${verdict.reason}`}</p>
            ))}
          {followUp && <p className="soft">{`From the interviewer’s guide: ${followUp.expected}`}</p>}
        </Row>
      ))}
    </Section>
  )
}

function Grade({ graded }: { readonly graded: Result<Scorecard> | null }) {
  if (!graded?.ok)
    return (
      <Section title="Scorecard" result={graded ? 'not graded' : 'running…'}>
        <li>{graded ? graded.error : <progress aria-label="Grading the final design" />}</li>
      </Section>
    )
  return (
    <Section title="Scorecard" result={graded.value.summary}>
      {graded.value.requirements.map((each) => (
        <Row
          key={each.id}
          title={each.title}
          isGood={each.status === 'skipped' || isNotApplicable(each) ? null : each.status === 'passed'}
        >
          <Measurement requirement={each} />
        </Row>
      ))}
      {graded.value.overrides.length > 0 && (
        <Row isGood={null} title="Fixed by the challenge">
          {graded.value.overrides.join(' ')}
        </Row>
      )}
    </Section>
  )
}

function Times({ interview }: { readonly interview: Interview }) {
  const { minutes, spentMs } = interview
  const totalMs = minutes * MINUTE_MS - computeRemainingMs(interview)
  return (
    <Section title="Time" result={`${formatClock(totalMs)} of ${minutes} min`}>
      {PHASES.map((phase) => (
        <Row key={phase} isGood={computeRemainingMs(interview, [phase]) >= 0} title={PHASE_TITLES[phase]}>
          {`${formatClock(spentMs[phase])} of ${BUDGET_MINUTES[minutes][phase]} min`}
        </Row>
      ))}
    </Section>
  )
}

function NextSteps({ guide, interview, canOpen }: StepProps & { readonly canOpen: boolean }) {
  const workspace = useWorkspace()
  const [link, setLink] = useState('')
  useEffect(() => void writeDebriefLink(interview).then(toAbsoluteLink).then(setLink), [interview])
  const { challenge, seed, board } = interview
  return (
    <>
      <div className="interview-actions">
        <button
          type="button"
          className="primary"
          onClick={() => startInterview(workspace, { ...interview, seed: varySeed(guide, seed) })}
        >
          Vary the follow-ups
        </button>
        <button type="button" className="btn framed" onClick={() => startInterview(workspace, interview)}>
          {`Repeat with seed ${seed}`}
        </button>
        {canOpen && board && (
          <button
            type="button"
            className="btn framed"
            onClick={() => openLink(workspace, stockLink(challenge), { board })}
          >
            Open the design with hints
          </button>
        )}
      </div>
      <LocalLinkWarning advice="Export the interview from My work instead." />
      <LinkField label="Link to this debrief" link={link} />
    </>
  )
}
