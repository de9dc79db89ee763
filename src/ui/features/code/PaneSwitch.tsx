// Chooses what the side panel shows or, on a phone, the whole screen.

import type { Attempt, Pane } from './attempt.ts'

const TITLES: Readonly<Record<Pane, string>> = { task: 'Task', api: 'API', code: 'Code', cluster: 'Cluster' }

interface Props {
  readonly attempt: Attempt
  readonly panes: readonly Pane[]
  readonly shown: Pane
}

export function PaneSwitch({ attempt, panes, shown }: Props) {
  return (
    <fieldset className="code-switch" aria-label="Show">
      {panes.map((pane) => (
        <button
          key={pane}
          type="button"
          className="btn"
          aria-pressed={pane === shown}
          onClick={() => attempt.store.set({ pane })}
        >
          {TITLES[pane]}
        </button>
      ))}
    </fieldset>
  )
}
