// The drawer that shows a trace in the sandbox and on the Design page.

import { Boundary } from '../../base/Boundary.tsx'
import { lazyView } from '../../base/lazy.ts'
import { useViewPart } from '../../state/workspace.ts'

const SandboxDrawer = lazyView(
  async () => (await import('../../features/sandbox/SandboxDrawer.tsx')).SandboxDrawer,
)

export function TraceDrawer() {
  const traced = useViewPart((view) => view.traced)
  return <Boundary what="this trace">{traced && <SandboxDrawer traced={traced} />}</Boundary>
}
