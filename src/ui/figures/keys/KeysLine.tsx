// Lists the keys on which nodes disagree, with each value and the nodes that have it.

import { byDisagreement, isAgreed } from '../../../kit/pictures/agreement.ts'
import type { KeyPicture } from '../../../kit/pictures/picture.ts'
import './keysLine.css'

/** The maximum number of keys listed. The rest are only counted; the cluster outline lists them all. */
const MAX_LISTED_KEYS = 2

export function KeysLine({ keys }: { readonly keys: readonly KeyPicture[] }) {
  const open = byDisagreement(keys).filter((key) => !isAgreed(key))
  const rest = open.length - MAX_LISTED_KEYS
  return (
    <section className="keys-line" aria-label="Keys that nodes differ on">
      {open.length === 0 && <p>{keys.length > 1 ? 'All nodes agree on every key.' : 'All nodes agree.'}</p>}
      {open.slice(0, MAX_LISTED_KEYS).map((key) => (
        <p key={key.key}>
          <strong>{key.key}</strong> {key.isApart ? 'is in conflict:' : 'differs:'}
          {key.shows.map(({ text, hue, nodes, isBehind }) => (
            <span key={text + nodes[0]} data-hue={hue ?? undefined} className="keys-shown">
              <span className="data">{text}</span> at {nodes.join(', ')}
              {isBehind && ', behind'}
            </span>
          ))}
        </p>
      ))}
      {rest > 0 && (
        <p>
          and {rest} more {rest === 1 ? 'key' : 'keys'}
        </p>
      )}
    </section>
  )
}
