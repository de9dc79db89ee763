// What the page is told of practising: plain data, the same for every moment of a run.

export interface TaskPicture {
  readonly id: string
  readonly task: string
}

export interface PartPicture {
  readonly missing: string
  /** When it is so in this run, and what made it so; null if it does not come to it. */
  readonly met: { readonly row: number; readonly atUs: number; readonly says: string } | null
}

export interface TaskControlsPicture {
  /** The settings to show first; null if the task allows none. */
  readonly settings: readonly string[] | null
  readonly rules: readonly string[] | null
  readonly hasFaults: boolean
  readonly hasOptions: boolean
}

export interface PracticePicture {
  /** Every task of this story. */
  readonly tasks: readonly TaskPicture[]
  /** The one that the run on show is for. */
  readonly current:
    | (TaskPicture & {
        readonly allowed: string
        /** Settings or rules may have to be changed for it. */
        readonly isTuned: boolean
        readonly controls: TaskControlsPicture
        /** Nothing has been done in its run yet. */
        readonly isUntouched: boolean
        /** More was done than is allowed: then nothing counts. */
        readonly excess: string | null
        readonly parts: readonly PartPicture[]
        readonly hints: readonly string[]
      })
    | null
}
