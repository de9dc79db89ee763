// The main visualization for a single database: its sessions and row versions.

import { Database } from '../../figures/database/Database.tsx'
import type { FigureProps } from './figureProps.ts'

export function DatabaseStage({ frame: { database, cluster }, handlers, selected }: FigureProps) {
  if (handlers?.onSelect === undefined)
    return <Database picture={database!} cluster={cluster} isCompact={handlers === null} />
  const { onSelect, onMenu } = handlers
  return (
    <Database
      picture={database!}
      cluster={cluster}
      selected={selected?.kind === 'node' ? selected.id : null}
      onPress={(id, place) => (onMenu ?? onSelect)({ kind: 'node', id }, place)}
    />
  )
}
