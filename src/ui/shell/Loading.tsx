// The placeholder workspace shown while a run loads, and a progress bar for when the simulation is busy.

import { useStore } from '../base/store.ts'
import { PageBar } from '../features/header/PageBar.tsx'
import { reviews } from '../state/code/trust.ts'
import { useIsLabBusy } from '../state/hooks/useIsLabBusy.ts'
import { useLabPart } from '../state/workspace.ts'
import { Stopped } from './Stopped.tsx'

interface Props {
  readonly text?: string
  readonly onDesign?: (() => void) | undefined
}

/** index.html shows the same placeholder layout until the scripts have loaded. */
export function Loading({ text = 'Loading the system and simulating the run…', onDesign }: Props) {
  const isStopped = useLabPart(({ stopped }) => stopped !== null)
  const isHeld = useStore(reviews).pending.length > 0
  return (
    <div className="lab">
      <PageBar section={null} onDesign={onDesign}>
        {false}
      </PageBar>
      <main className="lab-waiting" aria-busy={!isStopped}>
        <h1 className="vh">Netsplit</h1>
        {isStopped ? (
          <Stopped />
        ) : isHeld ? null : (
          <>
            <p>{text}</p>
            <progress aria-label="Loading" />
          </>
        )}
      </main>
      <div className="transport" />
    </div>
  )
}

export function BusyBar() {
  return useIsLabBusy() ? <progress className="lab-busy" aria-label="Simulating" /> : null
}
