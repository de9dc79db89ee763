// Where no ring names the keys: each named key with the nodes that hold it, and the owner that it had before.

import type { RingKeyPicture, RingPicture } from '../../../kit/pictures/picture.ts'
import { listDots } from './holdings.ts'
import { listsReplicas } from './namedKeys.ts'
import { colorOf } from './nodeColor.ts'
import { isRebalance } from './quietGeometry.ts'

/** The former primary, once every new owner has the key. Until then, it is listed as a holder. */
function findFormerOwner({ owners, ownersBefore: [before], held }: RingKeyPicture): number | undefined {
  const hasArrived = owners.every((node) => held.includes(node))
  return hasArrived && before !== undefined && !owners.includes(before) ? before : undefined
}

export function KeyList({ picture }: { readonly picture: RingPicture }) {
  const { keys, nodes, lookup } = picture
  const isDense = listsReplicas(picture)
  return (
    <ul className="key-list" data-dense={isDense || undefined} aria-label="Where each key is">
      {keys.map((key, i) => {
        const before = isRebalance(picture) && !isDense ? findFormerOwner(key) : undefined
        const dots = listDots(key).filter(({ node }) => node !== before)
        return (
          <li key={key.key} data-fault={key.fault} data-lit={i === lookup?.key || undefined}>
            <span>{key.key}</span>
            {before !== undefined && <small>{`${nodes[before]!.id}→`}</small>}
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
