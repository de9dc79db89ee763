// The button that opens the steps behind a broken invariant.

import { showCollision } from '../../state/hooks/useCollision.ts'
import { isStory } from '../../state/view.ts'
import { useLabPart, useWorkspace } from '../../state/workspace.ts'

export function CollisionButton({ kind }: { readonly kind: string }) {
  const workspace = useWorkspace()
  const hasSteps = useLabPart(
    (state) =>
      !isStory(state) &&
      state.frame.clients?.outcome.harms.some((harm) => harm.kind === kind && harm.steps?.length),
  )
  if (!hasSteps) return null
  return (
    <button type="button" className="lesson-why" onClick={() => showCollision(workspace, kind)}>
      Step by step
    </button>
  )
}
