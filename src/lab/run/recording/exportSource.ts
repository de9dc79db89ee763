// The input of every export format: a complete recorded run with its narration.

import type { RunDocument } from '../../../document/document.ts'
import type { Intervention, Operation } from '../../../kit/engineTypes.ts'
import type { SamplePeriod } from '../../../kit/outcome/findings.ts'
import type { NarrationContext } from '../words/narrate.ts'

export interface ExportSource {
  readonly document: RunDocument
  readonly narrated: NarrationContext
  readonly history: readonly Operation[]
  readonly interventions: readonly Intervention[]
  readonly endUs: number
  /** Omitted if every request was simulated. */
  readonly samplePeriods?: readonly SamplePeriod[] | undefined
}
