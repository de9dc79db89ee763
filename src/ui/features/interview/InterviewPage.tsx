// The pages under `#/interview`: the start of a mock interview, and a shared debrief.

import { useEffect, useState } from 'react'
import { CHALLENGES_LINK } from '../../../document/links/stockLink.ts'
import type { Result } from '../../../kit/util/result.ts'
import { Notice } from '../../actions/Notice.tsx'
import { useStore } from '../../base/store.ts'
import { PHASES, type Phase } from '../../state/interview/schema.ts'
import { documentLink, library, loadMyWork } from '../../state/work/myWork.ts'
import { useWorkspace } from '../../state/workspace.ts'
import { PageBar } from '../header/PageBar.tsx'
import { Debrief } from './Debrief.tsx'
import { type Destination, readInterviewLink } from './link.ts'
import { useBrief } from './measure.ts'
import { StepHeading } from './parts.tsx'
import { BUDGET_MINUTES, PHASE_TITLES, type Setup } from './progress.ts'
import { startInterview } from './session.ts'

const LENGTHS = [45, 15] as const
const TASKS: Readonly<Record<Phase, string>> = {
  ask: 'Type questions to uncover them.',
  estimate: 'Work out the load and the storage.',
  design: 'Draw it, without hints or grading.',
  followUps: 'Predict what three faults do to it.',
  wrapUp: 'Name the trade-offs.',
}

export function InterviewPage({ path }: { readonly path: string }) {
  const [read, setRead] = useState<Result<Destination> | null>(null)
  useEffect(() => void readInterviewLink(path).then(setRead), [path])
  return (
    <div className="lab">
      <PageBar section="Practice" title={<h1>Mock interview</h1>} />
      <main className="interview-desk">
        {read && (read.ok ? <Content destination={read.value} /> : <Refusal error={read.error} />)}
      </main>
      <Notice />
    </div>
  )
}

function Refusal({ error }: { readonly error: string }) {
  return (
    <div className="interview-task">
      <p role="alert">{error}</p>
      <a href={CHALLENGES_LINK}>All challenges</a>
    </div>
  )
}

function Content({ destination }: { readonly destination: Destination }) {
  const brief = useBrief((destination.kind === 'start' ? destination : destination.interview).challenge)
  if (brief === null) return <progress aria-label="Loading the interview" />
  if (!brief.ok) return <Refusal error={brief.error} />
  if (destination.kind === 'start') return <Start {...destination} title={brief.value.title} />
  return <Debrief guide={brief.value.guide!} interview={destination.interview} isShared />
}

function Start({
  challenge,
  seed,
  title,
}: Extract<Destination, { kind: 'start' }> & { readonly title: string }) {
  const workspace = useWorkspace()
  const [isStarting, setStarting] = useState(false)
  useEffect(() => void loadMyWork(), [])
  const unfinished = useStore(library.store).documents.find(
    ({ content }) =>
      'interview' in content &&
      content.interview.challenge === challenge &&
      content.interview.phase !== 'debrief',
  )
  const start = (minutes: Setup['minutes']) => {
    setStarting(true)
    const setup = { challenge, minutes, seed: seed ?? String(Math.ceil(Math.random() * 99_999)) }
    void startInterview(workspace, setup).finally(() => setStarting(false))
  }
  return (
    <div className="interview-task">
      <StepHeading>{title}</StepHeading>
      <table>
        <thead>
          <tr>
            <th scope="col">Phase</th>
            {LENGTHS.map((minutes) => (
              <th key={minutes} scope="col">{`${minutes} min`}</th>
            ))}
          </tr>
        </thead>
        <tbody>
          {PHASES.map((phase) => (
            <tr key={phase}>
              <th scope="row">
                <b>{PHASE_TITLES[phase]}</b> {TASKS[phase]}
              </th>
              {LENGTHS.map((minutes) => (
                <td key={minutes}>{BUDGET_MINUTES[minutes][phase]}</td>
              ))}
            </tr>
          ))}
        </tbody>
      </table>
      <p className="soft">
        You can pause the clock, and run over time. The interview and its debrief are saved in My work.
      </p>
      <div className="interview-actions">
        {LENGTHS.map((minutes, index) => (
          <button
            key={minutes}
            type="button"
            className={index === 0 ? 'primary' : 'btn framed'}
            disabled={isStarting}
            onClick={() => start(minutes)}
          >
            {`Start ${minutes} minutes`}
          </button>
        ))}
        {unfinished && !isStarting && (
          <a href={documentLink(unfinished.id)}>Resume your unfinished interview</a>
        )}
      </div>
    </div>
  )
}
