// A scenario's thumbnail. It is decorative and hidden from screen readers, because a title accompanies it.

import { THUMBNAILS } from '../../../catalog/coreThumbnails.generated.ts'
import { type Still, THUMB } from '../../../catalog/thumbnail.ts'
import { lazyValue } from '../../base/lazy.ts'
import { Hatched } from '../glyphs/Hatch.tsx'
import { ClusterStill } from './ClusterStill.tsx'
import { FlowStill } from './FlowStill.tsx'
import { LanesStill } from './LanesStill.tsx'
import { LogsStill } from './LogsStill.tsx'
import { RingStill } from './RingStill.tsx'

/**
 * Thumbnails of non-core lessons are a separate download, because those lessons are shown as cards only in search
 * results.
 */
const useMoreThumbnails = lazyValue(
  async () => (await import('../../../catalog/moreThumbnails.generated.ts')).THUMBNAILS,
)

export function Thumb({ scenario }: { readonly scenario: string }) {
  const still = THUMBNAILS[scenario]
  return still === undefined ? <LazyThumb scenario={scenario} /> : <Drawing still={still} />
}

function LazyThumb({ scenario }: { readonly scenario: string }) {
  return <Drawing still={useMoreThumbnails()?.[scenario]} />
}

/** Draws the thumbnail. Without `still`, draws an empty frame so that the layout does not shift. */
function Drawing({ still }: { readonly still: Still | undefined }) {
  return (
    <svg
      className="fig still"
      viewBox={`0 0 ${THUMB.width} ${THUMB.height}`}
      width={THUMB.width}
      height={THUMB.height}
      aria-hidden="true"
    >
      <Hatched>
        {still?.kind === 'cluster' && <ClusterStill still={still} />}
        {still?.kind === 'logs' && <LogsStill still={still} />}
        {still?.kind === 'ring' && <RingStill still={still} />}
        {still?.kind === 'flow' && <FlowStill still={still} />}
        {still?.kind === 'lanes' && <LanesStill still={still} />}
      </Hatched>
    </svg>
  )
}
