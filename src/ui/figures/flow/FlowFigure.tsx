// Renders a design at one moment, for lessons, the sandbox and Inspect. React Flow provides the viewport. Selection and
// keyboard handling are shared with the other stages.

import { Position, ReactFlow, ViewportPortal } from '@xyflow/react'
import { memo, type ReactNode, type RefObject, useId, useMemo, useRef } from 'react'
import type { FlowPicture } from '../../../kit/pictures/flowPicture.ts'
import type { ClusterPicture } from '../../../kit/pictures/picture.ts'
import { type StageItem, stageItemKey } from '../../base/selectable.ts'
import { Hatched } from '../glyphs/Hatch.tsx'
import { boxAt, centre, type Size } from '../shared/geometry.ts'
import { SIZES, useSizes } from '../shared/sizes.ts'
import { useSubjectMarker } from '../shared/subject.ts'
import { useBox } from '../shared/useBox.ts'
import { findNetworkFault } from '../stage/scene.ts'
import { type GestureHandlers, type ThingProps, useStageGestures } from '../stage/useStageGestures.ts'
import { CallEdge, type CallEdgeType } from './CallEdge.tsx'
import { ComponentNode, type ComponentNodeType } from './ComponentNode.tsx'
import { FaultMarks } from './FaultMarks.tsx'
import { FlightHead, type FlightView } from './FlightHead.tsx'
import { type FaultMark, markFaults } from './faults.ts'
import { buildGraph } from './graph.ts'
import { type Layout, layOut } from './layout.ts'
import { chooseSample, thinSample } from './pace.ts'
import { placeAt } from './Server.tsx'
import { ServerCard } from './ServerCard.tsx'
import { MotionContext, type Scene, SceneContext, TrafficContext } from './scene.ts'
import { findPort } from './shapes.ts'
import { listRunStops } from './stops.ts'
import { SampleNote, Traffic } from './Traffic.tsx'
import { MAX_ZOOM, useViewport } from './useViewport.ts'
import { buildViews, placeFlights, type Views } from './views.ts'
import { ZoomButtons } from './ZoomButtons.tsx'
import '@xyflow/react/base.css'
import './flow.css'
import './overlays.css'
import './sections.css'
import './wires.css'

export interface FlowFigureProps extends GestureHandlers {
  readonly flow: FlowPicture
  readonly cluster: ClusterPicture
  readonly atUs: number
  /** Simulated microseconds per real second. */
  readonly usPerSecond: number
  readonly isPlaying?: boolean
  /** If true, the wires show a sample of recent traffic. Otherwise they show each message at its exact position. */
  readonly isSampled: boolean
  /** The maximum zoom used when fitting the figure to its container. */
  readonly maxZoom?: number
  readonly selected?: StageItem | null
  /** A caption shown in a corner of the figure. */
  readonly caption?: ReactNode
}

const SLIDE_S = 0.2
/** A narrower figure has no room on its wires for a dense sample. */
const SHORT_WIRES_PX = 760
/** Below this zoom the text is hard to read, so the user is allowed to zoom in. */
const SMALL_ZOOM = 0.7
const NODE_TYPES = { component: ComponentNode }
const EDGE_TYPES = { call: CallEdge }
/** React Flow's wrapper elements are not interactive, so screen readers should skip them. */
const UNLABELED = {
  ariaRole: 'none',
  domAttributes: { 'aria-roledescription': undefined, 'aria-label': undefined },
} as const

export function FlowFigure(props: FlowFigureProps) {
  const box = useRef<HTMLDivElement>(null)
  const room = useBox(box)
  const { flow, atUs, usPerSecond, isPlaying, isSampled, caption } = props
  const slideUs = isPlaying ? usPerSecond * SLIDE_S : 0
  const motion = useMemo(() => ({ atUs, slideUs }), [atUs, slideUs])
  const chosen = isSampled ? chooseSample(flow.traffic ?? [], usPerSecond) : undefined
  const sample = chosen && room.width < SHORT_WIRES_PX ? thinSample(chosen) : chosen
  return (
    <div ref={box} className="figure-box stage flow">
      <MotionContext value={motion}>
        <TrafficContext value={sample ? { sample, slideUs, atUs } : null}>
          {room.width > 0 && room.height > 0 && (
            <Figure {...props} atUs={isSampled ? 0 : atUs} box={box} room={room} />
          )}
        </TrafficContext>
      </MotionContext>
      <div className="flow-foot">
        {caption}
        {sample && <SampleNote sample={sample} />}
      </div>
    </div>
  )
}

