// Leads to the editor of a story. A candidate has none.

import { useLabPart, useWorkspace } from '../hooks/workspace.ts'
import { authorActions } from './writing.ts'

export function WriteButton() {
  const workspace = useWorkspace()
  // Its title changes with these.
  useLabPart(({ story, isHanded }) => isHanded || story !== null)
  return authorActions(workspace).map(({ id, title, run }) => (
    <button key={id} type="button" className="btn write-story" onClick={run}>
      {title}
    </button>
  ))
}
