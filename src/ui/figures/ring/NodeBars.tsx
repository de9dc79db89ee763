// Bars that compare nodes by keys owned and recent requests. Used when there are too many keys to name.

import type { RingPicture } from '../../../kit/pictures/ringPicture.ts'
import { colorOf } from './nodeColor.ts'

export function NodeBars({ picture }: { readonly picture: RingPicture }) {
  const { nodes, keys, keyBytes } = picture
  const maxOf = (measure: 'keys' | 'load') => Math.max(1, ...nodes.map((node) => node[measure]))
  const countHeld = (node: number) =>
    keys.filter(({ owners, held }) => owners[0] === node && held.includes(node)).length
  return (
    <ul className="node-bars">
      <li className="node-bars-head">
        <span />
        <span>{keyBytes === null ? 'Keys cached' : 'Primary keys'}</span>
        <span>Recent requests</span>
      </li>
      {nodes.map(
        ({ id, isMember, keys: owned, load }, i) =>
          isMember && (
            <li key={id} {...colorOf(picture, i)}>
              <b>{id}</b>
              <Bar value={owned} filled={countHeld(i)} max={maxOf('keys')} />
              <Bar value={load} filled={load} max={maxOf('load')} />
            </li>
          ),
      )}
    </ul>
  )
}

interface BarProps {
  readonly value: number
  /**
   * The length of the filled part of the bar. The hollow remainder represents keys that are assigned to the node but
   * not stored there.
   */
  readonly filled: number
  readonly max: number
}

function Bar({ value, filled, max }: BarProps) {
  return (
    <span className="node-bar">
      <i
        style={{
          width: `calc((100% - 6ch) * ${value / max})`,
          backgroundSize: `${(100 * filled) / (value || 1)}%`,
        }}
      />
      {filled < value ? `${filled}/${value}` : value}
    </span>
  )
}
