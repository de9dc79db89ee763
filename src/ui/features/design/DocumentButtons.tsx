// The buttons that open another design.

import { FilePlus2, FileUp } from 'lucide-react'
import { DESIGN_SCENARIO, stockLink } from '../../../document/links/stockLink.ts'
import { openImport } from '../../actions/openImport.ts'
import { useLabPart } from '../../state/workspace.ts'
import { Examples } from './Examples.tsx'

export function DocumentButtons() {
  const isCandidate = useLabPart((state) => state.isHanded)
  return (
    <div className="design-documents">
      {!isCandidate && (
        <a className="btn" aria-label="New design" href={stockLink(DESIGN_SCENARIO)}>
          <FilePlus2 size={18} aria-hidden /> <span>New</span>
        </a>
      )}
      <Examples />
      <button type="button" className="btn" aria-label="Import" onClick={() => openImport()}>
        <FileUp size={18} aria-hidden /> <span>Import</span>
      </button>
    </div>
  )
}