function useLayout({ flow, cluster, maxZoom = 1 }: FlowFigureProps, room: Size): Layout {
  const structure = useMemo(
    () => JSON.stringify(buildGraph(flow, cluster.map, cluster.nodes)),
    [flow, cluster],
  )
  const scale = Math.max(maxZoom, useSizes().small / SIZES.small)
  return useMemo(() => layOut(JSON.parse(structure), room, scale), [structure, room, scale])
}

/**
 * Returns the link fault marks, recomputed only when the faults or the layout change. A network-wide fault is omitted,
 * because a single note below the figure describes it.
 */
function useFaults(
  layout: Layout,
  { links, databases }: Views,
  cluster: ClusterPicture,
  room: Size,
): FaultMark[] {
  const isEverywhere = findNetworkFault(cluster) !== null
  const own = isEverywhere
    ? links.filter(({ cut }) => cut !== 'none').map((link) => ({ ...link, disturbed: null }))
    : links
  const key =
    own.length === 0
      ? ''
      : JSON.stringify([own, databases.map(({ shards }) => shards.flat().map(({ kind }) => kind))])
  return useMemo(() => {
    const area = boxAt(centre(layout.bounds), room.width / layout.zoom, room.height / layout.zoom)
    return markFaults(layout, own, databases, area)
  }, [layout, room, key])
}

/** Memoized, so that only the moving parts re-render between two lab frames. */
const Figure = memo(function Figure(
  props: FlowFigureProps & { box: RefObject<HTMLElement | null>; room: Size },
) {
  const { box, room, flow, cluster, atUs, isSampled, selected, onSelect } = props
  const layout = useLayout(props, room)
  const mark = useSubjectMarker()
  const port = useViewport(layout, room)
  const views = useMemo(() => buildViews(layout, flow, cluster), [layout, flow, cluster])
  const faults = useFaults(layout, views, cluster, room)
  const selectedNode = selected?.kind === 'node' && cluster.nodes.find(({ id }) => id === selected.id)
  const flights = isSampled ? [] : placeFlights(layout, cluster.flights, atUs)
  const stops = listRunStops(layout, views.databases)
  for (const { flight, at } of flights)
    stops.push({ key: `message ${flight.id}`, thing: { kind: 'message', id: flight.id }, at })
  const handsOf = useStageGestures(box, stops, props)
  const selectedKey = selected ? stageItemKey(selected) : null
  const places = new Map(stops.map(({ key, at }) => [key, at]))
  const press: Scene['press'] = (key, describe) =>
    places.has(key) && onSelect
      ? { role: 'button', 'aria-label': describe(), 'aria-pressed': key === selectedKey, ...handsOf(key) }
      : {}
  const scene = {
    ...views,
    components: layout.components,
    isVertical: layout.isVertical,
    isExpanded: layout.isExpanded,
    mark,
    selectedKey,
    press,
  }
  return (
    // biome-ignore lint/a11y/noStaticElementInteractions: it only hears what bubbles up from the figure
    // biome-ignore lint/a11y/useKeyWithClickEvents: Escape also clears the selection
    <div
      className="flow-surface"
      data-vertical={layout.isVertical || undefined}
      data-compact={!layout.isExpanded || undefined}
      data-fixed
      onClick={({ target }) => (target as Element).matches('.react-flow__pane') && onSelect?.(null)}
      onFocus={({ target }) => {
        const at = places.get(target.dataset.key ?? '')
        if (at && target.matches(':focus-visible')) port.reveal(at)
      }}
    >
      <SceneContext value={scene}>
        <Canvas layout={layout} port={port} isLive={Boolean(onSelect)} />
      </SceneContext>
      <Traffic layout={layout} viewport={port.viewport} />
      {faults.length > 0 && <Faults faults={faults} port={port} />}
      {flights.length > 0 && (
        <Flights flights={flights} port={port} handsOf={handsOf} selectedKey={selectedKey} />
      )}
      {selectedNode && (
        <ServerCard
          node={selectedNode}
          layout={layout}
          viewport={port.viewport}
          room={room}
          onClose={() => onSelect?.(null)}
        />
      )}
      {onSelect && port.isMoved && <ZoomButtons port={port} />}
    </div>
  )
})

