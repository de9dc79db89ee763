// The contents of one node on the stage: a card with its state, or a client's figure and caption.

import { memo } from 'react'
import type { NodePicture } from '../../../kit/pictures/picture.ts'
import { type Density, describeTags, groupParts, isPlainClient } from './cardSize.ts'
import { CompactPart, Counter, Part, Timer } from './Parts.tsx'

interface Props {
  readonly node: NodePicture
  readonly density: Density
}

/** Memoized by content, because every frame consists of new objects even though most cards are unchanged. */
export const CardContents = memo(
  function CardContents({ node, density }: Props) {
    if (density === 'tiny') return <Tiny node={node} />
    return (
      <>
        <Tags node={node} />
        {isPlainClient(node) ? (
          <Client node={node} />
        ) : density === 'full' ? (
          <Full node={node} />
        ) : (
          <Compact node={node} />
        )}
      </>
    )
  },
  (a, b) => a.density === b.density && JSON.stringify(a.node) === JSON.stringify(b.node),
)

type NodeProps = Pick<Props, 'node'>

function Name({ node }: NodeProps) {
  const role =
    node.status === 'crashed' ? 'crashed' : (node.role ?? (node.glyph === 'client' ? 'client' : node.caption))
  return (
    <>
      <b className="card-name">{node.label ?? node.id}</b>
      <span className="card-role">{role}</span>
    </>
  )
}

function Status({ node }: NodeProps) {
  const text = node.glyph === 'client' ? [node.caption, node.detail].filter(Boolean).join('; ') : node.detail
  return (
    <p className="card-status" data-broken={node.isBroken || undefined}>
      {text === 'client' ? null : text}
    </p>
  )
}

function Full({ node }: NodeProps) {
  return (
    <>
      <div className="card-head">
        <Name node={node} />
        {node.headline && <Counter {...node.headline} />}
      </div>
      {groupParts(node.parts ?? []).map((group, i) => (
        <div key={i} className="card-line">
          {group.map((part) => (
            <Part key={part.title} part={part} />
          ))}
        </div>
      ))}
      <Status node={node} />
    </>
  )
}

function Compact({ node }: NodeProps) {
  const [first, ...others] = node.parts ?? []
  const timer = others.find((part) => part.kind === 'timer')
  return (
    <>
      <div className="card-head">
        <Name node={node} />
      </div>
      <div className="card-line">{first && <CompactPart part={first} />}</div>
      <div className="card-line">
        {node.headline && <Counter {...node.headline} />}
        {timer && <Timer {...timer} isBare />}
      </div>
      <Status node={node} />
    </>
  )
}

/** The roles that show their letter even on the smallest card size. */
const LETTERED: readonly NodePicture['glyph'][] = ['leader', 'candidate']

function Tiny({ node }: NodeProps) {
  return (
    <>
      <b className="card-name">{node.label ?? node.id}</b>
      <span className="card-role">
        {node.status === 'up'
          ? `${LETTERED.includes(node.glyph) ? node.letter : ''} ${node.value ?? ''}`
          : node.status}
      </span>
    </>
  )
}

function Client({ node }: NodeProps) {
  return (
    <>
      <svg className="card-figure" viewBox="0 0 44 38" aria-hidden="true">
        <path d="M22 2L42 36H2z" />
      </svg>
      <b className="card-name">{node.label ?? node.id}</b>
      <Status node={node} />
    </>
  )
}

function Tags({ node }: NodeProps) {
  const { faults, discarded } = describeTags(node)
  if (faults + discarded === '') return null
  return (
    <span className="card-tags">
      {faults !== '' && <span className="card-fault">{faults}</span>}
      {discarded !== '' && <span className="card-discarded">{`discarded ${discarded}`}</span>}
    </span>
  )
}
