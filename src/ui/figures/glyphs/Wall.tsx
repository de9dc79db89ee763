// A network partition drawn as a hatched wall along the x axis, from 0 to `length`.

import { useHatch } from './Hatch.tsx'

export function Wall({
  length,
  thickness = 10,
  faces = true,
}: {
  readonly length: number
  readonly thickness?: number
  readonly faces?: boolean
}) {
  const half = thickness / 2
  return (
    <>
      <rect y={-half} width={length} height={thickness} className="wall-ground" />
      <rect y={-half} width={length} height={thickness} fill={useHatch()} />
      {faces && (
        <path
          d={`M0 ${-half}H${length}M0 ${half}H${length}`}
          className={thickness < 8 ? 'wall-face thin' : 'wall-face'}
        />
      )}
    </>
  )
}

/**
 * A one-way partition: a line with teeth on the side whose messages are blocked. If `towards` is 1, the teeth are on
 * the +y side.
 */
export function OneWayWall({ length, towards }: { readonly length: number; readonly towards: 1 | -1 }) {
  const pitch = 12
  const count = Math.max(1, Math.floor(length / pitch))
  const start = (length - (count - 1) * pitch) / 2
  return (
    <>
      <path d={`M0 0H${length}`} className="wall-face" />
      {Array.from({ length: count }, (_, i) => (
        <path key={i} d={`M${start + i * pitch} 0l-5 ${8 * towards}h10Z`} className="tooth" />
      ))}
    </>
  )
}
