// "What happened": each action in a run, with the few important consequences that it caused.

import type { CommandKind } from '../../../engine/intervention.ts'

export interface Account {
  /** In time order. */
  readonly actions: readonly ActionAccount[]
  /** In a drill that failed: the moment that shows why. */
  readonly miss?: Consequence
}

export interface AccountLine {
  /** One short sentence without a full stop: "n2 won with 3 of 5 votes". */
  readonly text: string
  /** The event that the line seeks to. The line is true from this row on. */
  readonly row: number
  readonly atUs: number
}

export interface ActionAccount extends AccountLine {
  /** The id of the action's first intervention. */
  readonly id: string
  /** All of its interventions: those injected at one moment are one action. */
  readonly ids?: readonly string[]
  /** The faults that it ended, by their ids. */
  readonly ends?: readonly string[]
  readonly kind: CommandKind
  /** The scenario did it, not the user. */
  readonly isPlanned: boolean
  /** In time order. */
  readonly consequences: readonly Consequence[]
}

export interface Consequence extends AccountLine {
  /** `safe`: nothing was harmed, and why. `stuck`: what the system is waiting for. */
  readonly tone: 'event' | 'harm' | 'safe' | 'stuck'
  /** What the line is about: a kind of harm of the outcome, or one of the system's own topics. */
  readonly topic?: string
  /** It describes a state. The event in its row only marks the moment, so "Why?" has nothing to say about it. */
  readonly isState?: boolean
  /** For a line that sums up several events until the playhead: the last of them. */
  readonly until?: { readonly row: number; readonly atUs: number }
  /** What allowed a harm: "Async replication does not protect against this." */
  readonly explanation?: string
}

/** Without the lines that lie ahead of this row. */
export function withoutFuture({ actions }: Account, row: number): Account {
  const isPast = (line: AccountLine) => line.row <= row
  return {
    actions: actions
      .filter(isPast)
      .map((each) => ({ ...each, consequences: each.consequences.filter(isPast) })),
  }
}
