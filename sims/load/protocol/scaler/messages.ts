// What an autoscaler, its servers and those who ask them say to each other.

/** "How busy are you?" It is answered by the machine, not by whoever works on it: it waits for nobody. */
export interface Measure {
  readonly type: 'Measure'
  readonly round: number
}

export interface Measurement {
  readonly type: 'Measured'
  readonly round: number
  readonly isOn: boolean
  /** Time that workers were busy, all together, up to now by the clock of the server. */
  readonly busyUs: number
  readonly atUs: number
  readonly workers: number
}

export interface Start {
  readonly type: 'Start'
}

export interface Stop {
  readonly type: 'Stop'
}

/** From a server to all who ask it: whether it serves from now on. */
export interface Ready {
  readonly type: 'Ready'
  readonly isOn: boolean
}

export type ScalerMessage = Measure | Measurement | Start | Stop | Ready
