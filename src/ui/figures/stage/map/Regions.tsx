// Regions as they are drawn on the board and on the stage: lines under the nodes, and words over them.

import type { CSSProperties, ReactNode } from 'react'
import { type Box, pathOf } from '../../shared/geometry.ts'
import type { Arrangement } from './arrange.ts'
import { type Dimension, dimensionPath } from './dimensions.ts'
import { outlineOf } from './loops.ts'
import './map.css'

export function RegionLines({ arranged: { loops, dimensions } }: { readonly arranged: Arrangement }) {
  return (
    <svg className="map-lines" aria-hidden="true">
      {loops.map((loop) => (
        <path key={loop.region} className="map-loop" d={pathOf(...outlineOf(loop.corners))} />
      ))}
      {dimensions.map(
        ({ between, drawn }) => drawn && <path key={between.join()} d={dimensionPath(drawn.line)} />,
      )}
    </svg>
  )
}

interface RegionWordsProps {
  readonly arranged: Arrangement
  readonly name: (region: string) => ReactNode
  readonly distance: (dimension: Dimension) => ReactNode
}

export function RegionWords({ arranged: { loops, dimensions }, name, distance }: RegionWordsProps) {
  const listed = dimensions.filter(({ drawn }) => drawn === null)
  return (
    <>
      {loops.map((loop) => (
        <div key={loop.region} className="map-name" style={styleAt(loop.name)}>
          {name(loop.region)}
        </div>
      ))}
      {dimensions.map(
        (each) =>
          each.drawn && (
            <div key={each.between.join()} className="map-distance" style={styleAt(each.drawn.label)}>
              <span className="vh">{each.between.join(' to ')}</span>
              {distance(each)}
            </div>
          ),
      )}
      {listed.length > 0 && (
        <ul className="map-list" aria-label="More distances" tabIndex={listed.length > 1 ? 0 : undefined}>
          {listed.map((each) => (
            <li key={each.between.join()}>
              <span className="quiet">{each.between.join(' to ')}</span>
              {distance(each)}
            </li>
          ))}
        </ul>
      )}
    </>
  )
}

export function styleAt({ x, y, w, h }: Box): CSSProperties {
  return { left: x, top: y, width: w, height: h }
}
