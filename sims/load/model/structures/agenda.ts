// A time-ordered list of scheduled work. All entries share one timer, because every timer name that a node has ever
// used stays in memory.

interface Due {
  readonly atUs: number
}

export interface Entry extends Due {
  /** Identifies the job, call or other item that this entry is for, by index or number. */
  readonly of: number
  /** The kind of entry, for components that have several kinds. */
  readonly what: number
}

/** Inserts the entry in time order, after any entries that are due at the same time. */
export function schedule<T extends Due>(agenda: T[], entry: T): void {
  let at = agenda.length
  while (at > 0 && agenda[at - 1]!.atUs > entry.atUs) at--
  agenda.splice(at, 0, Object.freeze(entry) as T)
}

export function nextDue<T extends Due>(agenda: T[], nowUs: number): T | null {
  return agenda.length > 0 && agenda[0]!.atUs <= nowUs ? agenda.shift()! : null
}
