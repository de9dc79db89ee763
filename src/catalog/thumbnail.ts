// The format of lesson thumbnails, which `dev/thumbnails` generates from real runs. Coordinates are pixels. Elements
// that occur many times are stored as tuples, to keep the download small.

import type { Glyph, Hue, LanePicture, Mark, NodePicture } from '../kit/pictures/picture.ts'
import type { HoldPicture } from '../kit/pictures/transactionsPicture.ts'

export const THUMB = { width: 300, height: 132 } as const
export const NODE_RADIUS = 15
export const LANES = { left: 56, right: 292 } as const
export const FLOW_SIZES = {
  users: { w: 30, h: 30 },
  balancer: { w: 8, h: 56 },
  service: { w: 42, h: 26 },
  store: { w: 42, h: 26 },
} as const

export type Still = ClusterStill | LogsStill | LanesStill | RingStill | FlowStill

export type StillNode = readonly [
  x: number,
  y: number,
  glyph: Glyph,
  letter: string,
  hue: Hue,
  status?: NodePicture['status'],
]
export type StillMessage = readonly [
  x1: number,
  y1: number,
  x2: number,
  y2: number,
  mark: Mark | 'lost',
  hue: Hue,
]
export type StillCell = readonly [text: string, hue: Hue, isCommitted: boolean]
export type StillSpan<Style> = readonly [x1: number, x2: number, y: number, style: Style, hue: Hue]

export interface StillNote {
  readonly x: number
  readonly y: number
  readonly text: string
  readonly hue: Hue
}

export interface ClusterStill {
  readonly kind: 'cluster'
  readonly nodes: readonly StillNode[]
  /** The x coordinate of a network partition. */
  readonly wall?: number | undefined
  readonly messages: readonly StillMessage[]
  readonly notes: readonly StillNote[]
}

export interface LogsStill {
  readonly kind: 'logs'
  readonly rows: readonly { readonly name: string; readonly cells: readonly (StillCell | null)[] }[]
}

export interface LanesStill {
  readonly kind: 'lanes'
  readonly names: readonly (readonly [y: number, name: string])[]
  readonly lanes: readonly StillSpan<LanePicture['style']>[]
  readonly holds: readonly StillSpan<HoldPicture['style']>[]
  readonly messages: readonly StillMessage[]
  readonly notes?: readonly StillNote[]
}

/** Positions are fractions of the circle, clockwise from the top. */
export interface RingStill {
  readonly kind: 'ring'
  readonly arcs: readonly (readonly [until: number, hue: Hue, isDead: boolean])[]
  readonly keys: readonly (readonly [at: number, hue: Hue])[]
  readonly bars: readonly {
    readonly name: string
    readonly share: number
    readonly hue: Hue
    readonly isDead: boolean
  }[]
}

export interface FlowStill {
  readonly kind: 'flow'
  readonly boxes: readonly StillBox[]
  readonly streams: readonly StillStream[]
  readonly notes: readonly StillNote[]
}

export interface StillBox {
  readonly x: number
  readonly y: number
  readonly form: 'users' | 'balancer' | 'service' | 'store'
  /** One letter per queued request: f for a first attempt, s for a retry. The last letter is the head of the queue. */
  readonly waits?: string
  /** One letter per worker: b for busy, i for idle. */
  readonly workers?: string
  readonly isDown?: true | undefined
}

export interface StillStream {
  /** `from` and `to` are indexes into `boxes`. */
  readonly from: number
  readonly to: number
  readonly px: number
  /** How much of the stream's width (`px`) represents retries. */
  readonly againPx?: number | undefined
  /** Set if no request gets a reply in time. */
  readonly isFailing?: true | undefined
  readonly isOpen?: true | undefined
}