type Port = ReturnType<typeof useViewport>

interface CanvasProps {
  readonly layout: Layout
  readonly port: Port
  readonly isLive: boolean
}

const Canvas = memo(function Canvas({ layout, port, isLive }: CanvasProps) {
  const { nodes, edges } = useMemo(() => toElements(layout), [layout])
  return (
    <ReactFlow
      id={useId()}
      nodes={nodes}
      edges={edges}
      nodeTypes={NODE_TYPES}
      edgeTypes={EDGE_TYPES}
      viewport={port.viewport}
      // Setting the viewport programmatically also fires `onMove`, but without a DOM event.
      onMove={(event, viewport) => event instanceof Event && port.move(viewport)}
      minZoom={Math.min(0.5, layout.zoom)}
      maxZoom={MAX_ZOOM}
      panOnDrag={false}
      zoomOnPinch={false}
      zoomOnScroll={isLive && layout.zoom < SMALL_ZOOM}
      preventScrolling={isLive && layout.zoom < SMALL_ZOOM}
      zoomOnDoubleClick={false}
      paneDragThreshold={4}
      nodesDraggable={false}
      nodesFocusable={false}
      edgesFocusable={false}
      elementsSelectable={false}
      disableKeyboardA11y
      deleteKeyCode={null}
      selectionKeyCode={null}
      multiSelectionKeyCode={null}
      panActivationKeyCode={null}
      zoomActivationKeyCode={null}
      proOptions={{ hideAttribution: true }}
      aria-label={`System: ${layout.components.map(({ title }) => title).join(', ')}`}
      aria-roledescription="diagram; arrow keys move between components; hold Shift to include connections and messages"
    >
      <ViewportPortal>
        {layout.regions.map((region) => (
          <div key={region.name} className="flow-region" style={placeAt(region)}>
            {region.name}
          </div>
        ))}
      </ViewportPortal>
    </ReactFlow>
  )
})

function toElements({ components, routes, isVertical }: Layout): {
  nodes: ComponentNodeType[]
  edges: CallEdgeType[]
} {
  return {
    nodes: components.map((component) => {
      const { name: id, x, y, w: width, h: height } = component
      // Known sizes and handles let React Flow draw the edges without measuring first.
      const handles = [
        {
          type: 'source' as const,
          position: isVertical ? Position.Bottom : Position.Right,
          ...findPort(component, isVertical, 1),
        },
        {
          type: 'target' as const,
          position: isVertical ? Position.Top : Position.Left,
          ...findPort(component, isVertical, 0),
        },
      ]
      return {
        id,
        type: 'component',
        position: { x, y },
        width,
        height,
        handles,
        data: {},
        ...UNLABELED,
      }
    }),
    edges: routes.map((route) => ({
      id: route.key,
      type: 'call',
      source: route.from,
      target: route.to,
      data: { route },
      ...UNLABELED,
    })),
  }
}

const Faults = memo(function Faults({
  faults,
  port: { viewport },
}: {
  readonly faults: readonly FaultMark[]
  readonly port: Port
}) {
  return (
    <svg
      className="fig flow-flights flow-faults"
      role="img"
      aria-label={`Link faults: ${faults.map(({ text }) => text).join('; ')}`}
    >
      <g transform={`translate(${viewport.x} ${viewport.y}) scale(${viewport.zoom})`}>
        <FaultMarks marks={faults} />
      </g>
    </svg>
  )
})

interface FlightsProps {
  readonly flights: readonly FlightView[]
  readonly port: Port
  readonly selectedKey: string | null
  readonly handsOf: (key: string) => ThingProps
}

function Flights({ flights, port: { viewport }, selectedKey, handsOf }: FlightsProps) {
  return (
    // biome-ignore lint/a11y/useSemanticElements: a drawing cannot be a <fieldset>
    <svg className="fig flow-flights" role="group" aria-label="Messages" aria-roledescription="diagram">
      <Hatched>
        <g transform={`translate(${viewport.x} ${viewport.y}) scale(${viewport.zoom})`}>
          {flights.map((view) => {
            const key = `message ${view.flight.id}`
            return <FlightHead key={key} view={view} hands={handsOf(key)} isSelected={key === selectedKey} />
          })}
        </g>
      </Hatched>
    </svg>
  )
}
