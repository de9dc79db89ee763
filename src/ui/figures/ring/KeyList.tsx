// Lists the keys by name. Each key is shown with the nodes that store it, and with the nodes that owned it before the
// latest placement change.

import type { RingKeyPicture, RingPicture } from '../../../kit/pictures/ringPicture.ts'
import { useSubjectMarker } from '../shared/subject.ts'
import { hasNewPrimary, listDots } from './holdings.ts'
import { listsReplicas } from './namedKeys.ts'
import { colorOf } from './nodeColor.ts'
import { type OnPress, pressable } from './pressable.ts'
import { isRebalance } from './ringGeometry.ts'

interface Props {
  readonly picture: RingPicture
  readonly keys: readonly RingKeyPicture[]
  readonly onPress?: OnPress
}

export function KeyList({ picture, keys, onPress }: Props) {
  return (
    <ul className="key-list" data-dense={listsReplicas(picture) || undefined} aria-label="Where each key is">
      {keys.map((key) => (
        <KeyRow key={key.key} picture={picture} entry={key} onPress={onPress} />
      ))}
    </ul>
  )
}

function KeyRow({ picture, entry, onPress }: Omit<Props, 'keys'> & { readonly entry: RingKeyPicture }) {
  const mark = useSubjectMarker()
  const { keys, nodes, lookup } = picture
  const { owners, ownersBefore, held } = entry
  const before = isRebalance(picture) && owners.join() !== ownersBefore.join() ? ownersBefore : []
  const others = listDots(entry).flatMap(({ node }) => (before.includes(node) ? [] : [node]))
  const names = before.map((node) => nodes[node]!.id)
  return (
    <li
      {...mark(`ring/${entry.key}`)}
      data-fault={entry.fault}
      data-lit={entry === keys[lookup?.key ?? -1] || undefined}
    >
      <span data-changed={hasNewPrimary(picture, entry) || undefined}>{entry.key}</span>
      {names.length > 0 && <small>{`${names.join(names.every((id) => id.length === 1) ? '' : ' ')}→`}</small>}
      {[...new Set([...owners, ...others])].map((node) => (
        <b
          key={node}
          data-absent={!held.includes(node) || undefined}
          {...colorOf(picture, node)}
          {...pressable(nodes[node]!.id, onPress)}
        >
          {nodes[node]!.id}
        </b>
      ))}
    </li>
  )
}
