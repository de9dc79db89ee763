// The study record: the plan's settings, and a dated log of what the user did. Every schedule is derived from it, so
// two records merge by union.

import * as v from 'valibot'

export const MIN_MINUTES = 15
export const MAX_MINUTES = 240

const VERSION = 1

const LocalDate = v.pipe(v.string(), v.isoDate())
const LOGGED = { id: v.string(), date: LocalDate, atMs: v.number() }

const PlanSchema = v.object({
  startDate: LocalDate,
  interviewDate: v.nullable(LocalDate),
  minutesPerDay: v.pipe(v.number(), v.integer(), v.minValue(MIN_MINUTES), v.maxValue(MAX_MINUTES)),
  hasPlacement: v.boolean(),
  changedAtMs: v.number(),
})

const EntrySchema = v.variant('kind', [
  v.object({
    kind: v.literal('question'),
    ...LOGGED,
    v: v.number(),
    seed: v.string(),
    isCorrect: v.boolean(),
    isPlacement: v.boolean(),
  }),
  /** `isCorrect` is null if the lesson's prediction was skipped. */
  v.object({
    kind: v.literal('lesson'),
    ...LOGGED,
    isCorrect: v.nullable(v.boolean()),
    isRepeat: v.boolean(),
  }),
  /** A puzzle or challenge, solved for the first time. */
  v.object({ kind: v.literal('solved'), ...LOGGED }),
  /** `missed` lists the lessons that the debrief recommends. */
  v.object({ kind: v.literal('mock'), ...LOGGED, seed: v.string(), missed: v.array(v.string()) }),
  v.object({ kind: v.literal('incident'), ...LOGGED, seed: v.string(), isCorrect: v.boolean() }),
])

const Outline = v.object({ version: v.literal(VERSION), plan: v.unknown(), log: v.array(v.unknown()) })

export type Plan = v.InferOutput<typeof PlanSchema>
export type Entry = v.InferOutput<typeof EntrySchema>
export type EntryOf<Kind extends Entry['kind']> = Extract<Entry, { kind: Kind }>
export type Activity = { [Kind in Entry['kind']]: Omit<EntryOf<Kind>, 'date' | 'atMs'> }[Entry['kind']]

export interface Study {
  readonly plan: Plan | null
  /** Oldest first. */
  readonly log: readonly Entry[]
}

export const EMPTY_STUDY: Study = { plan: null, log: [] }

export function listEntries<Kind extends Entry['kind']>({ log }: Study, kind: Kind): EntryOf<Kind>[] {
  return log.filter((entry): entry is EntryOf<Kind> => entry.kind === kind)
}

/** The later plan wins. Only the first answer to a question counts, because the run has shown the answer since. */
export function mergeStudy(a: Study, b: Study): Study {
  const first = new Map<string, Entry>()
  for (const entry of [...a.log, ...b.log].sort((x, y) => x.atMs - y.atMs)) {
    const key = `${entry.kind} ${entry.id} ${'seed' in entry ? entry.seed : entry.date}`
    if (!first.has(key)) first.set(key, entry)
  }
  const isLater = (b.plan?.changedAtMs ?? -1) >= (a.plan?.changedAtMs ?? -1)
  return { plan: isLater ? b.plan : a.plan, log: [...first.values()] }
}

export function writeStudy(study: Study): object {
  return { version: VERSION, ...study }
}

/** Keeps every part that is valid. */
export function readStudy(value: unknown): { readonly study: Study; readonly isDamaged: boolean } {
  if (!v.is(Outline, value)) return { study: EMPTY_STUDY, isDamaged: true }
  const plan = v.is(PlanSchema, value.plan) ? value.plan : null
  const log = value.log.filter((entry) => v.is(EntrySchema, entry))
  return { study: { plan, log }, isDamaged: plan !== value.plan || log.length < value.log.length }
}
