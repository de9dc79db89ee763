// For a scheme without a ring: each named key with the nodes that hold it, and the owner that it had before.

import type { RingPicture } from '../../../kit/pictures/picture.ts'
import { listDots } from './holdings.ts'
import { colorOf } from './nodeColor.ts'
import { isRebalance } from './quietGeometry.ts'

export function KeyList({ picture }: { readonly picture: RingPicture }) {
  const { keys, nodes, lookup } = picture
  return (
    <ul className="key-list" aria-label="Where each key is">
      {keys.map((key, i) => {
        const dots = listDots(key)
        const before = isRebalance(picture) ? key.ownersBefore[0] : undefined
        const hasLeft = before !== undefined && dots.every(({ node }) => node !== before)
        return (
          <li key={key.key} data-fault={key.fault} data-lit={i === lookup?.key || undefined}>
            <span>{key.key}</span>
            {hasLeft && <small>{`${nodes[before]!.id}→`}</small>}
            {dots.map(({ node, isHeld }) => (
              <b key={node} data-absent={!isHeld || undefined} {...colorOf(picture, node)}>
                {nodes[node]!.id}
              </b>
            ))}
          </li>
        )
      })}
    </ul>
  )
}
