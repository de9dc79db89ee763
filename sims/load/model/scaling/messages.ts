// The messages between an autoscaler, its servers and their callers.

/** A request for a server's utilization. The server replies at once, without queueing the request or using a worker. */
interface Measure {
  readonly type: 'Measure'
  readonly round: number
}

export interface Measurement {
  readonly type: 'Measured'
  readonly round: number
  readonly isOn: boolean
  /** The total busy time of all workers up to `atUs`, on the server's clock. */
  readonly busyUs: number
  readonly atUs: number
  readonly workers: number
  /** If the servers are a sample, how many of the component's real ones are running. */
  readonly running?: number
}

interface Start {
  readonly type: 'Start'
}

/** Replaces `Start` and `Stop` if the servers are a sample. */
interface Resize {
  readonly type: 'Resize'
  readonly servers: number
}

interface Stop {
  readonly type: 'Stop'
}

/** Tells a server's callers whether it is now accepting requests. */
export interface Ready {
  readonly type: 'Ready'
  readonly isOn: boolean
}

export type ScalerMessage = Measure | Measurement | Start | Resize | Stop | Ready
