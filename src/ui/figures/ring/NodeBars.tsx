// With too many keys to name, bars compare the nodes: how many keys each owns, and how many requests it served lately.

import type { RingPicture } from '../../../kit/pictures/picture.ts'
import { colorOf } from './nodeColor.ts'

export function NodeBars({ picture }: { readonly picture: RingPicture }) {
  const { nodes, keys, keyBytes } = picture
  const maxOf = (measure: 'keys' | 'load') => Math.max(1, ...nodes.map((node) => node[measure]))
  const countHeld = (node: number) =>
    keys.filter(({ owners, held }) => owners[0] === node && held.includes(node)).length
  return (
    <table className="node-bars">
      <thead>
        <tr>
          <td />
          <th scope="col">{keyBytes === null ? 'Keys owned' : 'Primary keys'}</th>
          <th scope="col">Recent requests</th>
        </tr>
      </thead>
      <tbody>
        {nodes.map(
          ({ id, isMember, keys: owned, load }, i) =>
            isMember && (
              <tr key={id} {...colorOf(picture, i)}>
                <th scope="row">{id}</th>
                <Bar value={owned} filled={countHeld(i)} max={maxOf('keys')} />
                <Bar value={load} filled={load} max={maxOf('load')} />
              </tr>
            ),
        )}
      </tbody>
    </table>
  )
}

interface BarProps {
  readonly value: number
  /** The rest of the bar is hollow: keys that the node owns but does not hold. */
  readonly filled: number
  readonly max: number
}

function Bar({ value, filled, max }: BarProps) {
  return (
    <td>
      <span
        style={{
          width: `calc((100% - 6ch) * ${value / max})`,
          backgroundSize: `${(100 * filled) / (value || 1)}%`,
        }}
      />
      {filled < value ? `${filled}/${value}` : value}
    </td>
  )
}
