// The editor for user-written stories. It is shown next to the run, which stays fully interactive.

import { useEffect, useState } from 'react'
import { STORY_LIMITS } from '../../../document/storyLimits.ts'
import { localLinkWarning, toAbsoluteLink } from '../../actions/links.ts'
import { present } from '../../state/presentation/talk.ts'
import { useLabPart, useWorkspace } from '../../state/workspace.ts'
import { InlineTextArea } from './Fields.tsx'
import { QuestionEditor } from './QuestionEditor.tsx'
import { StepsEditor } from './StepsEditor.tsx'
import { useDraft } from './useDraft.ts'
import './author.css'

export function StoryEditor() {
  const draft = useDraft()
  const { story, change } = draft
  return (
    <div className="author">
      <Head />
      <div className="author-sheet">
        <InlineTextArea
          label="Title"
          placeholder="Title"
          maxLength={STORY_LIMITS.title}
          value={story.title}
          onChange={(title) => change('Write the title', { title }, true)}
        />
        <QuestionEditor draft={draft} />
        <section>
          <h3>Notes, only for you</h3>
          <InlineTextArea
            hasLines
            label="Notes"
            placeholder="What to ask next, what to listen for"
            maxLength={STORY_LIMITS.notes}
            value={story.notes}
            onChange={(notes) => change('Write the notes', { notes }, true)}
          />
        </section>
        <StepsEditor draft={draft} />
        <section>
          <h3>Told at the end</h3>
          <InlineTextArea
            label="Told at the end"
            placeholder="Why it turned out this way"
            maxLength={STORY_LIMITS.sentence}
            value={story.learnt}
            onChange={(learnt) => change('Write the ending', { learnt }, true)}
          />
        </section>
      </div>
      <HandOver />
    </div>
  )
}

function Head() {
  const workspace = useWorkspace()
  const { lab } = workspace
  const lastAction = useLabPart((state) => state.lastAction)
  const close = () => {
    workspace.view.set({ isWriting: false })
    if (lab.getState().story !== null) void lab.rehearse()
  }
  return (
    <div className="author-head">
      <h2>Your story</h2>
      <button
        type="button"
        className="btn"
        disabled={lastAction === null}
        title={lastAction ?? undefined}
        onClick={() => void lab.undo()}
      >
        Undo
      </button>
      <button type="button" className="btn" onClick={close}>
        Done
      </button>
    </div>
  )
}

function HandOver() {
  const workspace = useWorkspace()
  const { lab, view } = workspace
  const tree = useLabPart((state) => state.tree)
  const [link, setLink] = useState('')
  // `tree` is a deliberate extra dependency: the link changes with every edit.
  useEffect(() => {
    void lab.link({ for: 'audience' }).then((text) => setLink(toAbsoluteLink(text)))
  }, [lab, tree])
  const copy = async () => {
    try {
      await navigator.clipboard.writeText(link)
      const warning = localLinkWarning(location.href)
      const caveat = warning === null ? '' : `. ${warning} Share offers a candidate file.`
      view.set({ notice: `Their link is copied${caveat}` })
    } catch {
      // The clipboard is unavailable, so open the Share dialog, where the link can be copied manually.
      view.set({ dialog: { kind: 'share' } })
    }
  }
  return (
    <div className="author-foot">
      <p className="muted">They get the run and the question. Your notes stay with you.</p>
      <p className="acts">
        <button type="button" className="primary" onClick={() => present(workspace, 'start')}>
          Present
        </button>
        <button type="button" className="btn" onClick={() => void copy()}>
          Copy their link
        </button>
        <a className="btn" href={link} target="_blank" rel="noreferrer">
          See it as they will
        </a>
      </p>
    </div>
  )
}
