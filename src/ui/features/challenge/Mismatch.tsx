// A notice above the canvas, shown only while the running design differs from the design that would be graded.

import type { ChallengeBrief } from '../../../kit/challenge/brief.ts'
import { useLabPart, useWorkspace } from '../../state/workspace.ts'
import { useEditor } from '../design/useEditor.ts'
import { List } from './Requirements.tsx'
import { useCost, useSubmission } from './useChallenge.ts'

export function Mismatch({ brief }: { readonly brief: ChallengeBrief }) {
  const { lab } = useWorkspace()
  const editor = useEditor()
  const text = useSubmission()
  const priced = useCost()
  // A link without a grammar version opens the starting design from an earlier release, which may be outdated.
  const isUntouched = useLabPart(({ tree }) => {
    const branch = tree?.versions[tree.at]?.branches.find(({ id }) => id === tree.current)
    return branch?.document.line === undefined
  })
  const findGraded = async () => {
    // Wait for pending edits: pressing the button blurs the active field, which may submit one.
    await editor.sync()
    return (await lab.priceDesign(editor.store.get().text))?.line
  }
  const load = async (line: string | undefined, title: string) => {
    // Move the focus, because the pressed button is about to disappear.
    document.querySelector<HTMLElement>('.design-tools button')?.focus()
    if (line !== undefined) await editor.write(line, title)
  }
  if (isUntouched && text !== null && text !== brief.start)
    return (
      <div className="challenge-mismatch">
        <p role="status">This is an earlier starting design.</p>
        <button
          type="button"
          className="btn framed"
          onClick={() => load(brief.start, 'Load the starting design')}
        >
          Load the current one
        </button>
      </div>
    )
  if (!priced?.overrides.length) return null
  return (
    <div className="challenge-mismatch">
      <details>
        <summary>Grading uses different values</summary>
        <List items={priced.overrides} />
      </details>
      <button
        type="button"
        className="btn framed"
        onClick={async () => load(await findGraded(), 'Use the fixed values')}
      >
        Use those values
      </button>
    </div>
  )
}
