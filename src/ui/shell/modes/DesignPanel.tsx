// The Design page's side panel. It shows what the user did last: an edit's properties, or a fault's consequences.

import { memo, useState } from 'react'
import { ToggleButton, ToggleButtonGroup } from 'react-aria-components'
import { CHALLENGES_LINK } from '../../../document/links/stockLink.ts'
import type { ChallengeBrief } from '../../../kit/challenge/brief.ts'
import type { SandboxPicture } from '../../../lab/session/sandbox/picture.ts'
import { lazyView } from '../../base/lazy.ts'
import { Brief } from '../../features/challenge/Brief.tsx'
import { useIsRunning } from '../../features/design/board/live.tsx'
import { DocumentButtons } from '../../features/design/DocumentButtons.tsx'
import { Properties } from '../../features/design/Properties.tsx'
import { LaterChanges, RemoveFaults, useFaultCount } from '../../features/design/Status.tsx'
import { useEditor, useEditorPart } from '../../features/design/useEditor.ts'
import type { Experiment } from '../../features/sandbox/useExperiment.ts'
import { useLabPart, useViewPart } from '../../state/workspace.ts'

const SandboxPanel = lazyView(async () => (await import('./SandboxPanel.tsx')).SandboxPanel)
const ChallengePanel = lazyView(
  async () => (await import('../../features/challenge/ChallengePanel.tsx')).ChallengePanel,
)
const InterviewBar = lazyView(
  async () => (await import('../../features/interview/InterviewBar.tsx')).InterviewBar,
)
const InterviewPanel = lazyView(
  async () => (await import('../../features/interview/InterviewPanel.tsx')).InterviewPanel,
)

interface Props {
  readonly challenge: ChallengeBrief | null
  readonly sandbox: SandboxPicture | null
  readonly experiment: Experiment
  /** Opens the panel on a phone. */
  readonly onShowTask: () => void
}

export function DesignPanel({ challenge, sandbox, experiment, onShowTask }: Props) {
  const editor = useEditor()
  const faults = useFaultCount()
  const [chosen, choose] = useState({ isRun: faults > 0, faults })
  if (faults !== chosen.faults) choose({ isRun: chosen.isRun || faults > chosen.faults, faults })
  const isMock = useViewPart(({ interview }) => Boolean(interview))
  const isEditing = useEditorPart(({ selection, isRecording }) => selection !== null || isRecording)
  const isRunning = useIsRunning()
  const isRun = experiment.collision !== null || (chosen.isRun && !isEditing && isRunning)
  const show = (isRun: boolean) => {
    choose({ isRun, faults })
    if (isRun) editor.selectFlow(editor.store.get().selectedFlow)
  }
  const showTask = () => {
    show(false)
    onShowTask()
  }
  const { result } = experiment.accounts.atPlayhead.summary
  return (
    <>
      {isMock && <InterviewBar onShowTask={showTask} />}
      <ToggleButtonGroup
        className="choices design-tabs"
        aria-label="Side panel"
        selectedKeys={[isRun ? 'run' : 'design']}
        disallowEmptySelection
        onSelectionChange={(keys) => show(keys.has('run'))}
      >
        <ToggleButton id="design">Design</ToggleButton>
        <ToggleButton id="run" isDisabled={!isRunning} className={result.topic === null ? '' : 'design-harm'}>
          Results
        </ToggleButton>
      </ToggleButtonGroup>
      {isRun && sandbox ? (
        <>
          <SandboxPanel sandbox={sandbox} experiment={experiment} />
          {faults > 0 && <RemoveFaults />}
        </>
      ) : (
        <>
          {result.topic !== null && isRunning && !isEditing && (
            <button
              type="button"
              className="text-button design-harm"
              translate="no"
              onClick={() => show(true)}
            >
              {result.text}
            </button>
          )}
          <DesignDetails challenge={challenge} />
        </>
      )}
    </>
  )
}

const DesignDetails = memo(function DesignDetails({ challenge }: Pick<Props, 'challenge'>) {
  const isOverview = useEditorPart(({ selection }) => selection === null)
  const isCandidate = useLabPart((state) => state.isHanded)
  const isMock = useViewPart(({ interview }) => Boolean(interview))
  return (
    <>
      {!isOverview && <LaterChanges />}
      {isOverview && isMock && challenge && <InterviewPanel guide={challenge.guide!} />}
      {isOverview && <Brief challenge={challenge} />}
      {isOverview && !challenge && <DocumentButtons />}
      <Properties brief={challenge && <ChallengePanel brief={challenge} />} />
      {isOverview && challenge && <DocumentButtons />}
      {isOverview && !challenge && !isCandidate && (
        <a className="text-button" href={CHALLENGES_LINK}>
          Take a graded challenge
        </a>
      )}
    </>
  )
})
