// Steps through single events, and marks the handler of the event at the playhead in the editor.

import type { EditorView } from '@codemirror/view'
import { ChevronLeft, ChevronRight } from 'lucide-react'
import { useEffect } from 'react'
import { useNodeLabels } from '../../state/hooks/useNodeLabels.ts'
import { usePlaying } from '../../state/player.ts'
import { useLabPart, useWorkspace } from '../../state/workspace.ts'
import { markHandler } from './codeView.ts'

interface Props {
  readonly view: EditorView | null
  readonly onLine: (line: number) => void
}

export function EventLine({ view, onLine }: Props) {
  const { player } = useWorkspace()
  const { isPlaying } = usePlaying(player)
  const withLabels = useNodeLabels()
  // During playback, events change faster than anyone can read.
  const handler = useLabPart((state) => (isPlaying ? null : state.handler))
  const text = useLabPart(({ frame }) =>
    isPlaying || (frame.atUs === 0 && !handler) ? undefined : frame.now?.text,
  )
  const line = handler?.line ?? 0
  useEffect(() => {
    if (view === null) return
    markHandler(view, line)
    return () => markHandler(view, 0)
  }, [view, line])
  const stepper = (title: string, step: 1 | -1) => ({
    title,
    'aria-label': title,
    onClick: () => player.seek({ by: 'event', step }),
  })
  return (
    <div className="code-event">
      <p className="soft">
        {withLabels(text ?? 'Step through the events to follow them in the code.')}
        {handler && ' · '}
        {handler && (
          <button type="button" className="code-link" onClick={() => onLine(line)}>
            {`${handler.method}, line ${line}`}
          </button>
        )}
      </p>
      <button type="button" className="btn ic" {...stepper('Step back one event', -1)}>
        <ChevronLeft size={18} aria-hidden />
      </button>
      <button type="button" className="btn ic" {...stepper('Step forward one event', 1)}>
        <ChevronRight size={18} aria-hidden />
      </button>
    </div>
  )
}
