// The state to display: either the global state or one node's local view. Commands use the global state. Figures and
// panels use the displayed state, so that a local view reveals nothing that the node does not know.

import type { LabState } from '../../lab/session/state.ts'

const shown = new WeakMap<LabState, LabState>()

export function visibleStateOf(state: LabState): LabState {
  if (state.seen === null) return state
  const known = shown.get(state) ?? withLocalView(state, state.seen)
  shown.set(state, known)
  return known
}

function withLocalView(state: LabState, seen: NonNullable<LabState['seen']>): LabState {
  const { run } = state
  const { database: _, ...frame } = state.frame
  return {
    ...state,
    frame: {
      ...frame,
      ...seen.frame,
      now: null,
      faults: [],
      flow: null,
      ring: null,
      clientStatus: [],
      nodes: frame.nodes.filter(({ id }) => id === seen.node),
    },
    run: { ...run, landmarks: [], bands: [], faultSpans: [] },
    say: seen.says,
    compare: null,
  }
}
