// The contents of each tab of the Inspect drawer.

import { type ComponentType, type ReactNode, useRef } from 'react'
import { Boundary } from '../../base/Boundary.tsx'
import { lazyView } from '../../base/lazy.ts'
import { usePageLayout } from '../../base/usePageLayout.ts'
import { useBox } from '../../figures/shared/useBox.ts'
import type { InspectTab } from '../../state/view.ts'
import { useLabPart } from '../../state/workspace.ts'
import { DiagramView } from '../diagram/DiagramView.tsx'
import { ChartsView } from '../figures/ChartsView.tsx'
import { LogView } from '../figures/LogView.tsx'
import { TimeView } from '../figures/TimeView.tsx'
import { EventDetails } from '../panels/EventDetails.tsx'
import { Faults } from '../panels/Faults.tsx'
import { Feed } from '../panels/Feed.tsx'
import { Guarantees } from '../panels/Guarantees.tsx'
import { History } from '../panels/History.tsx'
import { NodePanel } from '../panels/Node.tsx'
import { OneRequest } from '../panels/OneRequest.tsx'
import { Outline } from '../panels/Outline.tsx'
import { RunSettings } from '../panels/RunSettings.tsx'
import { WhyNot } from '../panels/WhyNot.tsx'
import { Branches } from './Branches.tsx'
import { Metrics } from './Metrics.tsx'
import './inspect.css'

const Placement = lazyView(async () => (await import('./Placement.tsx')).Placement)
const TransactionsView = lazyView(async () => (await import('./TransactionsView.tsx')).TransactionsView)

/** Each column scrolls independently. */
function Columns({ children }: { readonly children: readonly ReactNode[] }) {
  return (
    <div className="drawer-columns">
      {children.map((column, i) => (
        // biome-ignore lint/a11y/noNoninteractiveTabindex: a scrolling region must be reachable by keyboard
        <div key={i} className="side-panel" tabIndex={0}>
          {column}
        </div>
      ))}
    </div>
  )
}

/** Gives a figure the height of the drawer, so that the figure's time axis stays in view. */
function Fitted({ figure: Figure }: { readonly figure: ComponentType<{ readonly maxHeight: number }> }) {
  const box = useRef<HTMLDivElement>(null)
  const { height } = useBox(box)
  // On a phone, the whole tab scrolls, so the figure's height is not limited.
  const maxHeight = usePageLayout() === 'phone' ? Number.POSITIVE_INFINITY : height
  return (
    <div ref={box} className="drawer-figure">
      <Figure maxHeight={maxHeight} />
    </div>
  )
}

/** Hides the client history in a node's local view, because one node cannot know every client's operations. */
function Clients() {
  const isSeen = useLabPart(({ seen }) => seen !== null)
  if (isSeen) return <Fitted figure={TimeView} />
  return (
    <Columns>
      <Fitted figure={TimeView} />
      <History />
    </Columns>
  )
}

const PANELS: Readonly<Record<InspectTab, ReactNode>> = {
  messages: <DiagramView />,
  placement: <Placement />,
  transactions: <TransactionsView />,
  requests: (
    <div className="side-panel">
      <OneRequest />
    </div>
  ),
  logs: <LogView />,
  node: (
    <Columns>
      <NodePanel />
      <Outline />
    </Columns>
  ),
  events: (
    <Columns>
      <Feed />
      <EventDetails />
      <WhyNot />
    </Columns>
  ),
  clients: <Clients />,
  charts: (
    <Columns>
      <Fitted figure={ChartsView} />
      <Metrics />
    </Columns>
  ),
  guarantees: (
    <div className="side-panel">
      <Guarantees />
    </div>
  ),
  rules: (
    <Columns>
      <Faults />
      <RunSettings />
    </Columns>
  ),
  branches: <Branches />,
}

export function InspectPanel({ tab }: { readonly tab: InspectTab }) {
  return (
    <Boundary key={tab} what="this tab">
      {PANELS[tab]}
    </Boundary>
  )
}
