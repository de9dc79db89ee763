// Shows recent history as lanes: client operations compared with the true value, node roles, locks and clocks.

import { TimePane, type TimePaneProps } from '../../figures/timePane/TimePane.tsx'
import { useRequestedChain } from '../../state/hooks/useChain.ts'
import { isQuestionOpen, useMoment } from '../../state/player.ts'
import { useLab, useView, useWorkspace } from '../../state/workspace.ts'

/** Returns the visible time window. Once there is enough history, the playhead stays at a fixed position in it. */
function windowAt(atUs: number, spanUs: number): { readonly fromUs: number; readonly untilUs: number } {
  const fromUs = Math.max(0, atUs - spanUs * 0.88)
  return { fromUs, untilUs: fromUs + spanUs }
}

export function TimeView(props: Pick<TimePaneProps, 'isAlone' | 'maxHeight'>) {
  const { player, view } = useWorkspace()
  const state = useLab()
  const { frame, run } = state
  const { selection, spanUs } = useView()
  const asked = useRequestedChain()
  const atUs = useMoment(player)
  const { nodes, flights } = frame.cluster
  const { fromUs, untilUs } = windowAt(atUs, spanUs)
  const isClient = (id: string) => nodes.some((node) => node.id === id && node.glyph === 'client')
  const ids = nodes.map(({ id }) => id)
  return (
    <TimePane
      nodes={ids.filter((id) => !isClient(id))}
      clients={ids.filter(isClient)}
      lanes={frame.lanes}
      operations={frame.operations}
      truth={frame.truth}
      flights={flights}
      trails={frame.trails}
      holds={frame.transactions?.holds ?? frame.holds}
      records={frame.transactions?.records ?? []}
      clocks={state.seen === null ? frame.clocks : undefined}
      {...props}
      faultSpans={run.faultSpans}
      fromUs={fromUs}
      toUs={untilUs}
      atUs={atUs}
      selected={selection?.kind === 'node' ? selection.id : null}
      onSelect={(id) => view.set({ selection: { kind: 'node', id } })}
      onSeek={(us) => player.seek({ us })}
      isFutureHidden={isQuestionOpen(state)}
      chain={asked?.lines ?? []}
    />
  )
}
