// The node names to the left of the diagram's lanes. Pressing a name selects the node, as on the stage.

import type { CSSProperties } from 'react'
import type { DiagramGeometry } from '../../figures/diagram/geometry.ts'
import { useView, useWorkspace } from '../../state/workspace.ts'

/** Maximum height of a name button, larger on touch screens. Buttons shrink if the lanes are closer together. */
const MAX_NAME_HEIGHT_PX = matchMedia('(pointer: coarse)').matches ? 44 : 28

export function DiagramNames({ geometry }: { geometry: DiagramGeometry }) {
  const { view } = useWorkspace()
  const { selection } = useView()
  return (
    <ul className="diagram-names" aria-label="Lanes">
      {geometry.layout.lanes.map(({ id, isClient, y, pitch }) => {
        const isSelected = selection?.kind === 'node' && selection.id === id
        return (
          <li
            key={id}
            style={{ top: y, '--lane-h': `${Math.min(MAX_NAME_HEIGHT_PX, pitch)}px` } as CSSProperties}
          >
            <button
              type="button"
              data-client={isClient || undefined}
              aria-pressed={isSelected}
              onClick={() => view.set({ selection: isSelected ? null : { kind: 'node', id } })}
              onContextMenu={(event) => {
                event.preventDefault()
                const target = { kind: 'node', id } as const
                view.set({ selection: target, menu: { target, x: event.clientX, y: event.clientY } })
              }}
            >
              {id}
            </button>
          </li>
        )
      })}
    </ul>
  )
}
