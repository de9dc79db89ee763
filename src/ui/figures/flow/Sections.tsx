// The contents of a server's card: its rate limiter, queue and workers, threads, and cached or stored values.

import type { BoxPicture, BoxSection } from '../../../kit/pictures/flowPicture.ts'
import { formatCount } from '../shared/time.ts'
import { CacheEntries } from './CacheEntries.tsx'
import { describeSample } from './labels.ts'
import { Lines, Meter } from './Server.tsx'
import { useScene } from './scene.ts'
import { type Detail, SECTION_PX, TRAY_PX } from './shapes.ts'
import { Tray, Work } from './Work.tsx'

interface Props {
  readonly box: BoxPicture
  readonly detail: Detail
  readonly width: number
}

/** A larger pool or quota is drawn to scale with this many cells. */
const MAX_CELLS = 40
const CONTENTS = {
  limiter: Limiter,
  work: Serving,
  threads: Threads,
  entries: Entries,
  fetching: Fetching,
  backup: Backup,
}
const SUBJECTS = {
  limiter: 'limiter',
  work: null,
  threads: 'workers',
  entries: 'entries',
  fetching: 'queue',
  backup: null,
}

export function Sections({ sections, ...props }: Props & { readonly sections: readonly BoxSection[] }) {
  const { mark } = useScene()
  return sections.map((section) => {
    const [Content, subject] = [CONTENTS[section], SUBJECTS[section]]
    return (
      <div
        key={section}
        className="flow-section"
        data-section={section}
        style={{ width: props.width, height: SECTION_PX[props.detail][section] }}
      >
        <div {...(subject && mark(`${props.box.node}/${subject}`))}>
          <Content {...props} />
        </div>
      </div>
    )
  })
}

function Serving({ box, detail, width }: Props) {
  return <Work box={box} width={width} height={TRAY_PX[detail]} hasCaptions={detail !== 'small'} />
}

function Cells({
  of,
  used,
  blocked = 0,
  limit = 0,
}: {
  readonly of: number
  readonly used: number
  readonly blocked?: number
  /** Draws a wall after this many. */
  readonly limit?: number
}) {
  const length = Math.min(MAX_CELLS, of)
  const stateAt = (index: number) => (index < blocked ? 'blocked' : index < used ? 'used' : undefined)
  return (
    <span className="flow-cells">
      {Array.from({ length }, (_, i) => (
        <i
          key={i}
          data-state={stateAt((i * of) / length)}
          data-wall={i + 1 === Math.ceil((limit * length) / of) || undefined}
        />
      ))}
    </span>
  )
}

function Limiter({ box: { bucket }, detail }: Props) {
  if (bucket === null) return null
  const parts = detail === 'small' || !bucket.note ? [bucket.says] : [bucket.says, bucket.note]
  return (
    <>
      <Cells of={bucket.of} used={bucket.level} />
      <Lines lines={detail === 'large' ? [`Rate limit: ${parts.join(', ')}`] : parts} />
    </>
  )
}

/** Singles out the dependency that has a bulkhead, unless another holds more threads than the bulkhead allows. */
function Threads({ box: { threads }, detail }: Props) {
  const { components } = useScene()
  if (threads === undefined) return null
  const { used, of, blocked, bulkhead } = threads
  const capped = bulkhead && {
    on: bulkhead.on,
    count: blocked.find(({ on }) => on === bulkhead.on)?.count ?? 0,
  }
  const max = capped && (blocked[0]?.count ?? 0) <= bulkhead.size ? capped : blocked[0]
  const limit = bulkhead && max === capped ? bulkhead.size : 0
  const suffix =
    limit === 0 || detail === 'small'
      ? ''
      : detail === 'large'
        ? `, bulkhead of ${limit}`
        : `, limit ${limit}`
  const title = components.find(({ name }) => name === max?.on)?.title ?? max?.on
  return (
    <>
      <Cells of={of} used={used} blocked={max?.count ?? 0} limit={limit} />
      {(detail !== 'small' || !max) && <Lines lines={[`${used} of ${of} threads in use`]} />}
      {max && <span className="flow-line flow-blocked">{`${max.count} blocked on ${title}${suffix}`}</span>}
    </>
  )
}

function Entries({ box, detail, width }: Props) {
  return <CacheEntries boxes={[box]} widthPx={width} isLarge={detail !== 'small'} />
}

function Backup({ box: { node, backup } }: Props) {
  const { mark } = useScene()
  if (backup === undefined) return null
  return (
    <div className="flow-backup">
      {(['snapshot', 'archive'] as const).map((part) => (
        <div key={part} {...mark(`${node}/${part}`)}>
          <Lines lines={[backup[part]]} />
        </div>
      ))}
      <div {...mark(`${node}/restore`)}>
        <Meter share={backup.restore?.progress ?? 0} />
        <Lines lines={backup.restore?.lines ?? ['No restore running']} />
      </div>
    </div>
  )
}

function Fetching({ box: { fetching }, detail, width }: Props) {
  if (fetching === undefined) return null
  const parts = [`${formatCount(fetching.count)} awaiting a reply`, ...describeSample(fetching)]
  return (
    <>
      <Tray line={fetching} width={width} height={detail === 'small' ? 14 : 34} />
      {detail !== 'small' && <Lines lines={[parts.join(', ')]} />}
    </>
  )
}
